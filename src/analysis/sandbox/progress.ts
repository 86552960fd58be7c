/** How far a message has come at an instant, judged only from what has happened by then. */

import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import type { DeliveryNote } from '../../simulation/trace/deliveries.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { networkOfFrame } from '../../simulation/trace/networks.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { sideOf } from '../lesson/cable.ts'
import type { Item, LessonModel, Partition } from '../lesson/model.ts'
import { firstOf, recordsAt, transmissionsOf } from '../lesson/packets.ts'

type Arrival = Item['arrivals'][number]
type Run = Pick<LessonModel, 'trace' | 'setup' | 'partitions'>

export interface Instant {
  readonly prefix: number
  readonly time: number
}

/** Where a message stands whose time is unknown, and where one stops that has been dropped or cut off. */
const HALFWAY = 0.5
/** The stages of a machine's costs that a frame passes between the cable and the kernel. */
const RECEIVING = ['interface, each end', 'from interface', 'protocol in']

const isFrame = ({ trace, setup }: Run, { entity }: Item): boolean =>
  !setup.protocol && entity !== NONE && trace.typeOf(entity) === EntityType.frame

const notesOf = cached(({ notes }: Trace) => {
  const all = notes?.deliveries ?? []
  return {
    byMessage: groupBy(all, ({ message }) => message),
    blockers: all.filter(({ keepsOrder, standstills }) => keepsOrder && standstills.length > 0),
  }
})

const noteOf = ({ trace }: Run, { entity }: Item, { to }: Arrival): DeliveryNote | undefined =>
  notesOf(trace)
    .byMessage.get(entity)
    ?.find(({ receiver }) => receiver === to.host)

/** The record at which a message ends its way. A paused node has a protocol's message before it handles it. */
function endOfWay({ trace, setup }: Run, { entity }: Item, { to, at }: Arrival): RecordIndex {
  const arrivals = setup.protocol ? recordsAt(trace, entity, 'accepted', to.host) : []
  return arrivals.findLast((record) => record < at) ?? at
}

/** The start of a frame's latest transmission, if it has had one. */
export function transmissionOf(run: Run, item: Item, prefix: number): RecordIndex | undefined {
  if (!isFrame(run, item)) return item.at
  return transmissionsOf(run.trace, item.entity).findLast((record) => record < prefix)
}

/**
 * The time that a message needs if nothing is in its way. A protocol draws it when it sends the message. A frame's real
 * time depends on what its receiver does meanwhile, so this is the time on the cable and in an idle kernel. It is
 * infinite where it cannot be known in advance, as for a transfer of many frames.
 */
export function transitNs(run: Run, item: Item, arrival: Arrival): number {
  const { trace, setup } = run
  const { to } = arrival
  if (setup.protocol) {
    const at = endOfWay(run, item, arrival)
    const endNs = noteOf(run, item, arrival)?.plannedNs ?? (at === NONE ? Infinity : trace.time(at))
    return endNs - trace.time(item.at)
  }
  if (!isFrame(run, item)) return Infinity
  const queued = firstOf(trace, item.entity, Kind.frameQueued)
  const bytes = queued === NONE ? 0 : trace.field(queued, 'frameQueued', 'bytes')
  const { preset } = setup.hosts.find(({ entity }) => entity === to.host) ?? {}
  const { kind, latencyNs = 0, preambleBits, bitNs } = networkOfFrame(trace, setup, item.entity)
  return setup.costs
    .filter((row) => row.preset === preset && RECEIVING.includes(row.stage))
    .reduce(
      (sum, { nanos, nanosPerByte }) => sum + nanos + nanosPerByte * bytes,
      (8 * bytes + preambleBits) * bitNs + (kind === 'line' ? latencyNs : 0),
    )
}

/** A partition between the two ends of a message. */
export interface Obstacle {
  readonly partition: Partition
  /** The frame had left the cable when the partition began, so it is delivered. */
  readonly isPassed: boolean
}

