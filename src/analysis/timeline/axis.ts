/** The one mapping from time to width. A step, a level and a Sandbox each make an axis, and the view is a window on it. */
import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { TimeRange } from './track.ts'

/** It gives every instant a place, and never a later one a smaller place. */
export interface Scale {
  (time: number): number
  invert(place: number): number
}

export interface Axis {
  /** The chart is one unit wide until the user zooms. */
  readonly place: Scale
  /** The waits and idle times that are shortened, and say how long they are. */
  readonly folds: readonly TimeRange[]
  /** Its width goes to messages, and it is not to scale. */
  readonly isElastic?: boolean
  /** Its events have less room than they ask for. */
  readonly isSqueezed?: boolean
  /** On a step's elastic axis: the instants that have room, and the events that have none. */
  readonly events?: readonly number[]
  readonly repeats?: ReadonlySet<RecordIndex>
}

export const withInverse = (
  place: (time: number) => number,
  invert: (place: number) => number,
): Scale => Object.assign(place, { invert })

export const LINEAR: Axis = {
  place: withInverse(
    (time) => time,
    (place) => place,
  ),
  folds: [],
}

export const isLinear = ({ folds, isElastic }: Axis): boolean => folds.length === 0 && !isElastic

/** Spreads the part of the axis that `range` covers from `left` to `right`. */
export function scaleOf({ place }: Axis, range: TimeRange, left: number, right: number): Scale {
  const first = place(range.from)
  const unit = (right - left) / (place(range.to) - first)
  return withInverse(
    (time) => left + (place(time) - first) * unit,
    (x) => place.invert(first + (x - left) / unit),
  )
}

/** A magnified view keeps its start and its magnification, so that it stays steady when a Sandbox's next event arrives. */
export function rangeOn(
  axis: Axis,
  { from, to, magnification }: TimeRange & { readonly magnification?: number },
): TimeRange {
  if (!magnification || isLinear(axis)) return { from, to }
  const end = axis.place.invert(axis.place(from) + 1 / magnification)
  return { from, to: Math.max(from + 1, Math.round(end)) }
}
