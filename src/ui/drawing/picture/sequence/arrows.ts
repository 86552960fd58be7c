/** Draws the arrows of one message: in flight, waiting, delivered, lost, refused or cut off. */
import {
  type Fate,
  fateOf,
  isCutShort,
  partitionsAt,
  sideOf,
} from '../../../../analysis/lesson/cable.ts'
import type { Item, LessonModel, LessonNode } from '../../../../analysis/lesson/model.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { drawFailure } from '../failures.ts'
import type { Moment } from '../moment.ts'
import {
  along,
  type Box,
  boxAround,
  centreOf,
  growBox,
  overlap,
  type Point,
  pathThrough,
  type Sketch,
} from '../sketch.ts'
import { stretchesIn } from '../stage/routes.ts'
import { NOTE_TYPE, textWidth } from '../text.ts'
import { TONES } from '../tones.ts'
import { crosses, type Grid, type Line, laneY, pointAt, type Slot } from './grid.ts'
import { touches } from './labels.ts'
import type { LanePlaces } from './lanes.ts'
import type { Layout } from './layout.ts'

export interface Ray {
  readonly line: Line
  readonly tip: Point
  /** The record of its arrival or loss. */
  readonly at: number
  /** Those of the other copies that end at the same place. */
  readonly twins?: readonly number[]
  readonly isInFlight?: boolean
  readonly fate: Fate | undefined
  /** The word beside the sign of its fate. */
  readonly lost: string | undefined
  /** From the tip, beside the receiver's lane, and onto it once the message is taken. */
  readonly wait: readonly Point[]
}

/** A message that has only just been sent is already visible. */
export const SHORTEST_ARROW = 12
const CUT_SHORT = 'cut short'
const SIGN_WIDTH = 18
/** Thin enough for the words over it to be read. */
const PASSING_WEIGHT = 1.5
const WAIT_OFFSET = 19
/** It keeps the dot at an arrow's tip clear of the marks on its receiver's lane. */
const UNDER_WAY_OFFSET = 26
/** Steeper than any arrow that arrives, so that it stays clear of its fan. */
const UNDER_WAY_SLANT = 4

/** The lane just beyond a partition that stops a message on its way to `to`. */
function laneBeyondPartition(
  { model }: Moment,
  grid: LanePlaces,
  { node }: Item,
  to: LessonNode,
  arrives: number,
): number | undefined {
  if (model.setup.networks) return undefined
  const partitions = partitionsAt(model, arrives)
  const isBeyond = (other: LessonNode): boolean =>
    sideOf(partitions, node) !== sideOf(partitions, other)
  if (!isBeyond(to)) return undefined
  const own = grid.laneOf(node)
  const direction = Math.sign(grid.laneOf(to) - own)
  const distances = grid.all
    .flat()
    .filter(isBeyond)
    .map((other) => (grid.laneOf(other) - own) * direction)
  // The arrow passes isolated machines on its way, and stops at the last boundary.
  let distance = Math.abs(grid.laneOf(to) - own)
  while (distance > 1 && distances.includes(distance - 1)) distance--
  return own + direction * distance
}

/** Where across the lanes an arrow ends: on its receiver's lane, just short of it, before a partition's line, or beside a sender that crashed. */
export function endOf(
  moment: Moment,
  grid: LanePlaces,
  item: Item,
  arrival: Item['arrivals'][number],
): number {
  const fate = fateOf(moment.model, item, arrival)
  const own = grid.laneOf(item.node)
  // A scenario's figure ends at its last event. A message that reached the lane there would look delivered.
  const staysUnderWay = moment.show.plan && arrival.at === NONE
  const beyond =
    fate === 'cut off' || staysUnderWay
      ? laneBeyondPartition(moment, grid, item, arrival.to, staysUnderWay ? item.at : arrival.at)
      : fate === 'lost' && (arrival.isLostAtSender || isCutShort(moment.model.trace, item))
        ? own + Math.sign(grid.laneOf(arrival.to) - own)
        : undefined
  const lane = beyond ?? grid.laneOf(arrival.to)
  const [y, side] = [grid.y(2 * lane), Math.sign(own - lane)]
  const half = Math.abs(y - grid.y(2 * lane + side))
  if (!fate && beyond === undefined)
    return staysUnderWay ? y + side * Math.min(UNDER_WAY_OFFSET, half) : y
  const short =
    beyond !== undefined ? half + Math.min(11, half / 4) : fate === 'refused' ? 8 : 0.4 * half
  return y + side * short
}

