/** Zooms and pans the Timeline from anywhere on the page. Both move a window along the axis that is drawn. */
import type { StoreApi } from 'zustand/vanilla'
import { type Axis, isLinear, LINEAR, rangeOn } from '../../../analysis/timeline/axis.ts'
import type { TimeRange } from '../../../analysis/timeline/track.ts'
import { isZoomed } from '../../../sharing/links/chosen-range.ts'
import type { Store } from '../app-state.ts'

/** The time of one bit on the faster cable, in ns. */
export const SHORTEST = 100
/** In a sandbox, a zoomed range scrolls once the cursor has come this far across it. */
const SCROLLS_FROM = 0.9

/** What the Timeline on screen has drawn. Only it knows the step's range. */
export interface Drawn {
  x(time: number): number
  readonly range: TimeRange
  readonly axis: Axis
  /** The axis is that of Fit run. */
  readonly fitsRun?: boolean | undefined
  readonly cursor: number
  /** Only a Sandbox has this place of its cursor. */
  readonly playhead?: number
  /** The cursor rests at the end of a level. */
  readonly isOver?: boolean
  /** The end of the longer run, with room for labels. */
  readonly end: number
  /** The view of a long scenario stays within its axis, beyond which nothing is drawn. */
  readonly isLong?: boolean
}

export const drawnTimeline = new WeakMap<StoreApi<Store>, Drawn>()

/** What was at the share `s` of the width moves to `factor * s + shift`, as far as the run's ends allow. */
export function transformRange(
  range: TimeRange,
  factor: number,
  shift: number,
  end: number,
  { place }: Axis = LINEAR,
  start = 0,
): TimeRange {
  const [origin, from, to] = [place(start), place(range.from), place(range.to)]
  const limit = Math.max(to, place(end))
  const shortest = ((to - from) * SHORTEST) / (range.to - range.from)
  const length = Math.max(shortest, Math.min(limit - origin, (to - from) / factor))
  // The point that the gesture holds still stays where it is, even at the limit of zooming.
  const moved =
    factor === 1 ? from - shift * length : from + (shift / (1 - factor)) * (to - from - length)
  const first = Math.max(origin, Math.min(limit - length, moved))
  const time = (at: number): number => Math.max(0, Math.round(place.invert(at)))
  return { from: time(first), to: Math.max(time(first) + 1, time(first + length)) }
}

/** Several gestures may arrive before the next frame is drawn. */
function rangeInView(store: StoreApi<Store>, drawn: Drawn): TimeRange {
  const { timeRange } = store.getState()
  return isZoomed(timeRange) ? rangeOn(drawn.axis, timeRange) : drawn.range
}

/** How far across the view an instant lies, from 0 to 1 if it is in view. */
function shareOf(store: StoreApi<Store>, drawn: Drawn, time: number): number {
  const [{ from, to }, { place }] = [rangeInView(store, drawn), drawn.axis]
  return (place(time) - place(from)) / (place(to) - place(from))
}

function move(store: StoreApi<Store>, drawn: Drawn, factor: number, shift: number): void {
  const { axis, fitsRun, isLong } = drawn
  const [start, end] = isLong ? [axis.place.invert(0), axis.place.invert(1)] : [0, drawn.end]
  const range = transformRange(rangeInView(store, drawn), factor, shift, end, axis, start)
  const magnification = Number((1 / (axis.place(range.to) - axis.place(range.from))).toPrecision(6))
  const isPlain = isLinear(axis) && !fitsRun && !isLong
  store.setState({
    timeRange: isPlain ? range : { ...range, magnification, ...(fitsRun && { fitsRun }) },
  })
}

export function moveTimeline(store: StoreApi<Store>, factor: number, shift: number): void {
  const drawn = drawnTimeline.get(store)
  if (drawn) move(store, drawn, factor, shift)
}

/** Pans until an instant lies at a share of the width, even if the view then reaches beyond the run. */
export function panTimelineTo(store: StoreApi<Store>, time: number, share: number): void {
  const drawn = drawnTimeline.get(store)
  if (drawn)
    move(store, { ...drawn, end: Number.MAX_SAFE_INTEGER }, 1, share - shareOf(store, drawn, time))
}

/** A factor above 1 zooms in. The cursor stays where it is, if it is in view and not at the end of a level. */
export function zoomTimeline(store: StoreApi<Store>, factor: number): void {
  const drawn = drawnTimeline.get(store)
  if (!drawn) return
  const share = drawn.isOver ? 0.5 : shareOf(store, drawn, drawn.cursor)
  move(store, drawn, factor, (1 - factor) * (share >= 0 && share <= 1 ? share : 0.5))
}

/** A zoomed range moves along when the cursor leaves it. In a sandbox it scrolls, unless the user has panned away. */
export function followCursor(store: StoreApi<Store>, previous: number, isSandbox: boolean): void {
  const [drawn, { timeRange, playing }] = [drawnTimeline.get(store), store.getState()]
  if (!drawn || !isZoomed(timeRange)) return
  const share = shareOf(store, drawn, drawn.cursor)
  const scrolls = isSandbox && drawn.cursor > previous
  const stays = scrolls
    ? share <= SCROLLS_FROM || shareOf(store, drawn, previous) > 1
    : share >= 0 && share <= 1
  if (!stays) panTimelineTo(store, drawn.cursor, scrolls ? SCROLLS_FROM : playing ? 0.1 : 0.5)
}

/** Shows all that has happened. */
export function fitTimeline(store: StoreApi<Store>): void {
  const drawn = drawnTimeline.get(store)
  if (drawn)
    store.setState({ timeRange: { from: 0, to: Math.max(SHORTEST, drawn.end), fitsRun: true } })
}

/** A zoom belongs to its axis, so it ends. A Sandbox has no range of its own, and keeps the one in view. */
export function switchTimelineAxis(store: StoreApi<Store>): void {
  const [drawn, { drawnAxis }] = [drawnTimeline.get(store), store.getState()]
  if (!drawn) return
  const timelineAxis = drawnAxis === 'time' ? 'events' : 'time'
  if (drawn.playhead !== undefined) {
    const from = Math.round(drawn.range.from)
    const to = from + Math.max(SHORTEST, Math.round((drawn.cursor - from) / SCROLLS_FROM))
    store.setState({ timeRange: timelineAxis === 'time' ? { from, to } : null })
    return
  }
  store.setState({ timelineAxis, timeRange: null })
  if (drawn.fitsRun) fitTimeline(store)
}
