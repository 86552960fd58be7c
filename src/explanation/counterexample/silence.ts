/** A goal can fail by a message that is never sent. The tests that have prevented it are then links of the chain. */
import { indexesOf } from '../../analysis/lesson/records.ts'
import { type Handler, handlerAt, handlersOf } from '../../analysis/protocol/handlers.ts'
import { joinWithAnd } from '../../analysis/wording/describe-intervention.ts'
import { literal } from '../../analysis/wording/marks.ts'
import { groupBy } from '../../base/group-by.ts'
import type { SendGuard } from '../../simulation/trace/dependencies.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Fault } from '../faults.ts'
import type { Root } from './chain.ts'
import { recordOf } from './effects.ts'

/** The handler with which a node restarts. */
export function restartOf(trace: Trace, fault: Fault): Handler | undefined {
  if (fault.intervention.action !== 'reboot') return undefined
  const start = handlersOf(trace).find(({ at }) => at >= fault.at)
  return start?.name === 'start' && start.host === fault.node?.host ? start : undefined
}

/** The tests that have kept a handler from sending anything. */
export function guardsOf(trace: Trace, handler: Handler): readonly SendGuard[] {
  const guards = trace.notes?.dependencies?.guards.get(handler.at)
  if (!guards || handler.sends.length > 0) return []
  const isStopped = indexesOf(trace, 'messageUnsent').some((at) => handlerAt(trace, at) === handler)
  return isStopped ? [] : guards
}

function handlerOf(trace: Trace, root: Root): Handler | undefined {
  if (typeof root === 'object' && 'at' in root) return root
  return typeof root === 'object' && 'code' in root ? undefined : handlerAt(trace, recordOf(root))
}

/**
 * What an unmet goal rests on besides its `roots`: the handlers that crash before their messages have left, and the
 * tests that silence a restart or a root. Of the roots in which one node runs the same lines, the last stands for all.
 */
export function silentRoots(
  trace: Trace,
  roots: readonly Root[],
  faults: readonly Fault[],
): Root[] {
  const handlers = roots.flatMap((root) => handlerOf(trace, root) ?? []).sort((a, b) => a.at - b.at)
  const alike = groupBy(handlers, ({ node, lines }) => `${node} ${lines}`)
  const silent = [
    ...[...alike.values()].flatMap((each) => each.slice(-1)),
    ...faults.flatMap((fault) => restartOf(trace, fault) ?? []),
  ]
  const crashing = faults.flatMap(({ intervention, at, node }) =>
    intervention.action === 'crash-before'
      ? (handlersOf(trace).findLast((each) => each.at < at && each.host === node?.host) ?? [])
      : [],
  )
  return [
    ...crashing.filter(({ writes }) => writes.length > 0),
    ...silent.flatMap((handler) => guardsOf(trace, handler)),
  ]
}

/** A predicate without its subject. */
export function silenceWords(guards: readonly SendGuard[]): string {
  const tests = guards.map(
    ({ code, isTrue, line }) => `“${literal(code)}” is ${isTrue} (line ${line})`,
  )
  return `sends nothing, because ${joinWithAnd(tests)}.`
}
