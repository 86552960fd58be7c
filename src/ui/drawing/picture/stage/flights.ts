/** Where each message is on the stage at one instant. */

import {
  type Fate,
  fateOf,
  partitionsAt,
  sideOf,
  signedArrivals,
  trafficAt,
} from '../../../../analysis/lesson/cable.ts'
import type { Item } from '../../../../analysis/lesson/model.ts'
import { byRecord } from '../../../../analysis/lesson/sorted.ts'
import { transitNs } from '../../../../analysis/sandbox/progress.ts'
import { acrossNs } from '../../../../analysis/wire/signal.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { reachOf } from '../failures.ts'
import { gapOf } from '../machines/network.ts'
import type { Moment } from '../moment.ts'
import { boxAround, overlap, type Point } from '../sketch.ts'
import { boltOn } from './bodies.ts'
import { routeToEnd } from './cable-pieces.ts'
import type { PlacedMachine, StageLayout } from './layout.ts'
import { BEFORE_BREAK, partBeforeOutline } from './outlines.ts'
import { forkOf, lengthOf, routeUpTo } from './routes.ts'

/** One copy of a message, on its way to one receiver. */
export interface Flight {
  readonly item: Item
  readonly to: PlacedMachine
  /** The record at which it arrives or is lost. */
  readonly arrival: number
  readonly route: readonly Point[]
  /** How much of the route it has travelled, from 0 to 1. */
  readonly part: number
  /** The part at which a partition, or a delayed message before it, stops it. */
  readonly limit?: number | undefined
  /** Present once it has failed. */
  readonly fate?: Fate | undefined
  /** Below 1 while its failure fades. */
  readonly opacity?: number
  /** It waits at one end while another frame has the cable. */
  readonly isWaiting?: boolean
  /** It has arrived, and stays as an arrow because it is highlighted. */
  readonly hasArrived?: boolean
  /** Present in a labelled round. It is empty unless this flight carries the round's label. */
  readonly roundLabel?: string
}

const MESSAGES_SEARCHED = 256
const CROSS_ROOM = 56
/** A failure begins to fade, and is gone, after this many times the duration of its message's flight. */
const FADE = { from: 2, to: 8 }

/** A cross on a machine that the message only passes would seem to be that machine's, so the message stops before it. It also stops before a crash's bolt. */
function clearOfOthers(
  { slots }: StageLayout,
  route: readonly Point[],
  reach: number,
  ends: readonly PlacedMachine[],
): number {
  const others = slots.filter((slot) => !ends.some((end) => end.slot === slot))
  for (let part = reach; part > 0.1; part -= 0.02) {
    const tip = routeUpTo(route, part).at(-1) as Point
    const room = boxAround(tip, CROSS_ROOM, CROSS_ROOM)
    if (ends.some(({ box }) => overlap(boltOn(box), boxAround(tip, 18, 18)))) continue
    if (!others.some(({ body }) => overlap(body, room))) return part
  }
  return reach
}

/** The route of a frame up to the break in the cable that stops it at a record, if one is drawn. */
function untilBreak(
  { model }: Moment,
  { machines, bus }: StageLayout,
  from: PlacedMachine,
  to: PlacedMachine,
  at: number,
): Point[] | undefined {
  const cut = partitionsAt(model, at).find(
    (each) => sideOf([each], from.node) !== sideOf([each], to.node),
  )
  const gap = bus && cut && gapOf({ cards: [...machines.values()], bus }, cut)
  if (!gap) return undefined
  const x = (gap[0] + gap[1]) / 2
  return [from.port, from.tap, [x + BEFORE_BREAK * Math.sign(from.tap[0] - x), from.tap[1]]]
}

export function flightsOf(moment: Moment, layout: StageLayout, item: Item): Flight[] {
  const { model, prefix, time } = moment
  const { trace } = model
  const from = layout.machines.get(item.node)
  const held = (item.underWayTo ?? []).map((to) => ({ to, at: NONE, lost: undefined }))
  const copies = [...signedArrivals(item), ...held]
  // A protocol's broadcast is a separate message to each node, and so it does not fork.
  const forks = model.setup.protocol ? [] : copies
  const receivers = forks.flatMap(({ to }) => layout.machines.get(to) ?? [])
  // Inside a frame, the stage follows the first bit, as the Wire below it does.
  const signalNs = moment.show.inside?.startsWith('frame:')
    ? acrossNs(model.setup.cable)
    : undefined
  return copies.flatMap((arrival) => {
    const { at } = arrival
    const to = layout.machines.get(arrival.to)
    if (!from || !to) return []
    const fate = fateOf(model, item, arrival)
    const sent = trace.time(item.at)
    const passed =
      at === NONE
        ? 0.5
        : at < prefix
          ? 1
          : clamp((time - sent) / (signalNs ?? (trace.time(at) - sent || 1)), 0, 1)
    const stopped =
      fate === 'cut off' &&
      (routeToEnd(layout, from, to) ?? untilBreak(moment, layout, from, to, at))
    const route = stopped || forkOf(layout, from, to, receivers)
    const reach = stopped ? 1 : reachOf(arrival, fate)
    const limit =
      fate === 'cut off' && !stopped
        ? partBeforeOutline(moment, layout, [from, to], route, at)
        : undefined
    const end =
      limit ?? (fate && !layout.bus ? clearOfOthers(layout, route, reach, [from, to]) : reach)
    return {
      item,
      to,
      arrival: at,
      route,
      part: passed * end,
      limit,
      fate: at < prefix ? fate : undefined,
    }
  })
}

