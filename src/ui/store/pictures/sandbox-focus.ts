/** The picture of a sandbox of operations. It follows the cursor, and needs no explanation of the run. */
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import type { ScenarioDocument } from '../../../document/document.ts'
import { sandboxFigures, showByHand } from '../../../experiment/picture-by-hand.ts'
import type { Cursor } from '../../../trace/cursor.ts'
import { NONE } from '../../../trace/record.ts'
import { NS_PER_MS } from '../../../trace/time-units.ts'
import { lessonModelOf } from '../../picture/load-model.ts'
import type { PictureStep } from '../../picture/moment.ts'
import type { AppState } from '../app-state.ts'

/** `opened` has the names of the folds that the user has opened. */
export function sandboxStep(
  document: ScenarioDocument,
  model: LessonModel,
  cursor: Cursor,
  opened: readonly string[] = [],
): PictureStep {
  const { readyMs = 0, paceMs } = document.byHand ?? {}
  return {
    to: cursor,
    figures: sandboxFigures(document, model),
    show: {
      ...(model.setup.protocol && { labels: 'values' }),
      ...showByHand(document, model),
      history: { entries: [], end: NONE, opened },
      sandbox: { readyNs: readyMs * NS_PER_MS, paceNs: paceMs && paceMs * NS_PER_MS },
    },
  }
}

export function sandboxFocus({ document, run, cursor, unfolded }: AppState): PictureStep {
  const model = lessonModelOf(run)
  return document && model ? sandboxStep(document, model, cursor, unfolded) : { to: cursor }
}
