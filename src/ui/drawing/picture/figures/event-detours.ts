/** Leads the arrows of a space-time diagram around its events. Behind an event, one arrow would look like two messages that meet there. */
import { groupBy } from '../../../../base/group-by.ts'
import { along, centreOf, distanceToLine, type Point } from '../sketch.ts'
import { type Placed, type Route, routeAlong, throughCorners } from './edges.ts'

/** In px: from an event's edge to an arrow that passes it, and to the arrow's own ends. */
const NEAREST = 2
const AT_ENDS = 3
/** A detour turns this far from a lane, which clears every event on it. */
const TURN = 22

/** The middle of the gap between a lane's events that is nearest to `x`. */
function gapNear(x: number, events: readonly Placed[]): number {
  const xs = events.map(({ box }) => centreOf(box)[0]).sort((a, b) => a - b)
  const between = xs.slice(1).map((next, i) => (next + (xs[i] as number)) / 2)
  const gaps = [Math.min(x, (xs[0] ?? x) - TURN), ...between, Math.max(x, (xs.at(-1) ?? x) + TURN)]
  return gaps.sort((a, b) => Math.abs(a - x) - Math.abs(b - x))[0] ?? x
}

/** A way that leaves and reaches its lanes steeply, and crosses each other lane upright, between two of its events. */
function safeCorners(from: Point, to: Point, others: readonly Placed[]): Point[] {
  const down = Math.sign(to[1] - from[1])
  const lanes = groupBy(others, ({ box }) => centreOf(box)[1])
  const crossings = [...lanes]
    .filter(([y]) => (y - from[1]) * (y - to[1]) < 0)
    .sort(([a], [b]) => (a - b) * down)
    .flatMap(([y, events]) => {
      const x = gapNear(along(from, to, (y - from[1]) / (to[1] - from[1]))[0], events)
      return [-TURN, TURN].map((dy): Point => [x, y + down * dy])
    })
  const aside = Math.min(TURN, (to[0] - from[0]) / 4)
  return [
    [from[0] + aside, from[1] + down * TURN],
    ...crossings,
    [to[0] - aside, to[1] - down * TURN],
  ]
}

const edgeOf = ({ box, radius }: Placed, towards: Point): Point => {
  const centre = centreOf(box)
  const length = Math.hypot(towards[0] - centre[0], towards[1] - centre[1])
  return along(centre, towards, (radius + AT_ENDS) / length)
}

/** The route itself if it touches no other event, and else a detour with only the corners that it needs. */
export function aroundEvents(route: Route, nodes: ReadonlyMap<string, Placed>): Route {
  const { edge, owner } = route
  const [source, goal] = [nodes.get(edge.from), nodes.get(edge.to)]
  if (!source || !goal || edge.bend) return route
  const [from, to] = [centreOf(source.box), centreOf(goal.box)]
  const others = [...nodes.values()].filter(
    (each) => each.radius > 0 && each !== source && each !== goal,
  )
  const isClear = (a: Point, b: Point): boolean =>
    others.every(({ box, radius }) => distanceToLine([a, b], centreOf(box)) >= radius + NEAREST)
  if (Math.abs(to[1] - from[1]) < 2 * TURN || isClear(from, to)) return route
  const safe = safeCorners(from, to, others)
  const corners: Point[] = []
  for (const [i, corner] of safe.entries())
    if (!isClear(corners.at(-1) ?? from, safe[i + 1] ?? to)) corners.push(corner)
  const way = [edgeOf(source, corners[0] ?? to), ...corners, edgeOf(goal, corners.at(-1) ?? from)]
  return routeAlong(edge, owner, throughCorners(way))
}
