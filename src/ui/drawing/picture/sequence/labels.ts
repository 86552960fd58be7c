/** Finds places for the labels of arrows. */
import { clamp } from '../../../../base/arithmetic.ts'
import {
  along,
  type Box,
  boxAround,
  centreOf,
  growBox,
  overlap,
  type Point,
  RING,
} from '../sketch.ts'
import { crosses, type Grid, isStopped, type Line, linesOf, pointAt, type Slot } from './grid.ts'

/** From a lane to a label beyond it. The first distance also clears a highlighted mark. */
const OUTSIDE = [18, 14]
/** The size of an arrowhead or of the sign of a failure. */
export const TIP = 20

export const touches = (box: Box, line: Line): boolean =>
  Math.abs(pointAt(line, centreOf(box)[1])[0] - centreOf(box)[0]) <= box.width / 2

export function isFree(box: Box, slot: Slot, slots: readonly Slot[], grid: Grid): boolean {
  return (
    box.x >= grid.left - 2 &&
    box.x + box.width <= grid.left + grid.width + 10 &&
    box.y >= grid.top &&
    box.y + box.height <= grid.bottom &&
    !grid.reserved?.some((each) => overlap(each, box)) &&
    !slots.some((other) => other !== slot && other.box && overlap(other.box, box))
  )
}

/** Whether a label's ring would touch another label, or the label another ring. */
function touchesRing(box: Box, slot: Slot, slots: readonly Slot[]): boolean {
  // The ring of a message's label begins 2 px inside its box.
  const reachOf = ({ group, item }: Slot): number =>
    group.matches.length === 0 ? 0 : item.type === 'message' ? RING - 2 : RING
  return slots.some(
    (other) =>
      other !== slot &&
      other.box &&
      overlap(growBox(other.box, reachOf(other) + reachOf(slot)), box),
  )
}

/** Beyond the first or last lane, where the group's arrows meet it. There a label hides no arrow. */
export function outerPlaces(slot: Slot, slots: readonly Slot[], grid: Grid, size: Point): Box[] {
  const lines = slots
    .filter(({ group }) => group === slot.group)
    .flatMap((each) => linesOf(each, grid))
  const [width, height] = size
  return [0, 1].flatMap((end) =>
    [-1, 1].flatMap((side) => {
      const y = grid.y(side < 0 ? 0 : 2 * grid.all.length - 2)
      const points = lines.map((line) => line[end] as Point)
      if (points.length === 0 || points.some((point) => point[1] !== y)) return []
      const middle = ((points[0]?.[0] ?? 0) + (points.at(-1)?.[0] ?? 0)) / 2
      const x = clamp(middle, grid.left + width / 2, grid.left + grid.width - width / 2)
      return OUTSIDE.map((gap) => boxAround([x, y + side * (gap + height / 2)], width, height))
    }),
  )
}

/** Places on the arrow: mid-gap, then nearer the sender. */
function placesOn(line: Line, box: Box): Box[] {
  const y = centreOf(box)[1]
  const toSender = line[0][1] - y
  const shifts = Math.max(0, Math.abs(toSender) - box.height - 4) / 4
  return Array.from({ length: Math.floor(shifts) + 1 }, (_, i) =>
    boxAround(pointAt(line, y + Math.sign(toSender) * 4 * i), box.width, box.height),
  )
}

/** A partition's line runs through the middle of the gap. The label goes on the arrow if that is long, and else clear of the line. */
function placesBeforeCut([from, to]: Line, box: Box): Box[] {
  const { width, height } = box
  const [x, y] = centreOf(box)
  const room = Math.abs(from[1] - y)
  if (room > 2 * height + 16) return [boxAround(along(from, to, 0.5), width, height)]
  const shift = Math.sign(from[1] - y) * (height / 2 + 2)
  return room > height + 4 ? [boxAround([x, y + shift], width, height)] : []
}

/** To the left and right of an arrow, from its start on. */
const placesBeside = ([from, to]: Line, { width, height }: Box): Box[] =>
  [0.25, 0.5, 0.75].flatMap((part) => {
    const [x, y] = along(from, to, part)
    return [-1, 1].map((side) => boxAround([x + (side * (width + 4)) / 2, y], width, height))
  })

/** Small steps away from the reserved place and from the middle of each arrow, the nearest first. */
const placesNear = (box: Box, lines: readonly Line[]): Box[] =>
  [0, 0.15, -0.15, 0.3, -0.3, 0.45, -0.45].flatMap((part) =>
    [centreOf(box), ...lines.map(([from, to]) => along(from, to, 0.5))].flatMap(([x, y]) =>
      [0, 4, -4, 8, -8].map((dy) =>
        boxAround([x + part * box.width, y + dy], box.width, box.height),
      ),
    ),
  )

/** Moves labels from their reserved places to better ones that are free, and if possible hide no other arrow and no tip. */
export function settleLabels(slots: readonly Slot[], grid: Grid): void {
  const arrows = slots.flatMap((slot) => linesOf(slot, grid).map((line) => ({ slot, line })))
  // Labels move to the right, so the later ones must make room first.
  for (const slot of slots.toReversed()) {
    const { box, group, source, item } = slot
    const lines = linesOf(slot, grid)
    if (!box || !lines[0]) continue
    const line = lines.find((each) => crosses(each, centreOf(box)[1]))
    const isBundle = (group.type !== 'single' || lines.length > 1) && group.type !== 'alike'
    const isOnOwn = (place: Box): boolean =>
      lines.some((each) => crosses(each, centreOf(place)[1]) && touches(place, each))
    // A label that its neighbours hem in can still meet its arrow nearer the sender.
    const shifted = line ? placesOn(line, box).map(({ y }) => ({ ...box, y })) : []
    const beside = [...placesBeside(line ?? lines[0], box), ...shifted.filter(isOnOwn)]
    const unhidden = [
      ...(isBundle && !source.cycle ? outerPlaces(slot, slots, grid, [box.width, box.height]) : []),
      ...(line && !isStopped(item, grid)
        ? placesOn(line, box)
        : placesBeforeCut(line ?? lines[0], box)),
      box,
      ...beside,
    ].filter((place) => isFree(place, slot, slots, grid))
    const apart = unhidden.filter((place) => !touchesRing(place, slot, slots))
    const free = apart.some(isOnOwn) ? apart : unhidden
    const isOffTips = (place: Box): boolean =>
      !arrows.some(({ line: [, tip] }) => overlap(boxAround(tip, TIP, TIP), growBox(place, -3)))
    const isClear = (place: Box): boolean =>
      !arrows.some(
        (other) =>
          other.slot.group !== group &&
          crosses(other.line, centreOf(place)[1]) &&
          touches(place, other.line),
      )
    // Between compact rows a label stays before its arrow, unless another arrow runs through it there.
    if (grid.isCompact && isClear(box)) continue
    const offTips = free.filter(isOffTips)
    // A label beside its arrow is a last resort.
    const good = offTips.filter(
      (place) => !beside.includes(place) && (place !== box || !line || touches(box, line)),
    )
    const before = slot.isAligned && isClear(box) && free.includes(box) ? [box] : []
    const others = [
      ...before,
      ...good.filter(isOnOwn),
      ...offTips.filter(isClear),
      ...offTips.filter(isOnOwn),
    ]
    const nudged = (): Box | undefined => {
      const places = placesNear(box, lines).filter(
        (place) => isFree(place, slot, slots, grid) && isOffTips(place),
      )
      return places.find(isClear) ?? places.find(isOnOwn)
    }
    slot.box = good.find(isClear) ?? others[0] ?? nudged() ?? offTips[0] ?? free[0] ?? box
  }
}
