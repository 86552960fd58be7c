/** The room that rings, signs, enclosed marks and late arrows need beside the labels of a diagram. */
import type { Item } from '../../../analysis/lesson/model.ts'
import { RING } from '../sketch.ts'
import { SIGN } from './band-sizes.ts'
import type { Grid, Slot, Style } from './grid.ts'
import type { Entry } from './groups.ts'

/** From the middle of one sign to that of the next. */
const SIGN_PITCH = 22

/** The room on either side of a label. A bar's ring goes around the bar, and not around its label. */
export const ringOf = ({ item, group }: Entry, { keepsClear }: Style): number =>
  keepsClear && item.type !== 'span' && group.matches.length > 0 ? RING : 0

/** The first x at which the sign of a failed arrival is clear of the earlier signs at its height. */
export function afterSigns(slots: Iterable<Slot>, item: Item, index: number, grid: Grid): number {
  const arrival = item.arrivals[index]
  if (!arrival?.lost) return 0
  const y = grid.endOf(item, arrival)
  // The copies of a multicast are one frame, and share a sign. A protocol's copies travel separately.
  const others = [...slots].filter((slot) => slot.item !== item || !grid.sendingTakesTime)
  const xs = others.flatMap(({ item: other, endXs }) =>
    other.arrivals.flatMap((each, i) =>
      each.lost && grid.endOf(other, each) === y ? (endXs[i] ?? []) : [],
    ),
  )
  return Math.max(0, ...xs.map((x) => x + SIGN_PITCH))
}

/** A span encloses the marks made during it, but not one made at the instant of its end. */
export function afterEnclosed(
  slots: Iterable<Slot>,
  band: number,
  end: number,
  grid: Grid,
): number {
  const { timeOf, laneOf } = grid
  const box = [...slots].findLast(
    ({ item }) =>
      item.type === 'mark' && 2 * laneOf(item.node) === band && timeOf(item.at) < timeOf(end),
  )?.box
  return box ? box.x + box.width : 0
}

/** An arrow that ends late passes its gaps later than was reserved for it, and a lost one ends in a sign. */
export function gapsPassed(
  item: Item,
  index: number,
  [start, end]: readonly [number, number],
  grid: Grid,
): [gap: number, x: number][] {
  const arrival = item.arrivals[index]
  if (!arrival) return []
  const own = 2 * grid.laneOf(item.node)
  const [from, to] = [grid.y(own), grid.endOf(item, arrival)]
  const direction = Math.sign(to - from)
  const isBeyond = (band: number): boolean => (to - grid.y(band)) * direction > 0
  const passed: [number, number][] = []
  for (let gap = own + direction; isBeyond(gap - direction); gap += 2 * direction) {
    const isLast = !isBeyond(gap + direction)
    const part = (grid.y(gap) - from) / (to - from)
    passed.push([gap, isLast && arrival.lost ? end + SIGN : start + (end - start) * part])
    if (isLast) break
  }
  return passed
}
