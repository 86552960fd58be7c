/** Maps simulated time to seconds of watching, and back. Every pace is built with it. */
import { distinctAscending } from '../../base/arithmetic.ts'
import { groupBy } from '../../base/group-by.ts'
import { countWhile } from '../../base/search.ts'

export interface TimeMap {
  secondsAt(ns: number): number
  timeAt(seconds: number): number
  /** The instants at which the pace may change, in order. */
  readonly changesNs: readonly number[]
}

/** A part of a run, such as a message's flight, and the least time that it takes to watch. */
export interface Stretch {
  readonly from: number
  readonly to: number
  readonly seconds: number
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
 * The slowest stretch sets the pace while it lasts. The time outside all stretches consists of waits, each of which ends
 * at the next stretch or at the next of `marks`.
 */
export function timeMapOf(
  marks: readonly number[],
  stretches: readonly Stretch[],
  waitSeconds: (ns: number, from: number) => number,
): TimeMap {
  const times = distinctAscending([...marks, ...stretches.flatMap(({ from, to }) => [from, to])])
  const starting = groupBy(stretches, ({ from }) => from)
  const seconds = [0]
  let current: Stretch[] = []
  for (const [i, from] of times.slice(0, -1).entries()) {
    const ns = (times[i + 1] as number) - from
    current = [...current, ...(starting.get(from) ?? [])].filter(({ to }) => to > from)
    const shares = current.map((each) => (each.seconds * ns) / (each.to - each.from))
    const taken = shares.length > 0 ? Math.max(...shares) : waitSeconds(ns, from)
    seconds.push((seconds[i] as number) + taken)
  }
  return {
    changesNs: times,
    secondsAt: (ns) => along(times, seconds, ns),
    timeAt: (second) => along(seconds, times, second),
  }
}
