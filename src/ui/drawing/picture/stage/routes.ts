/** The ways between the machines of a stage. */
import { clamp, sum } from '../../../../base/arithmetic.ts'
import { along, type Box, centreOf, growBox, type Point } from '../sketch.ts'
import { cornerOf } from './bodies.ts'
import { dropOf } from './cables.ts'
import type { PlacedMachine, StageLayout } from './layout.ts'
import type { Slot } from './slots.ts'

/** Opposite directions are this far to either side of the line between two machines. */
const LANE = 14

export const distance = (a: Point, b: Point): number => Math.hypot(b[0] - a[0], b[1] - a[1])
const legsOf = (route: readonly Point[]): number[] =>
  route.slice(1).map((point, i) => distance(route[i] as Point, point))

export const lengthOf = (route: readonly Point[]): number => sum(legsOf(route))

/** The corners of a route, up to a part of its length. */
export function routeUpTo(route: readonly Point[], part: number): Point[] {
  const legs = legsOf(route)
  let rest = part * lengthOf(route)
  for (const [i, leg] of legs.entries()) {
    if (rest <= leg)
      return [
        ...route.slice(0, i + 1),
        along(route[i] as Point, route[i + 1] as Point, rest / (leg || 1)),
      ]
    rest -= leg
  }
  return [...route]
}

/** The stretches of a route that lie inside a box. */
export function stretchesIn(route: readonly Point[], box: Box): Point[][] {
  return route.slice(1).flatMap((end, i) => {
    const start = route[i] as Point
    const partsAt = (axis: 0 | 1, edges: readonly number[]): number[] =>
      edges.map((edge) => (edge - start[axis]) / (end[axis] - start[axis]))
    const slabs = [partsAt(0, [box.x, box.x + box.width]), partsAt(1, [box.y, box.y + box.height])]
    const enters = Math.max(0, ...slabs.map((parts) => Math.min(...parts)))
    const leaves = Math.min(1, ...slabs.map((parts) => Math.max(...parts)))
    return enters < leaves ? [[along(start, end, enters), along(start, end, leaves)]] : []
  })
}

/** Where a lane that starts at `start`, beside the centre of a machine, leaves its shape. */
function edgeTowards({ slot: { body, set } }: PlacedMachine, start: Point, target: Point): Point {
  const [dx, dy] = [target[0] - start[0], target[1] - start[1]]
  const isRound = cornerOf(set.shape ?? 'node', body) === body.width / 2
  const part = isRound
    ? body.width / 2 / distance(start, target)
    : Math.min(
        Math.abs((body.x + (dx > 0 ? body.width : 0) - start[0]) / dx),
        Math.abs((body.y + (dy > 0 ? body.height : 0) - start[1]) / dy),
      )
  return along(start, target, Math.min(1, part))
}

/** The open end of a queue that stands to the left or right of a machine. */
function tailOf({ things, side }: Slot): Point | undefined {
  const box = things.find(({ thing, isInside }) => thing.as === 'queue' && !isInside)?.box
  if (!box || side === 'above' || side === 'below') return undefined
  return [box.x + (side === 'left' ? -2 : box.width + 2), centreOf(box)[1]]
}

/** The point of a shape's left or right edge that is nearest to another point. */
const facing = ({ body }: Slot, [x, y]: Point): Point => [
  x < body.x ? body.x : body.x + body.width,
  clamp(y, body.y + 8, body.y + body.height - 8),
]

/** What comes to a machine with such a queue joins its tail, and what leaves starts at the machine itself. */
function throughQueues(from: Slot, to: Slot): Point[] | undefined {
  const [own, tail] = [tailOf(from), tailOf(to)]
  if (!own) return tail && [facing(from, tail), tail]
  if (!tail) {
    const start = facing(from, [to.body.x, from.body.y])
    return [start, facing(to, start)]
  }
  const [x] = centreOf(from.body)
  return [[x, clamp(tail[1], from.body.y, from.body.y + from.body.height)], [x, tail[1]], tail]
}

const isClear = (
  { slots }: StageLayout,
  route: readonly Point[],
  ends: readonly Slot[],
  margin = 0,
): boolean =>
  slots.every(
    (slot) => ends.includes(slot) || stretchesIn(route, growBox(slot.body, margin)).length === 0,
  )

/** The point of a shape's upper or lower edge that faces another row. `lane` keeps opposite directions apart. */
function portTowards({ body }: Slot, [x, y]: Point, lane: number): Point {
  const [middle] = centreOf(body)
  const lean = clamp((x - middle) / 8, -body.width / 4, body.width / 4)
  return [middle + lean + lane, y < body.y ? body.y : body.y + body.height]
}

/** A flat arrow that aimed at a machine's centre would pass through its neighbours, so it stays between the two rows. */
function betweenRows(direct: readonly Point[], from: Slot, to: Slot): Point[] | undefined {
  const [a, b] = [centreOf(from.body), centreOf(to.body)]
  if (2 * Math.abs(a[1] - b[1]) <= from.body.height + to.body.height) return undefined
  const lane = (Math.sign(a[1] - b[1]) * LANE) / 2
  // An end that is already on that edge stays where it is.
  return [portTowards(from, b, lane), portTowards(to, a, lane)].map(
    (port) => direct.find(([, y]) => Math.abs(y - port[1]) < 0.5) ?? port,
  )
}

function avoidingOthers(layout: StageLayout, route: Point[], from: Slot, to: Slot): Point[] {
  if (layout.plan.layout !== 'tiers' || isClear(layout, route, [from, to], LANE)) return route
  const other = betweenRows(route, from, to)
  return other && isClear(layout, other, [from, to]) ? other : route
}

export function routeOf(layout: StageLayout, from: PlacedMachine, to: PlacedMachine): Point[] {
  if (layout.bus) return [...dropOf(from), ...dropOf(to).reverse()]
  if (from.slot === to.slot) return [centreOf(from.box), centreOf(to.box)]
  const queued = throughQueues(from.slot, to.slot)
  if (queued) return queued
  const [a, b] = [centreOf(from.slot.body), centreOf(to.slot.body)]
  const shift = LANE / (distance(a, b) || 1)
  const inLane = ([x, y]: Point): Point => [x + (a[1] - b[1]) * shift, y + (b[0] - a[0]) * shift]
  const direct = [edgeTowards(from, inLane(a), inLane(b)), edgeTowards(to, inLane(b), inLane(a))]
  return avoidingOthers(layout, direct, from.slot, to.slot)
}

/** A multicast is one arrow that forks, so all its routes begin where the sender faces the middle of its receivers. */
export function forkOf(
  layout: StageLayout,
  from: PlacedMachine,
  to: PlacedMachine,
  receivers: readonly PlacedMachine[],
): Point[] {
  const route = routeOf(layout, from, to)
  if (layout.bus || receivers.every((each) => each === to)) return route
  const centre = centreOf(from.slot.body)
  const mean = (axis: 0 | 1): number =>
    receivers.reduce((sum, { slot }) => sum + centreOf(slot.body)[axis], 0) / receivers.length
  const middle: Point = [mean(0), mean(1)]
  const origin = distance(centre, middle) < 1 ? centre : edgeTowards(from, centre, middle)
  return avoidingOthers(layout, [origin, route.at(-1) as Point], from.slot, to.slot)
}
