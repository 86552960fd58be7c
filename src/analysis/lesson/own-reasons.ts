/** Finds the reasons that belong to an event's own operation. */
import { cached } from '../../base/cached.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Decision, Operation } from '../../simulation/trace/work.ts'
import { servedBy } from '../served.ts'
import type { LessonModel } from './model.ts'
import { firstOf } from './packets.ts'
import { decisionsBehind, originOf, triggerOf } from './slice.ts'
import { decisionsAt } from './work.ts'

/** The operation for which a record works. A timer that an ended one has left may join a shared one, such as the next election. */
export function operationOf(model: LessonModel, record: RecordIndex): Operation | undefined {
  const { trace } = model
  const { operations } = model.work()
  const origin = originOf(model, record)
  const isOpen = ({ start, end }: Operation): boolean =>
    start <= record && (end === NONE || trace.time(record) <= trace.time(end))
  const own = operations.findLast(({ start }) => start === origin)
  if (own && isOpen(own)) return own
  return operations.findLast((each) => each.isShared && isOpen(each)) ?? own
}

/** Where the time went of the operation that ends at a record. */
export const verdictsAt = (model: LessonModel, end: RecordIndex): Decision[] =>
  decisionsAt(model, end).filter(({ isTiming }) => isTiming)

/** The verdicts on the operation that a bar spans from its start to its end, if that has ended within `prefix` records. */
export function verdictsOfBar(model: LessonModel, first: RecordIndex, prefix: number): Decision[] {
  const { trace, cards, unfolded } = model
  const bars = [
    ...unfolded.all.filter(({ type, at }) => type === 'span' && at === first),
    ...cards.flatMap((node) => {
      const place = node.statuses.findLastIndex(({ at }) => at === first)
      return place < 0 ? [] : { node, end: node.statuses[place + 1]?.at ?? NONE }
    }),
  ].filter(({ end }) => end !== NONE)
  const operation = model
    .work()
    .operations.find(
      ({ host, start, end }) =>
        end < prefix &&
        trace.time(start) === trace.time(first) &&
        bars.some((bar) => bar.node.host === host && trace.time(bar.end) === trace.time(end)),
    )
  return verdictsAt(model, operation?.end ?? NONE)
}

/** A conclusion explains only its own record, and the marks of its instant. */
export function isConcludedBefore(
  { trace, unfolded }: LessonModel,
  { at, isConclusion }: Decision,
  record: RecordIndex,
): boolean {
  if (!isConclusion || at >= record) return false
  return (
    trace.time(at) < trace.time(record) ||
    !unfolded.all.some((item) => item.at === record && item.type === 'mark')
  )
}

/**
 * A program may decide on two messages before its kernel sends the first, and the records do not tell which is which.
 * Given the later decision, this returns both, and otherwise nothing.
 */
export function batchOf(model: LessonModel, last: Decision): Decision[] {
  const { at, process, rule, act, host } = last
  const before = process === undefined ? [] : decisionsBehind(model, triggerOf(model.trace, at))
  const other = before.find(
    (each) => each.process === process && each.rule === rule && each.act !== act,
  )
  if (!other) return []
  const isDrawnBetween = model.unfolded
    .overlapping(other.at, at, NONE)
    .some((item) => item.node.host === host && item.at >= other.at && item.at < at)
  return isDrawnBetween ? [] : [other, last]
}

/** Whether an interface has decided about a frame with which it was done before it took up the record's frame. */
export function isOfEarlierFrame(
  { trace }: LessonModel,
  { at }: Decision,
  record: RecordIndex,
): boolean {
  if (trace.kind(at) !== Kind.backoffOpen && trace.kind(at) !== Kind.frameDone) return false
  const [earlier, own] = [trace.entity(at), trace.within(trace.entity(record), EntityType.frame)]
  // An abandoned packet of a Send does explain its retransmission.
  if (own === NONE || trace.within(earlier, EntityType.exchange) !== NONE) return false
  return firstOf(trace, earlier, Kind.frameDone) < (trace.recordsOf(own)[0] ?? 0)
}

/** The decisions that an event carries out. The bar of a whole operation also says where its time went. */
export function reasonsOf(model: LessonModel, record: RecordIndex, prefix: number): Decision[] {
  if (record >= prefix) return []
  const { trace } = model
  const exchangeOf = (at: RecordIndex): EntityId =>
    trace.within(trace.entity(at), EntityType.exchange)
  // What a kernel has decided about one Send is no reason for the next.
  const isOfOtherSend = ({ at, isShared }: Decision): boolean =>
    !!isShared && ![NONE, exchangeOf(at)].includes(exchangeOf(record))
  const isOwn = (each: Decision): boolean =>
    !isOfOtherSend(each) &&
    !isOfEarlierFrame(model, each, record) &&
    !isConcludedBefore(model, each, record) &&
    (each.at === record || batchOf(model, each).length === 0)
  return [...decisionsBehind(model, record).filter(isOwn), ...verdictsOfBar(model, record, prefix)]
}

const drawnExchanges = cached(
  ({ trace, unfolded }: LessonModel) =>
    new Set(unfolded.all.map(({ entity }) => trace.within(entity, EntityType.exchange))),
)

/** Whether a server decides about a remote request that the lesson leaves out, as a file server does during a build. */
export function isOfHiddenService(model: LessonModel, { host, process, at }: Decision): boolean {
  const exchange = process === undefined ? NONE : servedBy(model.trace, process, at + 1)
  return (
    exchange !== NONE &&
    model.trace.within(exchange, EntityType.host) !== host &&
    !drawnExchanges(model).has(exchange)
  )
}
