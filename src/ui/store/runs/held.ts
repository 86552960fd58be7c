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

/** After a refusal no run will arrive, so the picture must not wait for one. */
export const mayRelease = (state: AppState): boolean =>
  state.refused !== null || (isDrawable(state) && state.needed === null)

/** The state that the picture and the playback bar show. */
export const shownState = (state: AppState): AppState => state.held ?? state
