/** The frames that carry a message, and the steps of each from one kernel to the next. */
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type NetworkSetup, networkOfFrame } from '../../simulation/trace/networks.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Arrival } from '../lesson/description.ts'
import type { LessonModel } from '../lesson/model.ts'
import { firstOf, hostOf, ofKind, outcomes, recordsAt, transmissionsOf } from '../lesson/packets.ts'
import { byRecord } from '../lesson/sorted.ts'
import type { Span } from '../timeline/track.ts'
import { frameType, isRelayed, type Message, senderOf } from './message-exchange.ts'
import {
  type Activity,
  durationOf,
  FOR_PROCESSOR,
  hasCollided,
  type Step,
  waitingActivity,
  workBefore,
} from './message-steps.ts'

/** One frame's passage over one network. It begins at its `packetOut`. */
export interface Hop extends Span {
  readonly frame: EntityId
  readonly from: EntityId
  readonly network: NetworkSetup
  /** Otherwise it only helps the message along, as a LOCATE or an acknowledgement does. */
  readonly isOwn: boolean
  /** It belongs to one of the message's moves. */
  readonly isOfMove: boolean
  readonly arrivals: readonly Arrival<EntityId>[]
}

export const goesToGroup = (trace: Trace, { addressee }: Message): boolean =>
  addressee !== NONE && trace.typeOf(addressee) === EntityType.group

export const crashAfter = (
  { outages }: LessonModel,
  host: EntityId,
  record: RecordIndex,
): RecordIndex => outages.find((each) => each.host === host && each.at > record)?.at ?? NONE

/** The frames of the exchange whose arrival has led to any of these records. */
export function framesBehind(
  trace: Trace,
  message: Message,
  records: readonly RecordIndex[],
): EntityId[] {
  const causes = new Set<RecordIndex>()
  for (const record of records)
    for (let at = record; at !== NONE && at > message.at && !causes.has(at); at = trace.cause(at))
      causes.add(at)
  return [...causes]
    .filter((at) => trace.kind(at) === Kind.packetOut)
    .map((at) => trace.entity(at))
    .filter((frame) => trace.parentOf(frame) === message.exchange)
}

/** A gateway hears every frame, and floods some. It takes part only if the receivers are behind it. */
function withoutDetours(hops: readonly Hop[], gateways: readonly EntityId[]): readonly Hop[] {
  const isReceiver = ({ to }: Arrival<EntityId>): boolean => !gateways.includes(to)
  const reaching = hops.filter(({ arrivals }) => arrivals.some(isReceiver))
  if (reaching.length === 0 || reaching.some(({ from }) => gateways.includes(from))) return hops
  return hops
    .filter(({ from }) => !gateways.includes(from))
    .map((hop) => {
      const arrivals = hop.arrivals.filter(isReceiver)
      return {
        ...hop,
        arrivals,
        end: arrivals.length > 0 ? Math.max(...arrivals.map(({ at }) => at)) : hop.end,
      }
    })
}

/** Copies that are sent while the message waits at its receiver take none of its time, and are left out. */
export function hopsOf(model: LessonModel, message: Message, failure: RecordIndex): readonly Hop[] {
  const { trace, setup } = model
  const { deliveries, addressee, exchange } = message
  const outOf = (frame: EntityId): RecordIndex => firstOf(trace, frame, Kind.packetOut)
  const isToGroup = goesToGroup(trace, message)
  const arrived = deliveries.find(({ taken }) => taken !== NONE && !isToGroup)?.arrived ?? NONE
  const own = message.frames.filter((frame) => outOf(frame) < arrived)
  const ofMoves = new Set(message.moves.flatMap((move) => move.frames))
  const searches = trace
    .childrenOf(exchange)
    .filter(
      (each) => message.call === 'Send' && !message.original && frameType(trace, each) === 'LOCATE',
    )
  const frames = [
    ...new Set([
      ...own,
      ...ofMoves,
      ...searches,
      ...framesBehind(trace, message, [...own.map(outOf), failure]),
    ]),
  ]
  const attached =
    setup.networks?.flatMap(({ attachments }) => attachments.map(({ host }) => host)) ?? []
  const ends = [exchange, message.sender, addressee, ...deliveries.map(({ process }) => process)]
    .map((each) => hostOf(trace, each))
    .concat(frames.flatMap((frame) => (isRelayed(trace, frame) ? [] : senderOf(trace, frame))))
  const gateways = attached.filter((host, i) => attached.indexOf(host) < i && !ends.includes(host))
  const parties = new Set([...ends, ...gateways])
  const hops = frames
    .map((frame): Hop => {
      const arrivals = outcomes(model, frame).filter(
        ({ to }) => isToGroup || addressee === NONE || parties.has(to),
      )
      const queued = firstOf(trace, frame, Kind.frameQueued)
      const left = queued === NONE ? outOf(frame) : trace.closeOf(queued)
      return {
        at: outOf(frame),
        end: Math.max(left, ...arrivals.map(({ at }) => at)),
        frame,
        from: senderOf(trace, frame),
        network: networkOfFrame(trace, setup, frame),
        isOwn: own.includes(frame),
        isOfMove: ofMoves.has(frame),
        arrivals,
      }
    })
    .sort(byRecord)
  return withoutDetours(hops, gateways)
}

