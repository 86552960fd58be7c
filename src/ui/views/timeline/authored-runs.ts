/** Gives the runs of a teacher's own scenario the rows that a library lesson leaves out, and its own axis. */
import { withAllGroupRows } from '../../../analysis/timeline/group-tracks.ts'
import { namedMetrics } from '../../../scenario/document/story/story-parameters.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import type { AppState } from '../../store/app-state.ts'
import { hasWireTab } from '../../store/runs/on-screen.ts'
import type { Settings } from './arrange.ts'

export const withAuthorsRows = (
  state: AppState,
  runs: readonly PictureRun[],
): readonly PictureRun[] =>
  (state.base ?? state).authored
    ? runs.map((run) => ({ ...run, model: withAllGroupRows(run.model) }))
    : runs

/**
 * Whether Compare is about a parameter whose first effect is on a time, such as the length of a forced write. After a crash,
 * order is the subject. A link with any other second run does not say what it compares, and keeps true proportions.
 */
function comparesTime({ comparison, document }: AppState): boolean {
  if (!document || comparison?.kind !== 'value') return comparison?.kind === 'linked'
  const [first] = namedMetrics(document, comparison.key)
  return document.metrics.some(
    ({ name, unit }) => name === first && (unit === 'ms' || unit === 's'),
  )
}

/** A teacher's own scenario keeps all its rows. Teachers' steps were composed to scale. */
export function pageSettings(state: AppState): Pick<Settings, 'omitted' | 'isToScale'> {
  const { authored } = state.base ?? state
  const chosen = state.timelineAxis ? state.timelineAxis === 'time' : undefined
  return {
    omitted: authored ? [] : hasWireTab(state) ? ['multicast'] : ['multicast', 'network'],
    isToScale: chosen ?? (authored || state.annotation || comparesTime(state) ? true : undefined),
  }
}
