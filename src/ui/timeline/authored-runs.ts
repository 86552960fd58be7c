/** Gives the runs of a teacher's own scenario the rows that a library lesson leaves out, and its own axis. */
import { withAllGroupRows } from '../../analysis/timeline/group-tracks.ts'
import type { PictureRun } from '../picture/moment.ts'
import type { AppState } from '../store/app-state.ts'
import { hasWireTab } from '../store/runs/on-screen.ts'
import type { Settings } from './arrange.ts'

export const withAuthorsRows = (
  state: AppState,
  runs: readonly PictureRun[],
): readonly PictureRun[] =>
  (state.base ?? state).authored
    ? runs.map((run) => ({ ...run, model: withAllGroupRows(run.model) }))
    : runs

/** A teacher's own scenario keeps all its rows. Teachers' steps were composed to scale, and Show both is about time. */
export function pageSettings(state: AppState): Pick<Settings, 'omitted' | 'isToScale'> {
  const { authored } = state.base ?? state
  const chosen = state.timelineAxis ? state.timelineAxis === 'time' : undefined
  return {
    omitted: authored ? [] : hasWireTab(state) ? ['multicast'] : ['multicast', 'network'],
    isToScale: chosen ?? (authored || state.annotation || state.comparison ? true : undefined),
  }
}
