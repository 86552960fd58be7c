/** The room that the rings of highlights, the signs of failures and the marks within a bar need in a diagram. */

import type { Item } from '../../../../analysis/lesson/model.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { RING } from '../sketch.ts'
import { HEAD, OVERLAP } from './band-sizes.ts'
import type { Grid, Slot, Style, Tick, WaitBand } from './grid.ts'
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

/** How far right of its arrow a ribbon's last frame leaves, if it does so after a wait. Otherwise it would seem to fly during it. */
export function pastWait(slot: Slot | undefined, wait: WaitBand | undefined): number {
  const sent = slot?.item.outerFrame?.sent ?? 0
  return wait && slot && wait.since < sent ? wait.x + wait.width - slot.x : 0
}

/** A message that is sent as a bar ends leaves from the bar's end, and not from its label. */
export function endsBar(bar: Item | undefined, at: number, { timeOf }: Grid): boolean {
  return (
    bar !== undefined &&
    bar.end !== NONE &&
    bar.end > at &&
    timeOf(bar.end) === timeOf(at) &&
    timeOf(bar.at) < timeOf(at)
  )
}

/** An end stands visibly right of all that precedes its instant, on any lane. At one x, either would seem to cause the other. */
export function afterEarlier(
  { ticks, grid, style }: { ticks: readonly Tick[]; grid: Grid; style: Style },
  time: number,
  isBar: boolean,
): number {
  const last = ticks.findLast(({ at }) => grid.timeOf(at) < time)
  return last ? last.x + (isBar ? 2 * HEAD : clamp(style.slant / 3, HEAD, 2 * HEAD)) : 0
}

/** A bar ends visibly after the start of every bar that began before that instant. */
export function afterBarStarts(
  starts: readonly { readonly time: number; readonly x: number }[],
  endNs: number,
): number {
  const latest = starts.findLast(({ time }) => time < endNs)
  return latest ? latest.x + OVERLAP : 0
}

/** A message that is sent after a mark on its receiver's lane leaves beyond the mark's middle, or it would seem to come first. */
export const afterMark = (
  mark: { readonly time: number; readonly middle: number } | undefined,
  sentNs: number,
): number => (mark && mark.time < sentNs ? mark.middle : 0)
