/** No record tells what has failed to happen before a timeout, so this finds the crash, partition or loss behind one. */

import { isCutOff, partitionsAt, sideOf } from '../analysis/lesson/cable.ts'
import { seriesOf } from '../analysis/lesson/message-fields.ts'
import type { Item, LessonModel } from '../analysis/lesson/model.ts'
import type { SelectedStretch } from '../analysis/lesson/why-subject.ts'
import { type Handler, handlerAt, lastRecordOf } from '../analysis/protocol/handlers.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Decision } from '../simulation/trace/work.ts'
import type { Context } from './context.ts'
import { triggerOfEvent } from './events.ts'

/**
 * What the handler `set` has sent. If the timeout sends the same again, it is a retry, and what those messages have set off
 * counts too: a client asks again because its resolver's query to a crashed server is lost.
 */
function awaitedBy(model: LessonModel, set: RecordIndex, timeout: Handler): Item[] {
  const { trace, unfolded } = model
  const messages = unfolded
    .overlapping(set, lastRecordOf(trace, timeout) + 1, NONE)
    .filter(({ type }) => type === 'message')
  const sentBy = (handler: RecordIndex): Item[] =>
    messages.filter(({ at }) => handlerAt(trace, at)?.at === handler)
  const sent = sentBy(set)
  const names = new Set(sent.map(seriesOf))
  if (!sentBy(timeout.at).some((item) => names.has(seriesOf(item)))) return sent
  const frames = new Set(sent.map(({ entity }) => entity))
  for (const { at, entity } of messages)
    if (frames.has(handlerAt(trace, at)?.message ?? NONE)) frames.add(entity)
  return messages.filter(({ entity }) => frames.has(entity))
}

/**
 * A protocol's timer waits for the answers to what its handler has sent, or for the machine whose message has restarted it.
 * For example, a client's retry follows from the loss of its request, and a follower's election from the crash of the leader
 * whose heartbeat last restarted the timer.
 */
function missedByTimer(model: LessonModel, expiry: RecordIndex): RecordIndex[] {
  const { trace, unfolded, outages } = model
  const handler = handlerAt(trace, expiry)
  const timers = (trace.notes?.timers ?? []).filter(
    ({ machine, name }) => machine === handler?.node && handler.name === `on_${name}`,
  )
  const set = timers.find(({ to }) => to === expiry)?.from
  if (!handler || set === undefined) return []
  const messages = unfolded.overlapping(set, expiry, NONE)
  const lossesOf = ({ arrivals }: Item): Item['arrivals'] =>
    arrivals.filter(({ at, lost }) => lost && at > set && at < expiry)
  const frame = trace.field(set, 'handlerRan', 'message')
  const heard =
    timers.some(({ to }) => to === set) &&
    unfolded.all.find(({ type, entity }) => type === 'message' && entity === frame)
  const missed = heard
    ? [
        ...outages.filter(
          ({ host, at }) => host === heard.node.host && at > heard.at && at < expiry,
        ),
        ...messages
          .filter(({ node }) => node === heard.node)
          .flatMap(lossesOf)
          .filter(({ to }) => to.host === handler.host),
      ]
    : awaitedBy(model, set, handler).flatMap(lossesOf)
  return missed.map(({ at }) => at)
}

/** The crashes and partitions that keep a machine from those that its decision waits for. */
function obstaclesOf(model: LessonModel, { at, host, waitsFor = [] }: Decision): RecordIndex[] {
  const own = model.cards.find((card) => card.host === host)
  return model.cards
    .filter((card) => waitsFor.includes(card.host))
    .flatMap((other) => [
      ...model.outages.filter((each) => each.host === other.host && each.at < at && at < each.end),
      ...partitionsAt(model, at).filter(
        (each) => own && sideOf([each], own) !== sideOf([each], other),
      ),
    ])
    .map((obstacle) => obstacle.at)
}

/** Empty unless a timeout sets the decision off. */
export function silenceBehind(context: Context, decision: Decision): RecordIndex[] {
  const { model } = context.run
  if (context.faults.length === 0) return []
  const trigger = triggerOfEvent(context, { type: 'state', at: decision.at, label: '' })
  return trigger?.type === 'timeout' && trigger.node?.host === decision.host
    ? [...missedByTimer(model, decision.at), ...obstaclesOf(model, decision)]
    : []
}

/**
 * What keeps the machines that a stretch waits for from going on: their outages and partitions while it lasts, and the
 * messages that they have missed since they last heard anything. For “committed at C; P3 in doubt”, that is P3's crash, or
 * the loss of its COMMIT.
 */
export function silenceDuring(model: LessonModel, stretch: SelectedStretch): RecordIndex[] {
  const { at: from, end: to, waitsFor = [] } = stretch
  const isDuring = ({ at, end }: Pick<Item, 'at' | 'end'>): boolean => at < to && end > from
  return model.cards
    .filter(({ host }) => waitsFor.includes(host))
    .flatMap(({ host }) => {
      const arrivals = model.unfolded.all
        .flatMap((item) => item.arrivals.filter((each) => each.to.host === host && each.at < to))
        .sort((a, b) => a.at - b.at)
      const heard = arrivals.findLastIndex(({ at, lost }) => !lost && at < from)
      return [
        ...model.outages.filter((each) => each.host === host && isDuring(each)),
        ...model.partitions.filter((each) => isDuring(each) && isCutOff(model, host, each.at + 1)),
        ...arrivals
          .slice(heard + 1)
          .filter(({ lost }) => lost)
          .slice(0, 1),
      ].map(({ at }) => at)
    })
}