export function failureWord(
  { outages, trace }: LessonModel,
  item: Item,
  { to, at, lost }: Item['arrivals'][number],
  fate: Fate,
): string | undefined {
  if (fate === 'lost' && isCutShort(trace, item)) return CUT_SHORT
  // A machine that is back still misses a frame whose beginning it has not heard.
  const isBack = outages.every(({ host, end }) => host !== to.host || end < at)
  return fate === 'cut off' || (lost === 'host down' && isBack) ? fate : lost
}

/** The part of an arrow to the right of an edge, if that has room for a head. */
function clipped(ray: Ray, left: number): Ray[] {
  const [from, to] = ray.line
  if (ray.tip[0] < left + (ray.isInFlight ? 0 : SHORTEST_ARROW)) return []
  return [{ ...ray, line: [along(from, to, (left - from[0]) / (to[0] - from[0])), to] }]
}

export function raysOf(moment: Moment, layout: Layout, slot: Slot, playhead: number): Ray[] {
  const { grid } = layout
  const { item, x, endXs, takenXs } = slot
  const { prefix } = moment
  const own = grid.laneOf(item.node)
  const from: Point = [x, laneY(grid, item.node)]
  const rays = new Map<string, Ray>()
  item.arrivals.forEach((arrival, i) => {
    const { to: node, at, taken, staysOffLane } = arrival
    if (grid.laneOf(node) === own) return
    const fate = at < prefix ? fateOf(moment.model, item, arrival) : undefined
    const to: Point = [endXs[i] ?? x, grid.endOf(item, arrival)]
    const side = Math.sign(own - grid.laneOf(node))
    const lost = fate && failureWord(moment.model, item, arrival, fate)
    const lastGap = Math.abs(to[1] - grid.y(2 * grid.laneOf(node) + side))
    const least = SHORTEST_ARROW / Math.hypot(to[0] - x, to[1] - from[1])
    const flown = at < prefix ? 1 : Math.max(least, (playhead - x) / Math.max(1, to[0] - x))
    const isBeside = taken || staysOffLane
    const end: Point = isBeside ? [to[0], to[1] + side * Math.min(WAIT_OFFSET, lastGap)] : to
    const tip = lost ? to : along(from, end, Math.min(flown, 1))
    const takenX = taken && taken < prefix ? takenXs[i] : undefined
    const wait: Point[] =
      takenX === undefined
        ? [[staysOffLane ? end[0] : Math.max(playhead, end[0]), end[1]]]
        : [
            [takenX, end[1]],
            [takenX, to[1]],
          ]
    const copy = item.arrivals.slice(0, i).filter((other) => other.to === node).length
    const shared = `${to[1]} ${lost} ${copy}`
    // A protocol's copies travel separately, so each that is stopped has its own sign if there is room.
    const gap = Math.abs((rays.get(shared)?.tip[0] ?? to[0]) - to[0])
    const key = lost && moment.model.setup.protocol && gap >= SIGN_WIDTH ? `${shared} ${i}` : shared
    const twin = rays.get(key)
    const ray = {
      line: [from, end] as const,
      tip,
      at,
      twins: twin ? [...(twin.twins ?? []), twin.at] : [],
      isInFlight: at >= prefix,
      fate,
      lost,
      wait: isBeside && at < prefix ? wait : [],
    }
    rays.set(key, ray)
  })
  const all = [...rays.values()]
  return moment.show.mode === 'sandbox' && x < grid.left
    ? all.flatMap((ray) => clipped(ray, grid.left))
    : all
}

export const pathOf = ({ line, tip, wait }: Ray): string => pathThrough(line[0], tip, ...wait)

export const strokeOf = ({ tone }: Pick<Item, 'tone'>): string =>
  tone === 'muted' ? 'edge' : TONES[tone].stroke

