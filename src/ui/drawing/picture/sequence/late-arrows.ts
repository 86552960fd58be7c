/** A late arrow lies nearly flat. It needs room to pass its receiver's marks, and a label if it has left its multicast behind. */
import { along, type Box, boxAround, centreOf, growBox, type Sketch } from '../sketch.ts'
import { textWidth } from '../text.ts'
import { HEAD } from './band-sizes.ts'
import { afterSigns } from './clearance.ts'
import { crosses, type Grid, type Line, laneY, linesOf, type Slot, type Style } from './grid.ts'
import type { Entry } from './groups.ts'
import { isFree, touches } from './labels.ts'
import type { Layout } from './layout.ts'

/** Between close lanes, a mark reaches so far into the gap that an arrow would never pass it. */
const MOST_OF_GAP = 0.3
/** In px. A label that touched a mark would seem to belong to it. */
const FROM_MARKS = 10
/** The places for a label, as parts of the arrow's length. Near the receiver, it cannot be taken for the multicast's own. */
const PARTS = Array.from({ length: 30 }, (_, i) => 0.9 - 0.025 * i)

export const placesAlong = ([from, to]: Line, label: string, size: number): Box[] =>
  PARTS.map((part) => boxAround(along(from, to, part), labelWidth(label, size), size + 5))

interface Room {
  readonly slots: ReadonlyMap<Entry, Slot>
  readonly grid: Grid
  readonly style: Style
  free(band: number): number
}

const labelWidth = (label: string, size: number): number => textWidth(label, size) + 8

/** The first x at which an arrival's arrow passes the last mark of its receiver. Under the mark, it would seem to be its cause. */
function afterLastMark(slots: Iterable<Slot>, slot: Slot, index: number, grid: Grid): number {
  const arrival = slot.item.arrivals[index]
  if (!grid.clearsMarks || !arrival || arrival.lost) return 0
  const y = laneY(grid, arrival.to)
  const height = Math.abs(y - laneY(grid, slot.item.node))
  const box = [...slots].findLast(
    ({ item, box }) => item.type === 'mark' && box && laneY(grid, item.node) === y,
  )?.box
  if (!box || height === 0) return 0
  const share = Math.min(MOST_OF_GAP, (box.height / 2 + HEAD) / height)
  return slot.x + (box.x + box.width - slot.x) / (1 - share)
}

/** The first x at which an arrow may end, clear of signs and marks, and with room for its own label. */
export function clearEnd(bands: Room, entry: Entry, index: number): number {
  const { slots, grid, style } = bands
  const slot = slots.get(entry) as Slot
  const { label, to = slot.item.node } = slot.item.arrivals[index] ?? {}
  const band = 2 * grid.laneOf(to)
  const gap = band + Math.sign(2 * grid.laneOf(slot.item.node) - band)
  return Math.max(
    style.keepsClear ? afterSigns(slots.values(), slot.item, index, grid) : 0,
    afterLastMark(slots.values(), slot, index, grid),
    label ? bands.free(gap) + labelWidth(label, style.size) : 0,
  )
}

/** On the arrow where nothing else is, or else in the room that is kept before its end. */
function placeOf(
  slot: Slot,
  line: Line,
  { to: receiver, label = '' }: Slot['item']['arrivals'][number],
  layout: Layout,
  taken: Box[],
): Box {
  const { slots, grid, textSize } = layout
  const [[from, to], width, height] = [line, labelWidth(label, textSize), textSize + 5]
  const others = slots
    .flatMap((each) => linesOf(each, grid))
    .filter(([, end]) => end[0] !== to[0] || end[1] !== to[1])
  const near = slots.flatMap((each) =>
    each.box && (each === slot || each.item.type === 'mark') ? growBox(each.box, FROM_MARKS) : [],
  )
  const isClear = (box: Box, y = centreOf(box)[1]): boolean =>
    isFree(box, slot, slots, { ...grid, reserved: [...taken, ...near] }) &&
    grid.all.every((_, lane) => Math.abs(grid.y(2 * lane) - y) > height + 2) &&
    !others.some((each) => crosses(each, y) && touches(box, each))
  const y = laneY(grid, receiver) + (Math.sign(from[1] - to[1]) * grid.pitch) / 2
  const kept = boxAround([to[0] - width / 2, y], width, height)
  return placesAlong(line, label, textSize).find((box) => isClear(box)) ?? kept
}

/** A label appears once its arrow has come that far. */
export function drawLateLabels(sketch: Sketch, layout: Layout, prefix: number, x: number): void {
  const { slots, grid, waits = [] } = layout
  const taken: Box[] = waits.map((wait) => ({ ...wait, y: 0, height: sketch.height }))
  for (const slot of slots.filter(({ item }) => item.at < prefix))
    for (const [i, arrival] of slot.item.arrivals.entries()) {
      if (!arrival.label) continue
      const line: Line = [
        [slot.x, laneY(grid, slot.item.node)],
        [slot.endXs[i] ?? slot.x, grid.endOf(slot.item, arrival)],
      ]
      const box = placeOf(slot, line, arrival, layout, taken)
      taken.push(box)
      if (arrival.at < prefix || centreOf(box)[0] <= x)
        sketch.label(box, arrival.label, slot.item.tone)
    }
}
