/** Spaces events by simulated time. Their places are given, so the labels must find room around them. */

import { scaleLinear } from 'd3-scale'
import { brief } from '../../../../analysis/wording/numbers.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import type { Trace } from '../../../../simulation/trace/trace.ts'
import { type Box, boxAround, centreOf, type Point, type Sketch } from '../sketch.ts'
import { NOTE_TYPE, textWidth } from '../text.ts'
import {
  crosses,
  type Grid,
  isStopped,
  type Line,
  labelSize,
  laneY,
  linesOf,
  pointAt,
  type Slot,
  type Spacing,
} from './grid.ts'
import { entriesOf, type Selection, type Sharing } from './groups.ts'
import { isFree, outerPlaces, TIP, touches } from './labels.ts'
import { departureOf } from './timing.ts'

export interface TimeAxis {
  readonly from: number
  readonly duration: number
}

export const AXIS_HEIGHT = 26
const INSET = 8
const BURST_GAP = 44
/** Half the width of an arrowhead. */
const HEAD = 5
const ATTEMPTS: readonly (readonly [number, Sharing])[] = [
  [15, 'neighbours'],
  [14, 'neighbours'],
  [13, 'neighbours'],
  [15, 'labels'],
  [13, 'labels'],
  [12, 'labels'],
  [15, 'trains'],
  [13, 'trains'],
  [12, 'trains'],
]

export const xAtTime = ({ from, duration }: TimeAxis, grid: Grid, time: number): number =>
  grid.left + INSET + (Math.max(0, time - from) / duration) * (grid.width - 2 * INSET)

/** Whether a label would hide a part of an arrow, if only with a corner. */
function cuts({ x, y, width, height }: Box, line: Line): boolean {
  const xs = [y, y + height]
    .filter((edge) => crosses(line, edge))
    .map((edge) => pointAt(line, edge)[0])
  return Math.max(...xs) > x && Math.min(...xs) < x + width
}

/** A partition's line runs through the middle of the gap, so a message that it stops is named beside its arrow. */
function placesBesideStop([from, to]: Line, gap: number, [width, height]: Point): Box[] {
  const room = Math.abs(gap)
  if (room < height + 2) return []
  // The label hides a part of the line rather than the bar on the sender's lane.
  const y = from[1] + Math.sign(gap) * Math.max(height + 1, room - height / 2 - 2)
  return [-1, 1].map((side) => boxAround([to[0] + (side * (width + TIP)) / 2, y], width, height))
}

function placesOf(slot: Slot, slots: readonly Slot[], grid: Grid, textSize: number): Box[] {
  const size = labelSize(slot, grid, textSize)
  const [width, height] = size
  const right = grid.left + grid.width
  const at = (x: number, y: number): Box =>
    boxAround([clamp(x, grid.left + width / 2, right - width / 2), y], width, height)
  const [line] = linesOf(slot, grid)
  if (line) {
    const [[, from], [, to]] = line
    const gap = grid.y(2 * grid.laneOf(slot.item.node) + Math.sign(to - from)) - from
    const rows = [0, -1, 1]
      .filter((row) => row === 0 || Math.abs(gap) > 1.5 * height + 12)
      .map((row) => at(...pointAt(line, from + gap + row * height * Math.sign(gap))))
    const others = slots.flatMap((other) =>
      other.group === slot.group ? [] : linesOf(other, grid),
    )
    // A label may slide sideways, as long as it still meets its own arrow.
    const slid = [0, 0.4, -0.4].flatMap((part) =>
      rows.map(centreOf).map(([x, y]) => at(x + part * width, y)),
    )
    const atStop = isStopped(slot.item, grid) ? placesBesideStop(line, gap, size) : []
    const onArrow = [
      ...atStop,
      ...slid.filter((box) => !others.some((each) => cuts(box, each))),
      ...rows,
    ]
    const outer = outerPlaces(slot, slots, grid, size)
    return slot.group.type === 'single' && !slot.text
      ? [...onArrow, ...outer]
      : [...outer, ...onArrow]
  }
  const { x, item, endXs } = slot
  const y = laneY(grid, item.node)
  const end = item.type === 'span' ? Math.min(right, endXs[0] ?? right) : x
  // A chip on the lane would hide where later arrows begin and end.
  const inside = at(x + width / 2, y)
  const isCovered = ([atX, atY]: Point): boolean =>
    atY === y && inside.x + 1 < atX && atX < inside.x + width
  const isInside =
    item.type === 'span'
      ? end - x >= width
      : !slots.some((other) => other.x < x + width && linesOf(other, grid).flat().some(isCovered))
  const hidesArrow = (box: Box): boolean =>
    slots.some((other) =>
      linesOf(other, grid).some((each) => crosses(each, centreOf(box)[1]) && touches(box, each)),
    )
  // No arrow passes below the last lane.
  const isLast = grid.laneOf(item.node) === grid.all.length - 1
  const sides = isLast && hidesArrow(at((x + end) / 2, y - height - 2)) ? [1, -1] : [-1, 1]
  const beside = sides.flatMap((side) =>
    [(x + end) / 2, x + width / 2, end - width / 2]
      .map((x) => at(x, y + side * (height + 2)))
      .sort((a, b) => Number(hidesArrow(a)) - Number(hidesArrow(b))),
  )
  // A mark is drawn over the arrows, so it would also hide half of a head at its left edge.
  const reach = item.type === 'mark' ? HEAD : 0
  const hidesHead = slots.some((other) =>
    linesOf(other, grid).some(([, tip]) => isCovered(tip) || isCovered([tip[0] + reach, tip[1]])),
  )
  // A mark's left edge gives its instant, so one that the right margin displaces needs a pointer.
  const isDisplaced = item.type === 'mark' && inside.x < x - 1
  return !isInside ? beside : hidesHead || isDisplaced ? [...beside, inside] : [inside, ...beside]
}