export function drawRay(
  sketch: Sketch,
  item: Item,
  ray: Ray,
  weight: number,
  headLength?: number,
): void {
  const { line, tip, lost, wait } = ray
  const [{ tone, dashed }, stroke] = [item, strokeOf(item)]
  const [corner, end] = wait
  for (const at of [ray.at, ...(ray.twins ?? [])]) sketch.tips.set(at, tip)
  if (!lost && !corner && !ray.isInFlight)
    sketch.arrow(line[0], tip, tone, { weight, dashed }, headLength)
  else sketch.line(line[0], tip, { stroke, weight, dashed })
  // An arrowhead would seem to point at whichever lane the message is passing.
  if (ray.isInFlight) sketch.rect(boxAround(tip, 8, 8), { fill: stroke }, 4)
  if (!corner) return
  sketch.line(tip, corner, { stroke, weight: 1.5, dashed: true })
  sketch.rect(boxAround(tip, 7, 7), { stroke, fill: 'surface' }, 4)
  if (end) sketch.arrow(corner, end, tone, { weight })
}

/** Draws the arrows that pass a lane again, over a box on it. Behind it, one arrow would look like two that meet there. */
export function drawPassing(sketch: Sketch, item: Item, rays: readonly Ray[], box: Box): void {
  for (const { line, tip } of rays) {
    if (!crosses([line[0], tip], centreOf(box)[1])) continue
    const paint = { stroke: strokeOf(item), weight: PASSING_WEIGHT, dashed: item.dashed }
    for (const stretch of stretchesIn([line[0], tip], growBox(box, 1)))
      sketch.path(pathThrough(...stretch), paint)
  }
}

/** A dashed arrow that stops short of each receiver that the message does not reach before the run ends. */
export function drawUnderWay(sketch: Sketch, grid: Grid, { item, x }: Slot): void {
  const from: Point = [x, laneY(grid, item.node)]
  for (const node of item.underWayTo ?? []) {
    const y = laneY(grid, node)
    if (y === from[1] || !grid.all.flat().includes(node)) continue
    const tip: Point = [x + UNDER_WAY_SLANT, y + Math.sign(from[1] - y) * WAIT_OFFSET]
    sketch.arrow(from, tip, item.tone, { dashed: true })
  }
}

/** A dot on each other lane that the one arrow of a summary reaches. */
export function drawStops(sketch: Sketch, grid: Grid, item: Item, ray: Ray | undefined): void {
  for (const y of item.via?.map((node) => laneY(grid, node)) ?? [])
    if (ray && crosses([ray.line[0], ray.tip], y))
      sketch.rect(boxAround(pointAt(ray.line, y), 10, 10), { fill: TONES[item.tone].stroke }, 5)
}

export function drawFailures(
  sketch: Sketch,
  { highlights, show }: Moment,
  rays: readonly Ray[],
  covered: readonly Box[] = [],
  wordsOnLanes: readonly string[] = [],
): void {
  const signs = [
    ...covered,
    ...rays.filter(({ lost }) => lost).map(({ tip }) => boxAround(tip, 18, 14)),
    ...sketch.signs,
  ]
  // An explanation names each kind of failure once, and the mark of a partition does so too.
  const namesOnce = show.rounds ?? show.history
  const named = new Set(namesOnce ? sketch.targets.map(({ label }) => label) : [])
  // A word that describes one lane would, beside a sign, seem to describe the next lane too.
  for (const word of wordsOnLanes) named.add(word)
  for (const { tip, fate, lost } of rays) {
    if (!fate || !lost) continue
    const [x, y] = tip
    const places = [NOTE_TYPE, NOTE_TYPE - 1].flatMap((size) => {
      const width = textWidth(lost, size) + 6
      return [1, -1].map((side) => boxAround([x + side * (width / 2 + 11), y], width, size + 5))
    })
    // On a delivered message's arrow, the label would seem to be about that message.
    const clear = places.filter(
      (place) =>
        !signs.some((sign) => overlap(sign, place)) &&
        !rays.some((ray) => !ray.lost && crosses(ray.line, y) && touches(place, ray.line)),
    )
    const box = named.has(lost) ? undefined : sketch.firstFree(clear)
    if (box && namesOnce) named.add(lost)
    const lit = highlights.ofLoss(lost === CUT_SHORT ? fate : lost)
    if (box) sketch.label(box, lost, fate === 'refused' ? 'timer' : 'loss', lit)
    else sketch.highlight(boxAround(tip, 18, 18), lit)
    drawFailure(sketch, tip, fate)
  }
}