/** A signal crosses any Ethernet in less. A frame that takes longer has been delayed by a fault. */
const LONGEST_TRAVEL_NS = 100_000

const IN_INTERFACE: Activity = {
  part: 'interfaces',
  label: 'in the interface',
  shorter: ['interface'],
  isProminent: true,
}
const DEFERS: Activity = {
  ...waitingActivity('waits for the cable', 'cable busy', 'waits'),
  part: 'contention',
}
const BACKS_OFF: Activity = {
  ...waitingActivity('interface backs off', 'waits'),
  part: 'contention',
}

/** The cable has a frame from its first bit until its last has reached the receiver. */
export function hopSteps(
  model: LessonModel,
  { at, frame, from, network, isOwn, arrivals }: Hop,
): Step[] {
  const { trace } = model
  const firstAt = (type: 'accepted' | 'handed' | 'packetIn', host: EntityId): RecordIndex =>
    recordsAt(trace, frame, type, host)[0] ?? NONE
  const inInterface = (kind: number, activity: Activity): Step[] =>
    ofKind(trace, frame, kind).map((open) => {
      const end = Math.min(trace.closeOf(open), crashAfter(model, from, open))
      return { at: open, end, place: from, ...activity }
    })
  const reached = arrivals.map(({ to, at }) => Math.min(at, firstAt('accepted', to)))
  const transmissions = transmissionsOf(trace, frame).flatMap((open): Step[] => {
    const step = {
      at: open,
      end: trace.closeOf(open),
      place: network.entity,
      part: 'cable',
    } as const
    if (hasCollided(trace, open)) return [{ ...step, label: 'collision', isCollision: true }]
    const label = isOwn ? 'frame' : frameType(trace, frame)
    const travel = { at: step.end, end: Math.max(step.end, ...reached) }
    return durationOf(trace, travel) > (network.latencyNs ?? 0) + LONGEST_TRAVEL_NS
      ? [
          { ...step, label },
          { ...step, ...travel, ...waitingActivity('delayed') },
        ]
      : [{ ...step, end: travel.end, label }]
  })
  const receptions = arrivals.flatMap(({ to: place }): Step[] => {
    const accepted = firstAt('accepted', place)
    if (accepted === NONE) return []
    const crash = crashAfter(model, place, accepted)
    const handed = Math.min(crash, firstAt('handed', place))
    const read = firstAt('packetIn', place)
    return [
      { at: accepted, end: handed, place, ...IN_INTERFACE },
      { at: handed, end: Math.min(crash, read), place, ...FOR_PROCESSOR },
      ...workBefore(trace, read),
    ]
  })
  return [
    ...workBefore(trace, at),
    ...inInterface(Kind.frameQueued, IN_INTERFACE).map((step) => ({
      ...step,
      end: transmissions[0]?.at ?? step.end,
    })),
    ...inInterface(Kind.deferOpen, DEFERS),
    ...inInterface(Kind.backoffOpen, BACKS_OFF),
    ...transmissions,
    ...receptions,
  ]
}
