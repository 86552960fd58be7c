/** Finds the handlers that explain a goal which is not met. A missing event has no chain, so the work is followed forwards. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import {
  type Handler,
  handlerAt,
  handlersOf,
  lastChange,
  timerOf,
} from '../../analysis/protocol/handlers.ts'
import type { Evidence } from '../../simulation/trace/dependencies.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { Context } from '../context.ts'
import type { Root } from './chain.ts'
import { type Effect, isWrite, readsOf } from './effects.ts'
import { erasedBy } from './overwritten.ts'
import { guardsOf } from './silence.ts'

/** A waiting node is one whose variables the goal has read. */
export interface Stuck {
  /** The hosts of the waiting nodes. */
  readonly waiting: ReadonlySet<number>
  /** Whether a handler takes part in the stuck work, and not in operations that succeed. */
  readonly involves: (handler: Handler) => boolean
  readonly roots: readonly Root[]
}

/** A handler's path: the lines that it executes, and the ways in which it changes its variables. */
const pathOf = ({ lines, writes }: Handler): string =>
  `${lines} ${[...new Set(writes.map(({ verb, variable }) => verb + variable))].join()}`

/**
 * The handlers that the waiting nodes have run since the goal's variables last changed, those that receive their
 * messages, and the timers that read their writes. Undefined if the waiting nodes have sent nothing.
 */
function stuckWork(model: LessonModel, { variables }: Evidence): Set<Handler> | undefined {
  const { trace } = model
  const since = new Map<number, number>()
  for (const { host, name } of variables) {
    const change = lastChange(trace, host, name, trace.length)?.at ?? 0
    since.set(host, Math.max(since.get(host) ?? 0, change))
  }
  const handlers = new Set<Handler>()
  const effects = new Set<Effect>()
  const messages = new Set<number>()
  for (const handler of handlersOf(trace)) {
    const { at, host, message, writes, sends } = handler
    const isPart = at >= (since.get(host) ?? trace.length) || messages.has(message)
    if (isPart) handlers.add(handler)
    else if (message !== NONE) continue
    for (const effect of [...writes, ...sends]) {
      if (!isPart && !readsOf(model, effect).some((write) => effects.has(write))) continue
      handlers.add(handler)
      effects.add(effect)
      if (!isWrite(effect)) messages.add(trace.entity(effect))
    }
  }
  return messages.size > 0 ? handlers : undefined
}

/** The last handler of each node and path, the latest first. Once nothing changes any more, the first repeat stands for all. */
function lastOfEachPath(all: readonly Handler[]): Handler[] {
  const change = all.findLast(({ writes }) => writes.length > 0)?.at ?? 0
  const found = new Map<string, Handler>()
  for (const handler of all) {
    const key = `${handler.node} ${pathOf(handler)}`
    if ((found.get(key)?.at ?? -1) < change) found.set(key, handler)
  }
  return [...found.values()].sort((a, b) => b.at - a.at)
}

export function stuckOf(context: Context, evidence: Evidence): Stuck {
  const { model } = context.run
  const work = stuckWork(model, evidence)
  const involves = (handler: Handler): boolean => work?.has(handler) ?? true
  const waiting = new Set(evidence.variables.map(({ host }) => host))
  const usual = new Set(context.baseline && handlersOf(context.baseline.model.trace).map(pathOf))
  const isNew = (handler: Handler): boolean => !usual.has(pathOf(handler))
  const isIdle = ({ writes, sends }: Handler): boolean => writes.length + sends.length === 0
  const ignores = (handler: Handler): boolean => handler.message !== NONE && isIdle(handler)
  const concernsWaiting = ({ host, message }: Handler): boolean =>
    waiting.size === 0 || waiting.has(host) || waiting.has(model.trace.parentOf(message))
  const all = handlersOf(model.trace).filter(({ name }) => name !== 'start')
  // A timer that does nothing matters only where a waiting node gives up.
  const attempts = lastOfEachPath(all.filter(involves)).filter(
    (each) => ignores(each) || !isIdle(each) || (waiting.has(each.host) && isNew(each)),
  )
  // A message may have been ignored before the goal's variables last changed.
  const ignoring = lastOfEachPath(all).filter(
    (each) => ignores(each) && concernsWaiting(each) && isNew(each),
  )
  const undone = context.faults
    .flatMap((fault) => erasedBy(model.trace, fault) ?? [])
    .filter(({ record }) => {
      const handler = handlerAt(model.trace, record)
      return handler && handler.name !== 'start' && involves(handler)
    })
  // What an attempt writes besides its messages, such as a count of retries, matters only if something reads it.
  const tried = attempts.flatMap((each): readonly Root[] => {
    const guards = timerOf(each) && !isIdle(each) ? guardsOf(model.trace, each) : []
    return each.sends.length > 0 ? each.sends : guards.length > 0 ? guards : [each]
  })
  return { waiting, involves, roots: [...tried, ...ignoring, ...undone] }
}
