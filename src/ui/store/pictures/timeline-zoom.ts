/** Zooms and pans the Timeline from anywhere on the page. */
import type { StoreApi } from 'zustand/vanilla'
import type { TimeRange } from '../../../analysis/timeline/track.ts'
import type { Store } from '../app-state.ts'

/** The time of one bit on the faster cable, in ns. */
export const SHORTEST = 100

/** What the Timeline on screen has drawn. Only it knows the step's range. */
export interface Drawn {
  x(time: number): number
  readonly range: TimeRange
  /** They stay folded, so zooming and panning skip them. */
  readonly waits?: readonly TimeRange[] | undefined
  readonly cursor: number
  /** The cursor rests at the end of a level. */
  readonly isOver?: boolean
  /** The end of the longer run, with room for labels. */
  readonly end: number
}

export const drawnTimeline = new WeakMap<StoreApi<Store>, Drawn>()

/** What was at the share `s` of the width moves to `factor * s + shift`, as far as the run's ends allow. */
export function transformRange(
  { from, to }: TimeRange,
  factor: number,
  shift: number,
  end: number,
): TimeRange {
  const limit = Math.max(to, end)
  const wanted = (to - from) / factor
  const duration = Math.round(Math.max(SHORTEST, Math.min(limit, wanted)))
  // The point that the gesture holds still stays where it is, even at the limit of zooming.
  const start =
    factor === 1 ? from - shift * duration : from + (shift / (1 - factor)) * (to - from - duration)
  const first = Math.round(Math.max(0, Math.min(limit - duration, start)))
  return { from: first, to: first + duration }
}

const withoutWaits = ({ waits = [] }: Drawn, time: number): number =>
  waits.reduce((rest, { from, to }) => rest - Math.max(0, Math.min(time, to) - from), time)

const withWaits = ({ waits = [] }: Drawn, time: number): number =>
  waits.reduce((sum, { from, to }) => (sum > from ? sum + to - from : sum), time)

function foldedRange(store: StoreApi<Store>, drawn: Drawn): TimeRange {
  const { timeRange } = store.getState()
  const { from, to } = timeRange && !timeRange.fitsRun ? timeRange : drawn.range
  const start = withoutWaits(drawn, from)
  return { from: start, to: Math.max(start + 1, withoutWaits(drawn, to)) }
}

export function moveTimeline(store: StoreApi<Store>, factor: number, shift: number): void {
  const drawn = drawnTimeline.get(store)
  if (!drawn) return
  const end = withoutWaits(drawn, drawn.end)
  const { from, to } = transformRange(foldedRange(store, drawn), factor, shift, end)
  store.setState({ timeRange: { from: withWaits(drawn, from), to: withWaits(drawn, to) } })
}

/** A factor above 1 zooms in. The cursor stays where it is, if it is in view and not at the end of a level. */
export function zoomTimeline(store: StoreApi<Store>, factor: number): void {
  const drawn = drawnTimeline.get(store)
  if (!drawn) return
  const { from, to } = foldedRange(store, drawn)
  const share = drawn.isOver ? 0.5 : (withoutWaits(drawn, drawn.cursor) - from) / (to - from)
  moveTimeline(store, factor, (1 - factor) * (share >= 0 && share <= 1 ? share : 0.5))
}

/** Shows all that has happened. */
export function fitTimeline(store: StoreApi<Store>): void {
  const drawn = drawnTimeline.get(store)
  if (drawn)
    store.setState({ timeRange: { from: 0, to: Math.max(SHORTEST, drawn.end), fitsRun: true } })
}
