/** Finds a protocol's idle heartbeats, which are the only messages that a Sandbox's account may leave out. */
import type { Item, LessonModel } from '../../analysis/lesson/model.ts'
import { groupBy } from '../../base/group-by.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'

/** The handler that began the chain of messages which leads to a record. */
function firstHandlerOf(trace: Trace, record: RecordIndex): RecordIndex {
  const isFirst = (at: RecordIndex): boolean =>
    trace.kind(at) === Kind.handlerRan && trace.field(at, 'handlerRan', 'message') < 0
  let at = record
  while (at !== NONE && !isFirst(at)) at = trace.cause(at)
  return at
}

/** Whether a timer has set the message off, on a machine that has no operation of its own to retry. */
function isHeartbeat({ trace, work }: LessonModel, { at }: Item): boolean {
  const handler = firstHandlerOf(trace, at)
  // The cause of a timer's handler is the handler that has set the timer.
  if (handler === NONE || trace.kind(trace.cause(handler)) !== Kind.handlerRan) return false
  return !work().operations.some(
    ({ isShared, host, start, end }) =>
      !isShared && host === trace.entity(handler) && start <= handler && handler <= end,
  )
}

/** A heartbeat or its answer is idle if it is like an earlier message, and no machine decides anything when it leaves or arrives. */
export function withoutIdleHeartbeats(model: LessonModel, messages: readonly Item[]): Item[] {
  const instantOf = (host: number, at: RecordIndex): string => `${host} ${model.trace.time(at)}`
  const decided = new Set(model.work().decisions.map(({ host, at }) => instantOf(host, at)))
  const kindOf = ({ node, arrivals, train, label }: Item): string =>
    [node.id, ...arrivals.map(({ to }) => to.id).sort(), train ?? label].join()
  const alike = groupBy(messages, kindOf)
  return messages.filter(
    (item) =>
      !isHeartbeat(model, item) ||
      alike.get(kindOf(item))?.[0] === item ||
      [{ to: item.node, at: item.at }, ...item.arrivals].some(
        ({ to, at }) => at !== NONE && decided.has(instantOf(to.host, at)),
      ),
  )
}
