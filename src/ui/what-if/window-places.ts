/** Where the windows lie on the map's Diagram: a band under a lane, or a number on a message's arrow. */

import { groupBy } from '../../trace/group-by.ts'
import type { MapLine } from '../../what-if/results/window-list.ts'
import type { MapWindow } from '../../what-if/results/windows.ts'
import { crosses, type Line, laneY, linesOf } from '../picture/sequence/grid.ts'
import { touches } from '../picture/sequence/labels.ts'
import { along, type Box, boxAround, centreOf, overlap, type Point } from '../picture/sketch.ts'
import { BAND_HEIGHT, NARROWEST } from './banded-grid.ts'
import type { MapDiagram } from './map-diagram.ts'

export interface PlacedWindow {
  readonly line: MapLine
  readonly window: MapWindow
  readonly box: Box
}

type Listed = Omit<PlacedWindow, 'box'>

/** Moves the edges apart until every band has the least width. Bands that touch keep touching. */
export function widened(
  bands: readonly (readonly [from: number, to: number])[],
  [left, right]: readonly [number, number],
  least: number,
): [number, number][] {
  const edges = bands.flat()
  const gapAfter = (i: number): number => (i % 2 === 0 ? least : 0)
  const forward = [...edges]
  const backward = [...edges]
  const pushRight = (xs: number[]): void => {
    for (const [i, x] of xs.entries())
      xs[i] = Math.max(x, i === 0 ? left : (xs[i - 1] as number) + gapAfter(i - 1))
  }
  const pushLeft = (xs: number[]): void => {
    for (let i = xs.length - 1; i >= 0; i--)
      xs[i] = Math.min(xs[i] as number, (xs[i + 1] ?? right) - gapAfter(i))
  }
  pushRight(forward)
  pushLeft(forward)
  pushLeft(backward)
  pushRight(backward)
  // The mean of both directions lets a narrow band grow to both sides.
  const at = (i: number): number => ((forward[i] as number) + (backward[i] as number)) / 2
  return bands.map((_, i) => [at(2 * i), at(2 * i + 1)])
}

function bandsOf(
  diagram: MapDiagram,
  place: Box,
  own: readonly Listed[],
  endNs: number,
): PlacedWindow[] {
  const { edgeOf, fromNs, toNs } = diagram
  const limits = [place.x, place.x + place.width] as const
  const inOrder = own.toSorted((a, b) => a.window.fromNs - b.window.fromNs)
  const edges = inOrder.map(({ window }, i): [number, number] => {
    const { host } = window.point
    const next = inOrder[i + 1]?.window
    // Several events may share the instant at which two windows meet.
    const closing = next?.fromNs === window.toNs ? next.from : window.to
    return [
      window.fromNs <= fromNs && i === 0 ? limits[0] : edgeOf(host, window.from, window.fromNs),
      window.toNs >= Math.min(toNs, endNs) ? limits[1] : edgeOf(host, closing, window.toNs),
    ]
  })
  const least = Math.min(NARROWEST, place.width / own.length)
  return widened(edges, limits, least).map(([x, right], i) => ({
    ...(inOrder[i] as Listed),
    box: { ...place, x, width: right - x },
  }))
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
    marks.push({ ...each, box: sketch.firstFree(free) ?? free[0] ?? (places[0] as Box) })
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
    ({ window }) => window.toNs > diagram.fromNs && window.fromNs < diagram.toNs,
  )
  return [...groupBy(inView, ({ window }) => window.point.host)].flatMap(([host, own]) => {
    const place = diagram.grid.bands.get(host)
    return place ? bandsOf(diagram, place, own, endNs) : []
  })
}
