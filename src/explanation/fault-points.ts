/**
 * The distinct faults of one kind that a run allows. A machine's state changes only at the events on its lane, so one fault
 * stands for the whole stretch between two of them. A partition acts where messages arrive. A loss is tried for each arrow.
 */

import { faultMenuOf } from '../analysis/faults/fault-menu.ts'
import { type LaneEvent, laneEventsOf } from '../analysis/lesson/lane-events.ts'
import type { Item, LessonModel } from '../analysis/lesson/model.ts'
import { indexesOf } from '../analysis/lesson/records.ts'
import { applySummaries } from '../analysis/lesson/subject.ts'
import { machineName } from '../analysis/lesson/work.ts'
import { handlersOf, timerOf } from '../analysis/protocol/handlers.ts'
import { rangeStart } from '../analysis/story/story-steps.ts'
import { cached } from '../base/cached.ts'
import { groupBy } from '../base/group-by.ts'
import { countWhile } from '../base/search.ts'
import type { FaultKind } from '../scenario/document/fault-kinds.ts'
import type { CaseRound } from '../scenario/document/schema/case-schema.ts'
import { EntityType } from '../simulation/trace/entities.ts'
import { Kind } from '../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Intervention } from '../simulation/trace/run-inputs.ts'
import { sendPointsOf } from './send-points.ts'

export interface FaultPoint {
  readonly fault: Intervention
  /** The name in the picture of the struck machine, or of the lost message's sender. */
  readonly machine: string
  readonly host: EntityId
  /** The stretch that the fault stands for, or the flight of the message. */
  readonly fromNs: number
  readonly toNs: number
  /** The events at both ends. NONE stands for an end of the run or of a round. */
  readonly from: RecordIndex
  readonly to: RecordIndex
  readonly message?: { readonly label: string; readonly receiver: string }
  /** A crash between sends has only its instant. This is the first copy that it stops, such as `DATA to R2`. */
  readonly unsent?: string
  /** The restart that follows such a crash, on the map of restarts. */
  readonly reboot?: Intervention
}

export interface Stretch {
  readonly fromNs: number
  readonly toNs: number
}

/** Written cases are bounded by the events that their lanes draw. A map without them is divided wherever the outcome can change. */
export interface WithoutCases {
  /** Further times that no point straddles. */
  readonly edges: readonly number[]
}

/** The events that the map draws. Where a lesson has summaries, they take the place of its messages. */
export const mappedEventsOf = (model: LessonModel): readonly LaneEvent[] =>
  laneEventsOf(applySummaries(model, undefined))

/** Whether the history has a lane or an event of a machine, so that the map tries its faults. */
export const isMapped = (model: LessonModel, host: EntityId): boolean =>
  model.lanes.some((lane) => lane.host === host) ||
  mappedEventsOf(model).some((event) => event.host === host)

/** A round's times. Without a round, they are those of the whole history. */
export function stretchOf(model: LessonModel, round?: CaseRound): Stretch {
  const { trace } = model
  return {
    fromNs: rangeStart(trace, round?.from)?.time ?? 0,
    toNs: rangeStart(trace, round?.to)?.time ?? mappedEventsOf(model).at(-1)?.time ?? 0,
  }
}

/** The roundest time in the middle half of a stretch, so that a link is easy to read and clear of both events. */
function middleOf(fromNs: number, toNs: number): number {
  const middle = Math.floor((fromNs + toNs) / 2)
  for (let unit = 1e9; unit > 1; unit /= 10) {
    const rounded = Math.round(middle / unit) * unit
    if (Math.abs(rounded - middle) <= (toNs - fromNs) / 4) return rounded
  }
  return middle
}

type Boundary = Pick<LaneEvent, 'at' | 'time'> & Partial<Pick<LaneEvent, 'event'>>

type Departure = Boundary & { readonly host: EntityId }

/** The frame and the exchange to which an entity belongs. */
const messageOf = ({ trace }: LessonModel, entity: EntityId): EntityId[] =>
  [EntityType.frame, EntityType.exchange].map((type) => trace.within(entity, type))

/** Whether a record says that a frame of a drawn message has left its sender. */
export function isDepartureOf(model: LessonModel, item: Item, record: RecordIndex): boolean {
  const { trace, setup } = model
  if (setup.protocol || record === NONE || item.entity === NONE || record < item.at) return false
  if (trace.kind(record) !== Kind.frameDone) return false
  const message = messageOf(model, item.entity).find((each) => each !== NONE)
  return message !== undefined && messageOf(model, trace.entity(record)).includes(message)
}

/** The frame whose arrival begins a write, or NONE if the write follows from something else. */
function frameBehind({ trace }: LessonModel, open: RecordIndex): EntityId {
  for (let at = trace.cause(open); at !== NONE; at = trace.cause(at)) {
    if (trace.kind(at) === Kind.diskClose) break
    const frame = trace.within(trace.entity(at), EntityType.frame)
    if (frame !== NONE) return frame
  }
  return NONE
}

