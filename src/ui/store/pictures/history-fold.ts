/**
 * Where a step's stage fills the picture, an experiment folds its history away, so that no machine moves. Nothing has
 * to stay in place when an experiment is opened from the map or from a link, and earlier releases always showed it.
 */
import { HISTORY_FOLD, hasHistoryButton } from '../../drawing/picture/stage/seating.ts'
import type { AppState } from '../app-state.ts'
import { experimentStep } from '../changes/experiment.ts'
import { experimentHere } from '../modes/mode.ts'

/** Among a link's unfolded rows, it says that the sender saw the stage alone. */
const STAGE_ONLY = 'stage-only'

const isFolded = (state: AppState): boolean =>
  hasHistoryButton(experimentStep(state)?.picture.show) && !state.unfolded.includes(HISTORY_FOLD)

/** Call this when an experiment has first been explained. */
export function unfoldedAtFirst(state: AppState): readonly string[] {
  const { unfolded, mode } = state
  if (unfolded.includes(STAGE_ONLY)) return unfolded.filter((name) => name !== STAGE_ONLY)
  const opens = mode.kind === 'watch' || mode.kind === 'account' || experimentHere(state)?.isLinked
  return opens && isFolded(state) ? [...unfolded, HISTORY_FOLD] : unfolded
}

export const unfoldedInLink = (state: AppState): readonly string[] =>
  isFolded(state) ? [...new Set([...state.unfolded, STAGE_ONLY])] : state.unfolded

/** The next experiment begins with the machines where the step has them. */
export const unfoldedInStory = ({ unfolded }: AppState): readonly string[] =>
  unfolded.filter((name) => name !== HISTORY_FOLD && name !== STAGE_ONLY)
