/** An invariant can fail by a message that is never sent. The tests that have prevented it are then links of the chain. */
import { indexesOf } from '../../analysis/lesson/records.ts'
import { type Handler, handlerAt, handlersOf, timerOf } from '../../analysis/protocol/handlers.ts'
import { joinWithAnd } from '../../analysis/wording/describe-intervention.ts'
import { literal } from '../../analysis/wording/marks.ts'
import { groupBy } from '../../base/group-by.ts'
import type { SendGuard } from '../../simulation/trace/dependencies.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Fault } from '../faults.ts'
import type { Root } from './chain.ts'
import { recordOf } from './effects.ts'
import type { Failure } from './roots.ts'
import { timersSetBy } from './timers.ts'

/** The handler with which a node restarts. */
export function restartOf(trace: Trace, fault: Fault): Handler | undefined {
  if (fault.intervention.action !== 'reboot') return undefined
  const start = handlersOf(trace).find(({ at }) => at >= fault.at)
  return start?.name === 'start' && start.host === fault.node?.host ? start : undefined
}

/** The handler between whose sends a node crashes. */
export const crashedIn = (trace: Trace, { intervention, at, node }: Fault): Handler | undefined =>
  intervention.action === 'crash-before'
    ? handlersOf(trace).findLast((each) => each.at < at && each.host === node?.host)
    : undefined

/** A restart's losses are not its doing. */
const isIdle = ({ writes, sends }: Handler): boolean =>
  sends.length === 0 && writes.every(({ verb }) => verb === 'loses')

/** The lines of the tests after which a handler has neither written, nor sent, nor set a timer. */
export function idleTests(trace: Trace, handler: Handler): number[] {
  if (!isIdle(handler) || timersSetBy(trace, handler).length > 0) return []
  const tests = trace.notes?.dependencies?.conditions.get(handler.at) ?? []
  return handler.lines
    .split(',')
    .map(Number)
    .filter((line) => tests.includes(line))
}

/** The tests that have kept a handler from sending anything, or else a start or an idle handler from setting any timer. */
export function guardsOf(trace: Trace, handler: Handler): readonly SendGuard[] {
  const guards = trace.notes?.dependencies?.guards.get(handler.at)
  if (!guards || handler.sends.length > 0) return []
  if (indexesOf(trace, 'messageUnsent').some((at) => handlerAt(trace, at) === handler)) return []
  const ofSends = guards.filter(({ prevents }) => prevents === 'send')
  const isSetting = timersSetBy(trace, handler).length > 0
  const lacksTimer = !isSetting && (handler.name === 'start' || isIdle(handler))
  return ofSends.length === 0 && lacksTimer ? guards : ofSends
}

const pathOf = ({ node, lines }: Handler): string => `${node} ${lines}`

function handlerOf(trace: Trace, root: Root): Handler | undefined {
  if (typeof root === 'object' && 'at' in root) return root
  return typeof root === 'object' && 'code' in root ? undefined : handlerAt(trace, recordOf(root))
}

/**
 * What a failure rests on besides its `roots`: the handlers that do nothing to repair a fault, and the tests that
 * silence them or a restart. An unmet goal also rests on the handlers that crash before their messages have left, and on
 * the tests that silence a root. Of the handlers in which one node runs the same lines, the last stands for all.
 */
export function silentRoots(
  trace: Trace,
  { witness, stuck }: Failure,
  roots: readonly Root[],
  faults: readonly Fault[],
): Root[] {
  const lastOfAlike = (handlers: readonly Handler[]): Handler[] =>
    [...groupBy(handlers, pathOf).values()].flatMap((each) => each.slice(-1))
  const told = roots.flatMap((root) => handlerOf(trace, root) ?? []).sort((a, b) => a.at - b.at)
  const paths = new Set(told.map(pathOf))
  const since = faults[0]?.at ?? 0
  const later = lastOfAlike(
    handlersOf(trace)
      .filter(({ at }) => at > since && at < witness)
      .filter((each) => each.name !== 'start' && !paths.has(pathOf(each))),
  )
  const restarts = faults.flatMap((fault) => restartOf(trace, fault) ?? [])
  // Unless a node has restarted, an ignored message is usually a late answer, and an empty list is work that is done.
  const mayRepair = (handler: Handler): boolean => {
    const { at, host, message } = handler
    const guards = guardsOf(trace, handler)
    const ends = message === NONE ? [host] : [host, trace.parentOf(message)]
    const hasRestarted = restarts.some((each) => ends.includes(each.host))
    if (hasRestarted && guards[0]?.prevents === 'send') return message === NONE || isIdle(handler)
    const tests = isIdle(handler)
      ? trace.notes?.dependencies?.conditions.get(at)
      : guards.filter(({ result }) => result !== 'empty')
    return message === NONE && Boolean(tests?.length)
  }
  const crashing = faults.flatMap((fault) => crashedIn(trace, fault) ?? [])
  // A violation rests on what has happened, unless a crash has left work undone.
  const isRecovery = (handler: Handler): boolean =>
    (crashing.some(({ at }) => at < handler.at) && guardsOf(trace, handler).length > 0) ||
    (timerOf(handler) !== undefined &&
      isIdle(handler) &&
      restarts.some(({ at, host }) => at < handler.at && host === handler.host))
  const repairing = later.filter((each) => mayRepair(each) && (stuck || isRecovery(each)))
  const silent = [...(stuck ? lastOfAlike(told) : []), ...repairing, ...restarts]
  return [
    ...crashing.filter(({ writes }) => stuck && writes.length > 0),
    ...repairing.filter(isIdle),
    ...restarts.filter((each) => !guardsOf(trace, each)[0] && idleTests(trace, each)[0]),
    ...silent.flatMap((handler) => guardsOf(trace, handler)),
  ]
}

/** A predicate without its subject. */
export function silenceWords(guards: readonly SendGuard[]): string {
  const tests = guards.map(
    ({ code, result, line }) => `“${literal(code)}” is ${result} (line ${line})`,
  )
  const lack = guards[0]?.prevents === 'send' ? 'sends nothing' : 'sets no timer'
  return `${lack}, because ${joinWithAnd(tests)}.`
}