/** An Ethernet carries one frame at a time. The others wait at their senders, or have arrived. */
function onOneCable({ model, prefix, time }: Moment, flights: readonly Flight[]): Flight[] {
  const { onCable, atMachines } = trafficAt(model, prefix, time, false)
  return flights.flatMap((flight) => {
    if (flight.fate) return flight
    // A frame crosses the cable early, and spends the rest of its time in the receiver's interface.
    if (onCable.includes(flight.item)) return { ...flight, part: 1 - (1 - flight.part) ** 3 }
    const state = atMachines.find(({ item }) => item === flight.item)?.state
    return state ? { ...flight, isWaiting: true, part: state === 'waiting' ? 0 : 1 } : []
  })
}

/** The signs at a break in the cable would cover one another, so only the latest is drawn. */
export function withOneSign(flights: readonly Flight[]): Flight[] {
  const covered = flights.filter(({ fate }) => fate === 'cut off').slice(0, -1)
  return flights.filter((flight) => !covered.includes(flight))
}

/** A multicast is one frame, which branches at each drop. All its copies have therefore come equally far. */
export function asOneFrame(flights: readonly Flight[]): Flight[] {
  const moving = flights.filter(({ fate, isWaiting }) => !fate && !isWaiting)
  return flights.map((flight) => {
    if (!moving.includes(flight)) return flight
    const copies = moving.filter(({ item }) => item === flight.item)
    const reach = Math.max(...copies.map(({ route, part }) => part * lengthOf(route)))
    return { ...flight, part: Math.min(flight.limit ?? 1, reach / lengthOf(flight.route)) }
  })
}

/** The latest highlighted message that has arrived in each direction in which none is under way. */
function arrived(moment: Moment, layout: StageLayout, underWay: readonly Flight[]): Flight[] {
  const directionOf = ({ item, to }: Flight): string => `${item.node.id} ${to.node.id}`
  const flights = [...moment.highlighted.values()]
    .flat()
    // The history may have folded the message into an earlier one that is equal.
    .flatMap((item) => [item, ...(item.repeats ?? [])])
    .filter(({ at, end }) => at < moment.prefix && end >= (moment.step?.from ?? 0))
    .sort(byRecord)
    .slice(-MESSAGES_SEARCHED)
    .flatMap((item) => flightsOf(moment, layout, item))
    .filter(({ arrival, fate }) => arrival < moment.prefix && !fate)
  const latest = new Map(flights.map((flight) => [directionOf(flight), flight]))
  for (const flight of underWay) latest.delete(directionOf(flight))
  return [...latest.values()].map((flight) => ({ ...flight, part: 0.5, hasArrived: true }))
}

/** A failure from before the step's motion belongs to the history, unless the step highlights it. */
function isPast({ played = 0, highlights, prefix }: Moment, { item, arrival }: Flight): boolean {
  return arrival < played && highlights.ofItem(item, prefix).length === 0
}

/**
 * A lesson's step keeps its failures, because its author has chosen its range. Elsewhere the stage shows the present: a
 * failure fades unless it is highlighted, and goes at once when its receiver restarts.
 */
export function opacityOf(moment: Moment, { item, arrival, to }: Flight): number {
  const { model, prefix, time, step, show, highlights } = moment
  if ((step && !show.history) || highlights.ofItem(item, prefix).length > 0) return 1
  const isRepaired = model.outages.some(
    ({ host, end }) => host === to.node.host && arrival < end && end < prefix,
  )
  if (isRepaired) return 0
  const failed = model.trace.time(arrival)
  const [first] = item.arrivals
  // A frame that is lost at its sender has hardly flown, so its cross would be gone at once.
  const flightNs = first?.isLostAtSender
    ? transitNs(model, item, first)
    : failed - model.trace.time(item.at)
  const flights = (time - failed) / (flightNs || 1)
  return clamp((FADE.to - flights) / (FADE.to - FADE.from), 0, 1)
}

/** The messages under way, and the recent failures. A failure goes with the next message between its two machines. */
export function flightsAt(moment: Moment, layout: StageLayout): Flight[] {
  const { model, prefix, time, step } = moment
  const now = model.trace.firstAt(time)
  const recent = model.traffic.overlapping(
    Math.min(now, step?.from ?? now),
    prefix,
    MESSAGES_SEARCHED,
  )
  const held = model.setup.protocol
    ? model.traffic.all.filter(({ at, underWayTo }) => underWayTo?.length && at < prefix)
    : []
  const isSplit = partitionsAt(model, prefix).length > 0
  const isSuperseded = ({ item, to }: Flight): boolean =>
    recent.some(({ at, node, arrivals }) => {
      const other = node === item.node ? to.node : node === to.node ? item.node : undefined
      return at > item.at && arrivals.some((each) => each.to === other)
    })
  const flights = [...new Set([...recent, ...held])]
    .filter(
      ({ end, arrivals, underWayTo }) =>
        end >= prefix || underWayTo?.length || arrivals.some(({ lost }) => lost),
    )
    .flatMap((item) => flightsOf(moment, layout, item))
    .filter((flight) =>
      flight.fate
        ? (isSplit || flight.fate !== 'cut off') && !isSuperseded(flight) && !isPast(moment, flight)
        : flight.arrival >= prefix,
    )
    .map((flight) => (flight.fate ? { ...flight, opacity: opacityOf(moment, flight) } : flight))
    .filter(({ opacity }) => opacity !== 0)
  if (!layout.bus) return [...flights, ...arrived(moment, layout, flights)]
  return model.setup.protocol ? flights : asOneFrame(onOneCable(moment, withOneSign(flights)))
}
