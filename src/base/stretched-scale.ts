/** A scale of time on which chosen stretches get a least length, such as seconds of watching or px. */
import { distinctAscending } from './arithmetic.ts'
import { groupBy } from './group-by.ts'
import { countWhile } from './search.ts'

export interface StretchedScale {
  /** How far along the scale an instant lies. */
  placeOf(time: number): number
  timeAt(place: number): number
  /** The instants at which the scale may change, in order. */
  readonly changes: readonly number[]
}

/** Interpolates between two ascending lists of equal length, and stays at their ends. */
function along(from: readonly number[], to: readonly number[], value: number): number {
  const passed = Math.max(
    1,
    countWhile(from, (each) => each <= value),
  )
  const [left, right] = [from[passed - 1] as number, from[passed]]
  const base = to[passed - 1] as number
  if (right === undefined || value <= left) return base
  return base + (((to[passed] as number) - base) * (value - left)) / (right - left)
}

/**
 * Where stretches overlap, the one that needs the most length for its time sets the scale. If 0–10 needs a length of 20
 * and 5–10 needs 30, the first half gets 10 and the second 30.
 * The time outside all stretches consists of gaps, each of which ends at the next stretch or at the next of `marks`.
 */
export function stretchedScale<Stretch extends { readonly from: number; readonly to: number }>(
  marks: readonly number[],
  stretches: readonly Stretch[],
  lengthOfStretch: (stretch: Stretch) => number,
  lengthOfGap: (duration: number, from: number) => number,
): StretchedScale {
  const times = distinctAscending([...marks, ...stretches.flatMap(({ from, to }) => [from, to])])
  const starting = groupBy(stretches, ({ from }) => from)
  const places = [0]
  let current: Stretch[] = []
  for (const [i, from] of times.slice(0, -1).entries()) {
    const duration = (times[i + 1] as number) - from
    current = [...current, ...(starting.get(from) ?? [])].filter(({ to }) => to > from)
    const shares = current.map((each) => (lengthOfStretch(each) * duration) / (each.to - each.from))
    const taken = shares.length > 0 ? Math.max(...shares) : lengthOfGap(duration, from)
    places.push((places[i] as number) + taken)
  }
  return {
    changes: times,
    placeOf: (time) => along(times, places, time),
    timeAt: (place) => along(places, times, place),
  }
}
