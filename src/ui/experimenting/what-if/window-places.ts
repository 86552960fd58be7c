/** Where the windows lie on the map's Diagram: a band under a lane, or a number on a message's arrow. */

import { clamp } from '../../../base/arithmetic.ts'
import { groupBy } from '../../../base/group-by.ts'
import type { FaultPoint } from '../../../explanation/fault-points.ts'
import { hasMarkedInstants, type MapLine } from '../../../many-runs/what-if/results/window-list.ts'
import type { MapWindow } from '../../../many-runs/what-if/results/windows.ts'
import { NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import { crosses, type Line, laneY, linesOf } from '../../drawing/picture/sequence/grid.ts'
import { touches } from '../../drawing/picture/sequence/labels.ts'
import {
  along,
  type Box,
  boxAround,
  centreOf,
  overlap,
  type Point,
  type Sketch,
} from '../../drawing/picture/sketch.ts'
import { BAND_HEIGHT, NUMBER_OFFSETS, NUMBER_ROOM, NUMBER_WIDTH } from './banded-grid.ts'
import type { MapDiagram } from './map-diagram.ts'

/** The end of the last stretch in which a fault is tried. */
export const endOfPoints = (points: readonly FaultPoint[]): number =>
  points.reduce((end, { toNs }) => Math.max(end, toNs), 0)

export interface PlacedWindow {
  readonly line: MapLine
  readonly window: MapWindow
  /** A band reaches exactly from one event to another, and so may have no width. */
  readonly box: Box
  /** The place of its number, which lies outside a band that is too narrow for it. */
  readonly number: Box
  /** Where a band marks the instants that were tried. */
  readonly triedXs: readonly number[]
}

type Listed = Pick<PlacedWindow, 'line' | 'window'>
type Band = Omit<PlacedWindow, 'number'>

/** A mark keeps this far from the events on both sides, or it would seem to belong to one of them. */
const CLEARANCE = 6

function triedXsOf({ edgeOf, fromNs, toNs }: MapDiagram, window: MapWindow, box: Box): number[] {
  const inView = window.points.filter(({ fault }) => fromNs <= fault.time && fault.time < toNs)
  return (hasMarkedInstants(window) ? inView : []).map((point) => {
    const xOf = (record: RecordIndex, ns: number): number =>
      clamp(edgeOf(point.host, record, ns), box.x, box.x + box.width)
    const left = point === window.points[0] ? box.x : xOf(point.from, point.fromNs)
    const right = point === window.points.at(-1) ? box.x + box.width : xOf(point.to, point.toNs)
    const margin = Math.min(CLEARANCE, (right - left) / 2)
    return clamp(xOf(NONE, point.fault.time), left + margin, right - margin)
  })
}

function bandsOf(diagram: MapDiagram, place: Box, own: readonly Listed[], endNs: number): Band[] {
  const { edgeOf, fromNs, toNs, toX } = diagram
  const left = place.x
  // The box of a forced write may reach further than the events of the other lanes.
  const ownEnd = edgeOf(own[0]?.window.point.host ?? NONE, NONE, toNs)
  const right = Math.min(left + place.width, Math.max(toX, ownEnd))
  const inOrder = own.toSorted(
    ({ window: a }, { window: b }) => a.fromNs - b.fromNs || a.toNs - b.toNs,
  )
  let reached = left
  return inOrder.map(({ line, window }, i) => {
    const edge = (record: RecordIndex, ns: number): number =>
      clamp(edgeOf(window.point.host, record, ns), reached, right)
    const next = inOrder[i + 1]?.window
    // Several events may share the instant at which two windows meet.
    const closing = next?.fromNs === window.toNs ? next.from : window.to
    const x = window.fromNs <= fromNs && i === 0 ? left : edge(window.from, window.fromNs)
    // The last band of a lane stops at the run's last event if that is the lane's own.
    const isOpen = window.toNs >= toNs || (window.toNs >= endNs && closing === NONE)
    const end = isOpen ? right : edge(closing, window.toNs)
    reached = Math.max(x, end)
    const box = { ...place, x, width: reached - x }
    return { line, window, box, triedXs: triedXsOf(diagram, window, box) }
  })
}

/** A number moves at most this far to keep clear of the Diagram's labels. */
const FARTHEST_SHIFT = 60
const SHIFT = 3

/** The nearest place that no other number has, and if possible no label. It is under the band, unless the picture ends there. */
function placeOutside(sketch: Sketch, band: Box, drop: number, taken: readonly Box[]): Box {
  const { under, above } = NUMBER_OFFSETS
  const [middle] = centreOf(band)
  const y = band.y + (band.y + under + BAND_HEIGHT <= sketch.height ? under : above - drop)
  const placeAt = (shift: number): Box => ({
    ...{ x: middle + shift - NUMBER_WIDTH / 2, y },
    ...{ width: NUMBER_WIDTH, height: BAND_HEIGHT },
  })
  const within = (distance: number): Box[] =>
    Array.from({ length: distance / SHIFT }, (_, i) => [-i * SHIFT, i * SHIFT].map(placeAt))
      .flat()
      .filter(({ x, width }) => x >= 0 && x + width <= sketch.width)
      .filter((place) => !taken.some((other) => overlap(other, place)))
  return sketch.firstFree(within(FARTHEST_SHIFT)) ?? within(sketch.width)[0] ?? placeAt(0)
}

function numbered({ sketch, grid }: MapDiagram, bands: readonly Band[]): PlacedWindow[] {
  const taken: Box[] = []
  return bands.map((band) => {
    const { box, window } = band
    if (box.width >= NUMBER_WIDTH)
      return { ...band, number: { ...box, width: Math.min(box.width, NUMBER_ROOM) } }
    const number = placeOutside(sketch, box, grid.dropOf(window.point.host), taken)
    taken.push(number)
    return { ...band, number }
  })
}

/** The distances of a number from an end of its arrow, which leave the lane's own marks clear. */
const DISTANCES = [36, 60, 84, 108, 132]

/** Places on an arrow. Those that no other arrow passes come first, so that the number belongs to one arrow. */
function placesOn(arrow: Line, others: readonly Line[]): Box[] {
  const [start, tip] = arrow
  const length = Math.hypot(tip[0] - start[0], tip[1] - start[1])
  const parts = DISTANCES.filter((each) => 2 * each < length).flatMap((each) => [
    1 - each / length,
    each / length,
  ])
  const places = [...parts, 0.5].map((part) =>
    boxAround(along(start, tip, part), BAND_HEIGHT, BAND_HEIGHT),
  )
  const passing = (place: Box): number =>
    others.filter((line) => crosses(line, centreOf(place)[1]) && touches(place, line)).length
  return places.sort((a, b) => passing(a) - passing(b))
}

function arrowMarks(
  { sketch, layout, grid }: MapDiagram,
  losses: readonly Listed[],
): PlacedWindow[] {
  const arrows = losses.flatMap((each) => {
    const { from, to } = each.window
    const slot = layout.slots.find(({ item }) => item.at === from && item.type === 'message')
    const tip = sketch.tips.get(to)
    const start: Point | undefined = slot && [slot.x, laneY(grid, slot.item.node)]
    return start && tip ? { ...each, start, tip } : []
  })
  const length = ({ start, tip }: (typeof arrows)[number]): number => Math.abs(tip[1] - start[1])
  const lines = layout.slots.flatMap((slot) => linesOf(slot, grid))
  const marks: PlacedWindow[] = []
  // A short arrow has the fewest places, so it chooses first.
  for (const { start, tip, ...each } of arrows.sort((a, b) => length(a) - length(b))) {
    const places = placesOn([start, tip], lines)
    const free = places.filter((place) => !marks.some(({ box }) => overlap(box, place)))
    const box = sketch.firstFree(free) ?? free[0] ?? (places[0] as Box)
    marks.push({ ...each, box, number: box, triedXs: [] })
  }
  return marks
}

/** `endNs` is the end of the last point, beyond which a fault has nothing to strike. */
export function placeWindows(
  diagram: MapDiagram,
  lines: readonly MapLine[],
  endNs: number,
): PlacedWindow[] {
  const all = lines.flatMap((line) => line.windows.map((window) => ({ line, window })))
  if (all[0]?.window.point.message) return arrowMarks(diagram, all)
  const inView = all.filter(
    ({ window: { fromNs, toNs } }) =>
      (toNs > diagram.fromNs || fromNs === diagram.fromNs) && fromNs < diagram.toNs,
  )
  const bands = [...groupBy(inView, ({ window }) => window.point.host)].flatMap(([host, own]) => {
    const place = diagram.grid.bands.get(host)
    return place ? bandsOf(diagram, place, own, endNs) : []
  })
  return numbered(diagram, bands)
}
