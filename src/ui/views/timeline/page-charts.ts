import type { PictureRun } from '../../drawing/picture/moment.ts'
import type { AppState } from '../../store/app-state.ts'
import { pictureHere } from '../../store/story/steps.ts'
import { pageSettings, withAuthorsRows } from './authored-runs.ts'
import { withChart } from './still-chart.ts'

/** The runs of a page's still picture, with the chart that its step opens. */
export const withCharts = (state: AppState, runs: readonly PictureRun[]): PictureRun[] =>
  withAuthorsRows(state, runs).map((run) =>
    withChart(run, pictureHere(state)?.tab, pageSettings(state)),
  )
