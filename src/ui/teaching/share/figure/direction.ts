/** Chooses the way in which time runs in a saved figure. */

import { hasBusyWork } from '../../../../analysis/timeline/scenario-session.ts'
import { contentOf } from '../../../drawing/picture/content.ts'
import type { PictureRun } from '../../../drawing/picture/moment.ts'
import { AT_REST } from '../../../drawing/picture/scene.ts'
import { fitsOneRow } from '../../../drawing/picture/sequence/whole-diagram.ts'
import { isWholeAt } from './fitted-figure.ts'

/** In px. A story that needs a wider row would have small type on a slide or on paper. */
export const ROW_WIDTH = 1300

/** A system's own figure, such as a ring, has no lanes, and only the Timeline can summarise a build or other users. */
function hasLanes({ model, chart, step }: PictureRun): boolean {
  const plan = step?.show?.plan
  if (!plan) return false
  return chart ? !hasBusyWork(model, plan) : !!step.figures?.includes('sequence')
}

function fitsRow(run: PictureRun): boolean {
  const plan = run.step?.show?.plan
  if (run.chart || !plan) return isWholeAt([run], ROW_WIDTH)
  return fitsOneRow(contentOf(run, undefined, AT_REST, ROW_WIDTH).moment, plan, ROW_WIDTH)
}

/** `runs` stand at their ends, so that a figure which is saved earlier has the same direction. */
export function runsDownwards(runs: readonly PictureRun[], asked?: 'down' | 'right'): boolean {
  if (asked === 'right' || !runs.every(hasLanes)) return false
  return asked === 'down' || !runs.every(fitsRow)
}
