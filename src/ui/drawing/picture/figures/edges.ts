/** Labelled arrows between boxes. They curve around other boxes and around each other. */
import { scaleLinear } from 'd3-scale'
import type { Edge } from '../../../../analysis/lesson/figure.ts'
import { drawFailure } from '../failures.ts'
import {
  along,
  type Box,
  boxAround,
  centreOf,
  growBox,
  overlap,
  type Point,
  pathThrough,
} from '../sketch.ts'
import { stretchesIn } from '../stage/routes.ts'
import { TONES } from '../tones.ts'
import { captionWidth, lineColour, NOTE } from './boxes.ts'
import type { Canvas } from './parts.ts'

export interface Placed {
  readonly name: string
  readonly box: Box
  readonly radius: number
}

/** Among lanes, an edge crosses this many gaps. A message that is cut off ends in the last, or it would seem to be for a lane that it passes. */
type LaidEdge = Edge & { readonly gaps?: number }

export interface Route {
  readonly edge: LaidEdge
  readonly owner: string
  readonly points: readonly Point[]
  /** The whole way, if the message has not covered it yet. */
  readonly whole?: readonly Point[]
  /** A second direction of an arrow, whose first direction has the label. */
  readonly isBranch?: boolean
}

/** Every route has this many points, so that one can turn smoothly into another. */
const POINTS = 17
/** The points of its route beside which a label may stand, the best first. */
const LABEL_POINTS = [8, 6, 10, 4, 12, 3, 13, 2, 14]
export const LOOP = 34
/** The shares of their ways that a message in transit and one that is cut off have covered. */
const MOVED = 0.8
const CUT = 0.55
/** A label that is this much nearer to another link, in px, seems to be that link's. */
const LABEL_SLACK = 10
/** A live message grows between these shares. Its label stays where it is at `MOVED`, and the shaft must reach it. */
const [SENT, ARRIVING] = [0.6, 0.95]

const distanceTo = (points: readonly Point[], [x, y]: Point): number =>
  Math.min(...points.map((point) => Math.hypot(point[0] - x, point[1] - y)))

const sampled = (at: (t: number) => Point, from = 0, to = 1): Point[] =>
  Array.from({ length: POINTS }, (_, i) => at(from + ((to - from) * i) / (POINTS - 1)))

export const straight = (from: Point, to: Point): Point[] => sampled((t) => along(from, to, t))

/** Straight lines through the corners. Each is one of the route's points, which descend evenly, as on a straight route. */
export function throughCorners(corners: readonly Point[]): Point[] {
  const ys = corners.map(([, y]) => y)
  const spare = scaleLinear([ys[0] ?? 0, ys.at(-1) ?? 0], [0, Math.max(0, POINTS - ys.length)])
  const indexes = ys.map((y, i) => i + Math.round(spare(y)))
  const scale = scaleLinear<Point>(indexes, corners)
  return Array.from({ length: POINTS }, (_, i): Point => [...scale(i)])
}

function covers({ box, radius }: Placed, [x, y]: Point, margin: number): boolean {
  const dx = Math.max(0, box.x + radius - x, x - (box.x + box.width - radius))
  const dy = Math.max(0, box.y + radius - y, y - (box.y + box.height - radius))
  return Math.hypot(dx, dy) < radius + margin
}

/** The part of a curve from one box's border to the other's. */
function between(a: Placed, b: Placed, at: (t: number) => Point): Point[] {
  const border = (node: Placed, end: number): number => {
    let t = end
    while (t >= 0 && t <= 1 && covers(node, at(t), 3)) t += end ? -0.004 : 0.004
    return t
  }
  return sampled(at, border(a, 0), border(b, 1))
}

/** `bend` and `shift` move the middle and the whole of the curve to the left of its direction. */
function curve(a: Placed, b: Placed, bend: number, shift: number): Point[] {
  const [from, to] = [centreOf(a.box), centreOf(b.box)]
  const length = Math.hypot(to[0] - from[0], to[1] - from[1]) || 1
  return between(a, b, (t) => {
    const [x, y] = along(from, to, t)
    const aside = (shift + 4 * bend * t * (1 - t)) / length
    return [x + aside * (to[1] - from[1]), y - aside * (to[0] - from[0])]
  })
}

const shortened = (points: readonly Point[], share: number): Point[] =>
  sampled(
    (i) => along(points[Math.floor(i)] as Point, points[Math.ceil(i)] as Point, i % 1),
    0,
    share * (POINTS - 1),
  )

