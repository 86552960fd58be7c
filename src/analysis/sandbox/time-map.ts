/** Maps simulated time to seconds of watching, and back. Every pace is built with it. */
import { stretchedScale } from '../../base/stretched-scale.ts'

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

/**
 * The slowest stretch sets the pace while it lasts. The time outside all stretches consists of waits, each of which ends
 * at the next stretch or at the next of `marks`.
 */
export function timeMapOf(
  marks: readonly number[],
  stretches: readonly Stretch[],
  waitSeconds: (ns: number, from: number) => number,
): TimeMap {
  const scale = stretchedScale(marks, stretches, ({ seconds }) => seconds, waitSeconds)
  return { changesNs: scale.changes, secondsAt: scale.placeOf, timeAt: scale.timeAt }
}
