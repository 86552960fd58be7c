/** Gives the runs of a teacher's own scenario the rows that a library lesson leaves out. */
import { withAllGroupRows } from '../../analysis/timeline/group-tracks.ts'
import type { PictureRun } from '../picture/moment.ts'
import type { AppState } from '../store/app-state.ts'

export const withAuthorsRows = (
  state: AppState,
  runs: readonly PictureRun[],
): readonly PictureRun[] =>
  (state.base ?? state).authored
    ? runs.map((run) => ({ ...run, model: withAllGroupRows(run.model) }))
    : runs