/** A message that is cut off never enters the other side's outline. */
function shareBefore(points: readonly Point[], outlines: readonly Box[]): number {
  const inside = points.findIndex((point) =>
    outlines.some((outline) => overlap(outline, boxAround(point, 8, 8))),
  )
  return inside > 1 ? Math.min(CUT, (inside - 1) / (POINTS - 1)) : CUT
}

function loop(node: Placed, side: number): Point[] {
  const [x, y] = centreOf(node.box)
  const reach = (node.box.height / 2 + LOOP - 8) / 2
  return between(node, node, (t) => [
    x - 17 * Math.sin(2 * Math.PI * t),
    y + side * reach * (1 - Math.cos(2 * Math.PI * t)),
  ])
}

/** As much of the way as the edge's message covers. */
export function routeAlong(
  edge: LaidEdge,
  owner: string,
  whole: readonly Point[],
  outlines: readonly Box[] = [],
): Route {
  const { cut, moving, gaps = 1 } = edge
  const share = cut ? (gaps - 1 + shareBefore(whole, outlines)) / gaps : moving ? MOVED : 1
  return { edge, owner, points: shortened(whole, share), ...(edge.moving && { whole }) }
}

export function routesOf(
  { box }: Canvas,
  nodes: ReadonlyMap<string, Placed>,
  edges: readonly LaidEdge[],
  outlines: readonly Box[] = [],
): Route[] {
  const all = [...nodes.values()]
  const frame = { name: '', box, radius: 0 }
  return edges.flatMap((edge, i) => {
    const [a, b] = [nodes.get(edge.from), nodes.get(edge.to)]
    if (!a || !b) return []
    if (a === b) return [{ edge, owner: a.name, points: loop(a, (edge.bend ?? 1) < 0 ? 1 : -1) }]
    const isOpposed = edges.some(({ from, to }) => from === edge.to && to === edge.from)
    const twins = edges.slice(0, i).filter(({ from, to }) => from === edge.from && to === edge.to)
    const first = twins.length * 26 + (isOpposed ? 6 : 0)
    const route = (bend: number): Point[] => curve(a, b, bend, isOpposed ? 8 : 0)
    const isClear = (bend: number): boolean =>
      route(bend).every(
        (point) =>
          covers(frame, point, 6) &&
          all.every((node) => node === a || node === b || !covers(node, point, 7)),
      )
    const detours =
      all.length > 40
        ? []
        : isOpposed
          ? [0, 36, 56, 80, 110]
          : [0, 36, -36, 56, -56, 80, -80, 110, -110]
    // A loss beside another arrow curves to the side on which other links are farthest.
    const sides =
      twins.length > 0 && !isOpposed && (edge.lost || edge.cut) ? [40, -40, 20, -20] : []
    const clearance = (bend: number): number =>
      Math.min(
        ...edges.flatMap(({ from, to }) => {
          const [c, d] = [nodes.get(from), nodes.get(to)]
          if (!c || !d || c === d || [c, d].every((end) => end === a || end === b)) return []
          return distanceTo(curve(c, d, 0, 0), route(bend)[POINTS >> 1] as Point)
        }),
      )
    const bends = [
      ...sides.sort((one, other) => clearance(other) - clearance(one)),
      ...detours.map((each) => first + each),
    ]
    const bend = edge.bend === undefined ? (bends.find(isClear) ?? first) : edge.bend * 40
    const beyond = outlines.filter((outline) => !overlap(outline, a.box))
    return [routeAlong(edge, a.name, route(bend), beyond)]
  })
}

const idOf = ({ edge: { from, to, live }, isBranch }: Route): string =>
  live
    ? `message ${live.item.at} ${live.arrival.at}`
    : `edge ${from} ${to}${isBranch ? ' branch' : ''}`

/** The message reached its receiver, so its sign touches the receiver's edge. */
export const isRefused = ({ live }: Edge): boolean => live?.state === 'refused'

