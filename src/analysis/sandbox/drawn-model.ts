/** Prepares a run's model for a sandbox, whose picture must not show at one instant what happens at a later one. */

import { cached } from '../../base/cached.ts'
import { countWhile } from '../../base/search.ts'
import { isCall } from '../../simulation/trace/calls.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { type Intervention, interventionName } from '../../simulation/trace/run-inputs.ts'
import { QUEUED } from '../../simulation/trace/work.ts'
import type { Item, LessonModel, LessonNode } from '../lesson/model.ts'
import type { Addition } from '../lesson/picture-mode.ts'
import { injectedIn } from '../lesson/records.ts'
import { byRecord, Intervals } from '../lesson/sorted.ts'
import { type Asked, askedIn } from './operation-rows.ts'

type Arrival = Item['arrivals'][number]

/**
 * A lesson ends an arrow at the receiver's interface if the run ends or a partition begins before the kernel has taken the frame.
 * Here the frame stays on its way, as it does without the fault.
 */
function withTrueEnd({ trace }: LessonModel, item: Item, arrival: Arrival): Arrival {
  const { to, at, delivered = NONE } = arrival
  const isInInterface =
    at !== NONE &&
    trace.kind(at) === Kind.accepted &&
    trace.typeOf(item.entity) === EntityType.frame
  return isInInterface ? { to, at: delivered } : arrival
}

/** A message that has not arrived when the run ends is like any other that is on its way. */
function withTrueEnds(model: LessonModel, item: Item): Item {
  if (item.type !== 'message') return item
  const arrivals = [
    ...item.arrivals.map((arrival) => withTrueEnd(model, item, arrival)),
    ...(item.underWayTo ?? []).map((to) => ({ to, at: NONE })),
    // The order of arrival is a part of the future.
  ].sort((a, b) => a.to.host - b.to.host)
  if (arrivals.every((arrival, i) => arrival === item.arrivals[i])) return item
  const end = Math.max(...arrivals.map(({ at }) => at))
  return { ...item, arrivals, end, underWayTo: undefined }
}

/** The record at which each call begins that has waited for an earlier operation of its machine; NONE if it never does. */
function queuedStarts(
  { trace }: LessonModel,
  asked: readonly Asked[],
): Map<Intervention, RecordIndex> {
  return new Map(
    asked.flatMap(({ call, operation }, i) => {
      const [first, second] = operation?.waits ?? []
      if (call && first?.words === QUEUED) return [[call, second?.at ?? NONE] as const]
      // An operation that a lesson finds in its records starts only when its turn comes.
      if (!call || (operation && trace.time(operation.start) === call.time)) return []
      const host = trace.find(call.target)
      const isQueued = asked
        .slice(0, i)
        .some(
          ({ operation: ahead }) =>
            ahead?.host === host && (ahead.end === NONE || trace.time(ahead.end) > call.time),
        )
      return isQueued ? [[call, operation?.start ?? NONE] as const] : []
    }),
  )
}

/** A mark where each call begins, unless the lesson begins a mark or a bar of its own at that instant. A missed call says so. */
export function callMarks(
  model: LessonModel,
  interventions: readonly Intervention[],
  missed: readonly string[] = [],
): Addition[] {
  const { trace, unfolded } = model
  const asked = askedIn(model, interventions, missed)
  const starts = queuedStarts(model, asked)
  const marks = new Map(asked.map(({ call, operation }) => [call, operation?.mark]))
  return injectedIn(trace, interventions)
    .flatMap(({ record, intervention: entry }): Addition[] => {
      if (!isCall(entry)) return []
      if (missed.includes(interventionName(entry))) {
        const label = `${entry.text}: not carried out`
        return [{ at: record, host: trace.find(entry.target), label, tone: 'loss' }]
      }
      if (starts.get(entry) === NONE) return []
      const [host, at] = [trace.find(entry.target), starts.get(entry) ?? record]
      const [first, end] = [
        starts.get(entry) ?? trace.firstAt(entry.time),
        trace.firstAt(trace.time(at) + 1),
      ].map((limit) => countWhile(unfolded.all, (item) => item.at < limit))
      const isMarked = unfolded.all
        .slice(first, end)
        .some((item) => item.type !== 'message' && item.node.host === host && !item.power)
      const label = marks.get(entry) ?? entry.text ?? ''
      return isMarked ? [] : [{ at, host, label, tone: 'request' }]
    })
    .sort(byRecord)
}

/** Every machine has a lane here, and `lanesAt` says which of them are drawn. */
export const sandboxModel = cached((model: LessonModel): LessonModel => {
  const items = model.unfolded.all.map((item) => withTrueEnds(model, item))
  const lanes = [...model.lanes]
  for (const card of model.cards.filter((each) => !lanes.includes(each)))
    lanes.splice(lanes.findLastIndex((lane) => lane.isTrack || lane.host < card.host) + 1, 0, card)
  const unfolded = new Intervals(items)
  const traffic = new Intervals(model.traffic.all.map((item) => withTrueEnds(model, item)))
  return { ...model, lanes, unfolded, items: unfolded, traffic }
})

const firstUses = cached(({ unfolded }: LessonModel): ReadonlyMap<LessonNode, RecordIndex> => {
  const uses = new Map<LessonNode, RecordIndex>()
  for (const { at, node, arrivals } of unfolded.all)
    for (const each of [node, ...arrivals.map(({ to }) => to)])
      if (!uses.has(each)) uses.set(each, at)
  return uses
})

export const isUsed = (model: LessonModel, node: LessonNode, prefix: number): boolean =>
  (firstUses(model).get(node) ?? NONE) < Math.max(1, prefix)

/** The lane of each machine, and any other lane from its first event on. */
export const lanesAt = (model: LessonModel, prefix: number): LessonNode[] =>
  model.lanes.filter((lane) => model.cards.includes(lane) || isUsed(model, lane, prefix))
