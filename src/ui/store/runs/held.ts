/** While a run is simulated and explained, the picture stays as it was, so that it is never blank. */
import type { AppState } from '../app-state.ts'
import { awaitsExplanation } from '../changes/experiment.ts'
import { isRunComplete, scaleOf } from './on-screen.ts'

/** Whether the requested run can be drawn. Until its explanation is known, a changed run has no picture or instant. */
const isDrawable = (state: AppState): boolean =>
  isRunComplete(state) && scaleOf(state) !== null && !awaitsExplanation(state)

/** What the picture holds when `state` is left. */
export const heldAfter = (state: AppState): AppState | null =>
  state.held ?? (isDrawable(state) ? state : null)

/** Refused parameters leave the old run in place. Edited code that does not run has no picture to fall back on. */
export function mayRelease(state: AppState): boolean {
  const { held, refused, needed, document } = state
  if (refused === null) return isDrawable(state) && needed === null
  return scaleOf(state) !== null || held?.document !== document
}

/** The state that the picture and the playback bar show. */
export const shownState = (state: AppState): AppState => state.held ?? state