/** A message that makes its receiver write to a disk matters even if it is not drawn, as when a file is copied to a replica. */
function hiddenDepartures(model: LessonModel): Departure[] {
  const { trace, unfolded, setup } = model
  if (setup.protocol) return []
  const drawn = new Set(
    unfolded.all.flatMap(({ type, entity }) =>
      type === 'message' && entity !== NONE ? messageOf(model, entity) : [],
    ),
  )
  drawn.delete(NONE)
  return indexesOf(trace, 'diskOpen').flatMap((open) => {
    if (trace.field(open, 'diskOpen', 'access') !== 'write') return []
    const frame = frameBehind(model, open)
    if (frame === NONE || messageOf(model, frame).some((each) => drawn.has(each))) return []
    const record = trace.recordsOf(frame).find((at) => trace.kind(at) === Kind.frameDone)
    if (record === undefined) return []
    // A reply's frame belongs to the client's exchange, so its sender is the machine that queued it.
    const queued = trace.recordsOf(frame).find((at) => trace.kind(at) === Kind.frameQueued)
    const host = trace.within(trace.entity(trace.cause(queued ?? record)), EntityType.host)
    return { host, at: record, time: trace.time(record) }
  })
}

/** When each message that a machine's lane draws has wholly left that machine, in order. */
function departuresOf(model: LessonModel): Map<EntityId, Departure[]> {
  const { trace, unfolded, setup } = model
  // A protocol's message leaves when it is sent. Its `frameDone` record marks its last arrival.
  if (setup.protocol) return new Map()
  const done = indexesOf(trace, 'frameDone').flatMap((record) =>
    messageOf(model, trace.entity(record)).map((message) => ({ message, record })),
  )
  const byMessage = groupBy(done, ({ message }) => message)
  const departures = unfolded.all.flatMap(({ type, entity, at, node: { host } }) => {
    if (type !== 'message' || entity === NONE) return []
    const message = messageOf(model, entity).find((each) => each !== NONE)
    const own = message === undefined ? [] : (byMessage.get(message) ?? [])
    const record = own.find((each) => each.record >= at)?.record
    return record === undefined ? [] : { host, at: record, time: trace.time(record) }
  })
  departures.sort((a, b) => a.at - b.at)
  return groupBy(departures, ({ host }) => host)
}

/**
 * A message is drawn from its sending, but a fault still stops it until it has left the machine. If the tried fault comes
 * after that, the time before the departure belongs to the previous stretch.
 */
function withDepartures(
  points: FaultPoint[],
  departures: readonly Boundary[],
  ends: readonly number[],
): FaultPoint[] {
  for (const [i, point] of points.entries()) {
    const previous = points[i - 1]
    if (previous?.toNs !== point.fromNs || ends.includes(point.fromNs)) continue
    const left = departures[countWhile(departures, ({ time }) => time <= point.fault.time) - 1]
    if (!left || left.time <= point.fromNs) continue
    points[i - 1] = { ...previous, toNs: left.time, to: left.at }
    points[i] = { ...point, fromNs: left.time, from: left.at }
  }
  return points
}

/**
 * A partition loses a message until it reaches its receiver's interface, which is before the kernel delivers it and the lane
 * draws it. If the tried fault comes before that, the rest of the stretch belongs to the next one.
 */
function withArrivals(model: LessonModel, points: FaultPoint[]): FaultPoint[] {
  const { trace } = model
  const accepted = indexesOf(trace, 'accepted')
  const received = new Set(
    mappedEventsOf(model).flatMap(({ event, host, time }) =>
      event === 'receives' && host === points[0]?.host ? time : [],
    ),
  )
  for (const [i, point] of points.entries()) {
    if (!received.has(point.toNs)) continue
    const upTo = (ns: number): number => countWhile(accepted, (at) => trace.time(at) <= ns)
    const last = accepted
      .slice(upTo(point.fault.time), upTo(point.toNs))
      .findLast((at) => trace.a(at) === point.host)
    if (last === undefined || trace.time(last) === point.toNs) continue
    const next = points[i + 1]
    if (next?.fromNs === point.toNs) points[i + 1] = { ...next, fromNs: trace.time(last) }
    points[i] = { ...point, toNs: trace.time(last) }
  }
  return points
}

/** The instants at which a fault of this kind can begin to have another outcome in a protocol. */
function turnsOf(model: LessonModel, action: FaultKind): readonly Departure[] {
  const { trace } = model
  const events = mappedEventsOf(model)
  // A partition loses a protocol's message at any time of its flight, so only its arrival matters, to both machines.
  if (action === 'isolate')
    return applySummaries(model, undefined).unfolded.all.flatMap(({ type, node, arrivals }) =>
      (type === 'message' ? arrivals : []).flatMap(({ to, at, lost }) =>
        lost ? [] : [node, to].map(({ host }) => ({ host, at, time: trace.time(at) })),
      ),
    )
  // A timer that only changes variables is not drawn.
  const timers = handlersOf(trace)
    .filter((each) => timerOf(each) && each.sends.length === 0)
    .filter(({ at, values }) => at < (events.at(-1)?.at ?? 0) && Object.keys(values).length > 0)
  return [...events, ...timers.map(({ host, at }) => ({ host, at, time: trace.time(at) }))]
}

