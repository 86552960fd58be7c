/** Translates between places on a lane and instants. Each renderer chooses the scale that it has drawn. */
import { scaleLinear } from 'd3-scale'
import { eventBefore } from '../../../analysis/lesson/lane-events.ts'
import type { RecordIndex } from '../../../simulation/trace/record.ts'
import type { PictureRun } from './moment.ts'

/** A place whose time is known. `at` is the record that is drawn there. */
export interface Instant {
  readonly x: number
  readonly time: number
  readonly at?: RecordIndex
}

export interface TimeScale {
  readonly instants: readonly Instant[]
  /** Null stands for the present, which is beyond the last event that is drawn. */
  timeAt(x: number, machine: string): number | null
  /** The place of an instant, and of the record that follows it. */
  xOf(record: RecordIndex, time: number): number | undefined
}

/** A click on an arrowhead or a dot counts as after its event. */
const SLACK = 5

/** Time is proportional to the distance between the two ends. */
export function proportionalScale(ends: readonly Instant[], xOf: TimeScale['xOf']): TimeScale {
  const [places, times] = [ends.map(({ x }) => x), ends.map(({ time }) => time)]
  const timeAt = (x: number): number => Math.round(scaleLinear(places, times).clamp(true)(x))
  return { instants: ends, timeAt, xOf }
}

/**
 * Events are only in order, so a place means the end of the last event to its left. `passedAt` gives the time of that
 * event, from the places up to `x` and the instant that follows them.
 */
export function orderedScale(
  { model, cursor }: PictureRun,
  instants: readonly Instant[],
  xOf: TimeScale['xOf'],
  passedAt: (x: number, next: Instant) => number,
): TimeScale {
  const timeAt = (x: number, machine: string): number | null => {
    const next = instants.find((each) => each.x > x + SLACK)
    if (!next || next.time > cursor.time) return null
    const time = passedAt(x + SLACK, next)
    return Math.max(time, eventBefore(model, machine, time)?.done ?? 0)
  }
  return { instants, timeAt, xOf }
}
