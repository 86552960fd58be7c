/** The bands that a message's arrows cross, and how far to the right they have come in each. */
import type { Item } from '../../../../analysis/lesson/model.ts'
import { SIGN } from './band-sizes.ts'
import type { Grid } from './grid.ts'

export interface Crossing {
  /** The bands of the sender and of the receivers. */
  readonly own: number
  readonly ends: readonly number[]
  readonly gaps: readonly number[]
  readonly farthest: number
  advance(gap: number): number
}

export function crossingOf(item: Item, grid: Grid, slant: number): Crossing {
  const own = 2 * grid.laneOf(item.node)
  const ends = item.arrivals.map(({ to }) => 2 * grid.laneOf(to))
  const gaps: number[] = []
  for (let gap = Math.min(own, ...ends) + 1; gap < Math.max(own, ...ends); gap += 2) gaps.push(gap)
  const farthest = Math.max(...ends.map((band) => Math.abs(band - own)))
  return { own, ends, gaps, farthest, advance: (gap) => (slant * Math.abs(gap - own)) / farthest }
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

/** A crossing, with the first x at which its message can leave. */
export interface Way extends Crossing {
  readonly earliest: number
}
