/** The run that holds the selection. A second run has its own records, and is drawn up to its own instant. */
import type { StoreApi } from 'zustand/vanilla'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import type { PictureStep } from '../../drawing/picture/moment.ts'
import type { AppState, Mark, RunView, Store } from '../app-state.ts'
import { pictureRuns, secondRunOf, stepFocus } from './step-focus.ts'

/** The run that a mark belongs to. */
export const runOf = (state: AppState, mark: Mark | null): RunView | null =>
  mark?.comparedRun === 2 ? secondRunOf(state) : state.run

/** The user can read about a step's second run, but cannot change it. */
export const isInSecondRunOfStep = ({ other }: AppState, mark: Mark): boolean =>
  mark.comparedRun === 2 && !other

/** What is drawn of the selection's run. */
export function selectedPicture(state: AppState): { cursor: Cursor; step: PictureStep } {
  // The Rules and States tabs leave the second run out.
  const second =
    state.selection?.comparedRun === 2 ? pictureRuns({ ...state, tab: 'diagram' })[1] : undefined
  return { cursor: second?.cursor ?? state.cursor, step: second?.step ?? stepFocus(state) }
}

/** A selection in a step's second run ends when that run leaves the picture. */
export function checkSelection(store: StoreApi<Store>): void {
  store.subscribe((_, before) => {
    const state = store.getState()
    const { selection } = state
    if (selection?.comparedRun !== 2 || selection !== before.selection || before.other) return
    const shown = secondRunOf(before)?.trace
    if (shown && shown !== secondRunOf(state)?.trace) state.select(null)
  })
}
