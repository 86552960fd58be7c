/** Where each message is on the stage of a sandbox. Nothing of a message's fate shows before it has happened. */
import { fateOf, partitionsAt, sideOf, signedArrivals } from '../../../../analysis/lesson/cable.ts'
import type { Item } from '../../../../analysis/lesson/model.ts'
import {
  doomedAt,
  obstacleAt,
  partsAhead,
  progressAt,
  transmissionOf,
} from '../../../../analysis/sandbox/progress.ts'
import { reachOf } from '../failures.ts'
import type { Moment } from '../moment.ts'
import { asOneFrame, type Flight, opacityOf, withOneSign } from './flights.ts'
import type { StageLayout } from './layout.ts'
import { partBeforeCut } from './outlines.ts'
import { forkOf } from './routes.ts'

const MOST_UNDER_WAY = 256
/** A failure is older than this many messages only after it has faded. */
const LATEST = 48
/** Any nearer to its sender, the cross of a dropped message would seem to mark the machine. */
const LEAST_DROPPED = 0.2

function flightsOf(moment: Moment, layout: StageLayout, item: Item): Flight[] {
  const { model, prefix } = moment
  const from = layout.machines.get(item.node)
  const forks = model.setup.protocol ? [] : item.arrivals
  const receivers = forks.flatMap(({ to }) => layout.machines.get(to) ?? [])
  return signedArrivals(item).flatMap((arrival): Flight[] => {
    const { at } = arrival
    const to = layout.machines.get(arrival.to)
    const fate = at < prefix ? fateOf(model, item, arrival) : undefined
    if (!from || !to || (at < prefix && !fate)) return []
    const route = forkOf(layout, from, to, receivers)
    const obstacle = obstacleAt(model, item, arrival, prefix)
    const barrier = obstacle && partBeforeCut(moment, layout, [from, to], route, obstacle.partition)
    const part = progressAt(model, item, arrival, moment, barrier)
    const isBehind = partsAhead(model, item, arrival, moment.time).some((ahead) => ahead < 1)
    const limit = obstacle ? Math.max(barrier ?? 0, part) : isBehind ? part : undefined
    const flight = { item, to, arrival: at, route, part, limit }
    const droppedNs = obstacle ? Infinity : doomedAt(model, arrival)
    // The trace has the loss only when the message is due, but whoever drops it during a pause must see that at once.
    if (model.trace.time(item.at) <= droppedNs && droppedNs <= moment.time) {
      const reached = progressAt(model, item, arrival, { prefix, time: droppedNs })
      const opacity = fate ? opacityOf(moment, flight) : 1
      return [{ ...flight, part: Math.max(LEAST_DROPPED, reached), fate: 'lost', opacity }]
    }
    // A frame that has left the cable is in its receiver's interface, beyond any new partition.
    if (!fate) return [obstacle?.isPassed ? { ...flight, part: 1, isWaiting: true } : flight]
    const reached = model.setup.protocol ? part : 0
    const reach = Math.min(
      Math.max(reachOf(arrival, fate), reached),
      reachOf({ lost: 'host down' }, fate),
    )
    const stop = fate === 'cut off' && (model.setup.protocol ? limit : barrier)
    return [{ ...flight, part: stop || reach, fate, opacity: opacityOf(moment, flight) }]
  })
}

/** An Ethernet carries the frame that was transmitted last. The others wait at their senders or at their receivers. */
function onOneCable({ model, prefix }: Moment, flights: readonly Flight[]): Flight[] {
  const cuts = partitionsAt(model, prefix).filter(({ isolated }) => !isolated)
  const moving = flights
    .filter(({ fate }) => !fate)
    .map(({ item }) => ({
      item,
      side: sideOf(cuts, item.node),
      start: transmissionOf(model, item, prefix),
    }))
  return flights.map((flight) => {
    const own = !flight.fate && moving.find(({ item }) => item === flight.item)
    if (!own) return flight
    const { side, start } = own
    if (start === undefined) return { ...flight, isWaiting: true }
    const isOvertaken = moving.some((each) => each.side === side && (each.start ?? 0) > start)
    return isOvertaken ? { ...flight, isWaiting: true, part: 1 } : flight
  })
}

/** The messages under way, and the failures that have not faded. A failure goes with the next message between its machines. */
export function sandboxFlightsAt(moment: Moment, layout: StageLayout): Flight[] {
  const { model, prefix } = moment
  const latest = model.traffic.overlapping(0, prefix, LATEST)
  const underWay = model.traffic.overlapping(prefix, prefix, MOST_UNDER_WAY)
  const isSplit = partitionsAt(model, prefix).length > 0
  const isStale = ({ item, to, arrival, fate, opacity }: Flight): boolean =>
    opacity === 0 ||
    (fate === 'cut off' && !isSplit && partitionsAt(model, arrival).length > 0) ||
    latest.some(
      ({ at, node, arrivals }) =>
        at > arrival && node === item.node && arrivals.some((each) => each.to === to.node),
    )
  const flights = [...new Set([...underWay, ...latest])]
    .flatMap((item) => flightsOf(moment, layout, item))
    .filter((flight) => !flight.fate || !isStale(flight))
  const isOnCable = layout.bus && !model.setup.protocol
  return isOnCable ? asOneFrame(onOneCable(moment, withOneSign(flights))) : flights
}