/**
 * A protocol loses a message if a partition has separated its ends at any time since it was sent. A held message and a
 * frame are stopped only while the partition lasts.
 */
export function obstacleAt(
  run: Run,
  item: Item,
  arrival: Arrival,
  prefix: number,
): Obstacle | undefined {
  const { trace, setup, partitions } = run
  if (partitions.length === 0) return undefined
  const note = noteOf(run, item, arrival)
  const until = Math.min(prefix, endOfWay(run, item, arrival))
  const isHeld = note?.standstills.some(
    ({ isHold, fromNs }) => isHold && fromNs <= trace.time(until - 1),
  )
  const since = setup.protocol && !isHeld ? item.at : until
  const partition = partitions.find(
    (each) =>
      each.at < until &&
      each.end >= since &&
      (each.isolated || !setup.networks) &&
      sideOf([each], item.node) !== sideOf([each], arrival.to),
  )
  if (!partition || note?.isReliable) return undefined
  const start = isFrame(run, item) && !setup.networks && transmissionOf(run, item, until)
  return { partition, isPassed: !!start && trace.closeOf(start) < partition.at }
}

/** When a protocol's message was dropped or its link failed, which loses it whatever happens afterwards. */
export function doomedAt({ trace, setup }: Run, { at, lost }: Arrival): number {
  const isStruck = setup.protocol && lost && lost !== 'host down' && trace.kind(at) === Kind.lost
  const fault = isStruck ? trace.because(at) : NONE
  return fault === NONE || trace.kind(fault) === Kind.isolated ? Infinity : trace.time(fault)
}

/** How long a message has been delayed or held by an instant. One standstill begins when the one before it ends. */
function stoodNs(note: DeliveryNote | undefined, time: number): number {
  let [total, end] = [0, 0]
  for (const { fromNs, ns } of note?.standstills ?? []) {
    const start = Math.max(end, fromNs)
    total += Math.max(0, Math.min(ns, time - start))
    end = start + ns
  }
  return total
}

/** How far the delayed messages have come that a message may not overtake. */
export function partsAhead({ trace }: Run, item: Item, { to }: Arrival, time: number): number[] {
  return notesOf(trace)
    .blockers.filter(({ sender, receiver }) => sender === item.node.host && receiver === to.host)
    .flatMap((note) => {
      const [sent = NONE] = trace.recordsOf(note.message)
      if (sent >= item.at || stoodNs(note, time) === 0) return []
      const sentNs = trace.time(sent)
      return (time - sentNs - stoodNs(note, time)) / Math.max(1, note.plannedNs - sentNs)
    })
}

/**
 * From 0 to 1. A frame that waits for the cable has not left, and one that waits for its receiver has come all the way.
 * A partition stops a message at the part `barrier` of its way, or at once if it has come further.
 */
export function progressAt(
  run: Run,
  item: Item,
  arrival: Arrival,
  now: Instant,
  barrier = HALFWAY,
): number {
  const { trace } = run
  const start = transmissionOf(run, item, now.prefix)
  if (start === undefined) return 0
  const [transit, note] = [transitNs(run, item, arrival), noteOf(run, item, arrival)]
  const partAt = (time: number): number => {
    const elapsed = time - trace.time(start) - stoodNs(note, time)
    if (elapsed < 0) return 0
    const own = transit === Infinity ? HALFWAY : elapsed / Math.max(1, transit)
    return Math.min(own, ...partsAhead(run, item, arrival, time))
  }
  const obstacle = obstacleAt(run, item, arrival, now.prefix)
  const isStopped = obstacle && !obstacle.isPassed
  return Math.min(
    1,
    partAt(now.time),
    Math.max(HALFWAY, partAt(Math.min(now.time, doomedAt(run, arrival)))),
    isStopped ? Math.max(barrier, partAt(trace.time(obstacle.partition.at))) : 1,
  )
}