/** Equal arrows that are closer than a label is wide need only one label. */
const continuesBurst = ({ item, x, group }: Slot, other: Slot): boolean =>
  item.type === 'message' &&
  item.label === other.item.label &&
  item.node === other.item.node &&
  item.dashed === other.item.dashed &&
  item.arrivals[0]?.to === other.item.arrivals[0]?.to &&
  group.matches.length === 0 &&
  Math.abs(x - other.x) < BURST_GAP

function attempt(
  trace: Trace,
  selection: Selection,
  grid: Grid,
  axis: TimeAxis,
  [textSize, sharing]: (typeof ATTEMPTS)[number],
): Spacing & { readonly unlabelled: Slot[] } {
  const xOf = (record: number): number => xAtTime(axis, grid, grid.timeOf(record))
  const trains = new Set<string>()
  const slots = entriesOf(selection, sharing, grid).map((entry): Slot => {
    const { type, end, arrivals } = entry.item
    const ends = type === 'span' && end < selection.until ? [end] : arrivals.map(({ at }) => at)
    const takenXs = arrivals.map(({ at, taken = at }) => xOf(taken))
    // After `DATA #1`, the numbers are enough.
    const { train = '', label, value = '' } = entry.item
    const isNumbered = entry.group.type === 'single' && trains.has(train)
    const text =
      isNumbered && label === `${train} ${value}` && /^#?\d+$/.test(value) ? value : undefined
    if (train) trains.add(train)
    const isCarried = type === 'span' && grid.timeOf(entry.item.at) < axis.from
    const x = isCarried ? grid.left : xOf(departureOf(trace, entry.item))
    return { ...entry, text, x, isCarried, endXs: ends.map(xOf), takenXs }
  })
  const rank = ({ item, group }: Slot): number =>
    (group.matches.length > 0 ? 0 : 2) + (item.type === 'message' ? 1 : 0)
  const leads = [...new Map(slots.toReversed().map((slot) => [slot.group, slot])).values()]
  const placed: Slot[] = []
  const unlabelled: Slot[] = []
  const named: Slot[] = []
  for (const slot of leads.reverse().sort((a, b) => rank(a) - rank(b) || a.x - b.x)) {
    if (named.some((other) => continuesBurst(slot, other))) {
      named.push(slot)
      continue
    }
    slot.box = placesOf(slot, slots, grid, textSize).find((box) => isFree(box, slot, placed, grid))
    const isLike = ({ item }: Slot): boolean =>
      sharing !== 'neighbours' &&
      item.label === slot.item.label &&
      (item.type !== 'message' || grid.laneOf(item.node) === grid.laneOf(slot.item.node))
    if (slot.box && slot.group.type === 'single') named.push(slot)
    if (slot.box) placed.push(slot)
    else if (!placed.some(isLike)) unlabelled.push(slot)
  }
  return { slots, unlabelled, textSize, ticks: [], brackets: [], width: grid.width }
}

export function spaceByTime(
  trace: Trace,
  selection: Selection,
  grid: Grid,
  axis: TimeAxis,
): ReturnType<typeof attempt> {
  let best = attempt(trace, selection, grid, axis, ATTEMPTS[0] as (typeof ATTEMPTS)[number])
  for (const each of ATTEMPTS.slice(1)) {
    if (best.unlabelled.length === 0) break
    const next = attempt(trace, selection, grid, axis, each)
    if (next.unlabelled.length < best.unlabelled.length) best = next
  }
  return best
}

/** All times of one axis have the same unit. The plus sign tells them from the run's clock. */
export function timeText({ from, duration }: TimeAxis, ns: number): string {
  const [size, unit] = duration >= 2e9 ? [1e9, 's'] : duration >= 1e6 ? [1e6, 'ms'] : [1e3, 'µs']
  return `${from > 0 ? '+' : ''}${brief(ns / size)} ${unit}`
}

export function drawTimeAxis(sketch: Sketch, axis: TimeAxis, grid: Grid): void {
  const y = grid.bottom + 3
  sketch.line([grid.left, y], [grid.left + grid.width, y], { stroke: 'edge' })
  for (const time of scaleLinear([0, axis.duration], [0, 1]).ticks(grid.width / 120)) {
    const x = xAtTime(axis, grid, axis.from + time)
    const text = timeText(axis, time)
    sketch.line([x, y], [x, y + 5], { stroke: 'edge' })
    const middle = Math.min(x, sketch.width - textWidth(text, NOTE_TYPE) / 2 - 2)
    sketch.text([middle, y + 13], text, { size: NOTE_TYPE, ink: 'ink-2', anchor: 'middle' })
  }
}
