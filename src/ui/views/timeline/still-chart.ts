/** Lends the Timeline or the Wire to a still picture, such as a slide, whose step opens that tab or looks inside something. */
import { levelNamed } from '../../../analysis/inside/levels.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import type { Panel } from '../../drawing/picture/scene.ts'
import type { Tab } from '../../store/app-state.ts'
import type { Settings } from './arrange.ts'
import { timelineScenes } from './scene.ts'

export function withChart(
  run: PictureRun,
  tabOfStep?: Tab,
  settings: Partial<Settings> = {},
): PictureRun {
  const level = levelNamed(run.model, run.step?.show?.inside)
  const tab = !level ? tabOfStep : level.kind === 'frame' ? 'wire' : 'timeline'
  if (!run.step || (tab !== 'timeline' && tab !== 'wire')) return run
  const untitled = { ...run, title: undefined }
  return {
    ...run,
    step: { ...run.step, figures: ['sequence'] },
    chart: (size) =>
      timelineScenes()([untitled], size, { ...settings, tab, timeRange: null, unfolded: [] })
        .panels[0] as Panel,
  }
}