export function drawRoutes({ sketch, highlights, live }: Canvas, routes: readonly Route[]): void {
  for (const route of routes) {
    const { whole, owner } = route
    const progress = live.progress(route.edge)
    const points =
      whole && progress !== undefined
        ? shortened(whole, SENT + (ARRIVING - SENT) * progress)
        : route.points
    live.placeArrow(route.edge, points)
    const { label = '', tone = 'plain', undirected } = route.edge
    const stroke = tone === 'plain' ? 'ink-2' : lineColour(tone)
    const isBold = tone === 'strong' || highlights.of(label, owner).length > 0
    const tip = points.at(-1) as Point
    const far = ([x, y]: Point): number => Math.hypot(tip[0] - x, tip[1] - y)
    const before = points.findLast((point) => far(point) > 11) ?? (points[0] as Point)
    const base = along(tip, before, Math.min(1, 11 / (far(before) || 1)))
    const [dx, dy] = [(tip[1] - base[1]) * 0.42, (base[0] - tip[0]) * 0.42]
    const shaft =
      undirected && !route.edge.cut
        ? points
        : points.map((point) => (far(point) < 11 ? base : point))
    if (route.edge.cut) sketch.signs.push(boxAround(along(base, tip, 0.3), 20, 20))
    else if (!route.edge.lost && !undirected)
      sketch.signs.push(boxAround(along(base, tip, 0.5), 12, 12))
    sketch.keyed(idOf(route), () => {
      sketch.path(pathThrough(...shaft), {
        stroke,
        weight: isBold ? 3 : 2,
        dashed: route.edge.moving || TONES[tone].dashed,
      })
      if (route.edge.cut)
        for (const [x, y] of [base, along(base, tip, 0.55)])
          sketch.line([x + 2 * dx, y + 2 * dy], [x - 2 * dx, y - 2 * dy], {
            stroke: 'loss',
            weight: 3,
          })
      else if (isRefused(route.edge)) drawFailure(sketch, along(base, tip, 0.6), 'refused')
      else if (route.edge.lost) sketch.cross(base)
      else if (!undirected)
        sketch.path(
          `${pathThrough(tip, [base[0] + dx, base[1] + dy], [base[0] - dx, base[1] - dy])}Z`,
          { stroke, fill: tone === 'reply' ? 'surface' : stroke },
        )
    })
  }
}

/** Labels go on or beside their arrows, clear of boxes and text. Returns whether all found a place. */
export function labelRoutes(
  { sketch, highlights, live, grows, scale }: Canvas,
  routes: readonly Route[],
  boxes: readonly Box[],
): boolean {
  const heads = routes.map(({ points }) => boxAround(points.at(-1) as Point, 14, 14))
  // The label of a loss has the first choice.
  const isFailed = ({ edge }: Route): number => Number(!!(edge.lost || edge.cut))
  const placed = routes
    .toSorted((a, b) => isFailed(b) - isFailed(a))
    .map((route) => {
      const { label = '', tone = 'plain' } = route.edge
      if (label === '' || route.isBranch) return true
      const [width, height] = [Math.max(15, captionWidth(label) - 4), NOTE + 5]
      const candidates = LABEL_POINTS.flatMap((i) => {
        const [x, y] = route.points[i] as Point
        const [[x0, y0], [x1, y1]] = [route.points[i - 1] as Point, route.points[i + 1] as Point]
        const length = Math.hypot(x1 - x0, y1 - y0) || 1
        const [nx, ny] = [(y1 - y0) / length, (x0 - x1) / length]
        const away = (Math.abs(nx) * width + Math.abs(ny) * height) / 2 + 3
        const isSlanted = Math.min(Math.abs(nx), Math.abs(ny)) > 0.25
        return (isSlanted ? [0, 1, -1] : [1, -1, 0]).map((side) =>
          boxAround([x + side * away * nx, y + side * away * ny], width, height),
        )
      })
      const free = candidates.filter((box) => !boxes.some((other) => overlap(box, other)))
      const clear = free.filter((box) => !heads.some((head) => overlap(box, head)))
      const others = routes.filter((other) => other !== route)
      const best = clear.filter(
        (box) => !others.some(({ points }) => stretchesIn(points, growBox(box, 3)).length > 0),
      )
      const isOwn = (box: Box, slack = 0): boolean =>
        routes.every(
          ({ edge, points }) =>
            [edge.from, edge.to].every((id) => id === route.edge.from || id === route.edge.to) ||
            distanceTo(points, centreOf(box)) + slack >= distanceTo(route.points, centreOf(box)),
        )
      const own = isFailed(route) || grows ? clear.filter((box) => isOwn(box)) : []
      const first = own.filter((box) => best.includes(box))
      const place = sketch.firstFree([...first, ...own, ...best, ...clear, ...free])
      // The sign of a loss says enough, and its label would mark the wrong link.
      if (place && isFailed(route) && !isOwn(place, LABEL_SLACK)) return true
      if (place) live.placeLabel(route.edge, place)
      if (place)
        sketch.keyed(`${idOf(route)} label`, () =>
          sketch.label(place, label, tone, highlights.of(label, route.owner)),
        )
      // A phone does not magnify a figure so far that a label lies on another arrow.
      return place !== undefined && (!grows || scale <= 1 || best.includes(place))
    })
  return placed.every(Boolean)
}