function machinePoints(
  model: LessonModel,
  action: Exclude<FaultKind, 'lose'>,
  round: Stretch,
  withoutCases?: WithoutCases,
): FaultPoint[] {
  const { trace, setup, outages } = model
  if (action === 'isolate' && setup.hosts.length < 2) return []
  const events = mappedEventsOf(model)
  const turns =
    withoutCases && setup.protocol
      ? turnsOf(model, action)
      : [...events, ...hiddenDepartures(model)]
  const byHost = groupBy(turns, ({ host }) => host)
  const edges = withoutCases?.edges ?? []
  const ends = [0, round.fromNs, round.toNs, events.at(-1)?.time ?? 0, ...edges]
  const departures = departuresOf(model)
  const hosts = setup.hosts.filter(({ entity }) => isMapped(model, entity))
  return hosts.flatMap(({ entity: host, name: target }) => {
    const boundaries: Boundary[] = [
      ...(byHost.get(host) ?? []),
      ...ends.map((time) => ({ time, at: NONE })),
    ]
    const instants = [...groupBy(boundaries, ({ time }) => time)].sort(([a], [b]) => a - b)
    const own = outages.filter((outage) => outage.host === host)
    const isDown = (ns: number): boolean =>
      own.some(({ at, end }) => trace.time(at) <= ns && (end === NONE || ns < trace.time(end)))
    const machine = machineName(model, host)
    const points = instants.slice(1).flatMap(([toNs, closing], i): FaultPoint[] => {
      const [fromNs, opening] = instants[i] as [number, Boundary[]]
      const time = middleOf(fromNs, toNs)
      if (action === 'crash' && isDown(time)) return []
      // A bar is drawn from before the message that is sent with it, and shows the stretch's state from there on.
      const first = opening.find(({ event }) => event === 'begins')
      const from = (first ?? opening.findLast(({ at }) => at !== NONE))?.at ?? NONE
      const to = closing[0]?.at ?? NONE
      return [{ fault: { time, action, target }, machine, host, fromNs, toNs, from, to }]
    })
    const sent = withDepartures(points, departures.get(host) ?? [], ends)
    return withoutCases && action === 'isolate' ? withArrivals(model, sent) : sent
  })
}

/** The losses that the message's own menu offers: one for each receiver. */
function lossPoints(model: LessonModel, item: Item): FaultPoint[] {
  const { trace, setup } = model
  if (item.type !== 'message' || item.entity === NONE) return []
  const isExchange = trace.typeOf(item.entity) === EntityType.exchange
  const message = isExchange ? item.entity : trace.within(item.entity, EntityType.frame)
  const [first] = message === NONE ? [] : trace.recordsOf(message)
  if (first === undefined) return []
  const time = trace.time(first)
  const menu = faultMenuOf({ trace, setup, time, prefix: first + 1 }, message)
  const whole = menu?.choices.find(({ intervention }) => intervention.action === 'lose')
  const copies = (item.arrivals.length > 1 && menu?.atOneReceiver) || []
  const { host } = item.node
  return item.arrivals.flatMap(({ to, at, lost }): FaultPoint[] => {
    const choice = copies[0]
      ? copies.find(({ label }) => label === trace.localName(to.host))
      : whole
    if (lost || to.host === host || choice?.vain !== null) return []
    return [
      {
        fault: choice.intervention,
        machine: machineName(model, host),
        host,
        fromNs: Math.min(time, trace.time(item.at)),
        toNs: trace.time(at),
        from: item.at,
        to: at,
        message: { label: item.label, receiver: machineName(model, to.host) },
      },
    ]
  })
}

const byTime = (a: FaultPoint, b: FaultPoint): number => a.fault.time - b.fault.time

/** They are kept, because each run of a map looks its own loss up among them. */
const lossesOf = cached((model: LessonModel): readonly FaultPoint[] => {
  const all = model.unfolded.all.flatMap((item) => lossPoints(model, item))
  // Two processes of one machine may each have an arrow for the same copy of a multicast.
  return [...groupBy(all, ({ fault }) => fault.target).values()]
    .flatMap((same) => same.slice(0, 1))
    .sort(byTime)
})

/** In the order of their times. No point straddles an end of the round. */
export function faultPointsOf(
  model: LessonModel,
  kind: FaultKind,
  round: Stretch,
  withoutCases?: WithoutCases,
): readonly FaultPoint[] {
  if (kind === 'lose') return lossesOf(model)
  const betweenSends = withoutCases ? sendPointsOf(model, kind, round.toNs) : []
  return [...betweenSends, ...machinePoints(model, kind, round, withoutCases)].sort(byTime)
}
