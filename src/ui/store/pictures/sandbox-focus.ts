/** The picture of a sandbox of operations. It follows the cursor, and needs no explanation of the run. */
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import type { Addition } from '../../../analysis/lesson/picture-mode.ts'
import { callMarks } from '../../../analysis/sandbox/drawn-model.ts'
import { NS_PER_MS } from '../../../base/time-units.ts'
import { sandboxFigures, showByHand } from '../../../explanation/picture-by-hand.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { PictureStep } from '../../drawing/picture/moment.ts'
import type { AppState } from '../app-state.ts'

/** A run with its interventions, in the order in which its trace numbers them. */
export interface SandboxRun {
  readonly model: LessonModel
  readonly interventions?: readonly Intervention[] | undefined
  readonly summary?: { readonly didNotApply: readonly string[] } | null | undefined
}

const marks = new WeakMap<LessonModel, Addition[]>()

/** `opened` has the names of the folds that the user has opened. */
export function sandboxStep(
  document: ScenarioDocument,
  { model, interventions = [], summary }: SandboxRun,
  cursor: Cursor,
  opened: readonly string[] = [],
): PictureStep {
  const { readyMs = 0, paceMs, layout, omittedMarks } = document.byHand ?? {}
  const { typeSize, ...stage } = layout ?? {}
  const additions = marks.get(model) ?? callMarks(model, interventions, summary?.didNotApply)
  marks.set(model, additions)
  return {
    to: cursor,
    figures: sandboxFigures(document, model),
    show: {
      mode: 'sandbox',
      ...(model.setup.protocol && { labels: 'values' }),
      ...showByHand(document, model),
      additions,
      history: { entries: [], end: NONE, opened },
      sandbox: {
        readyNs: readyMs * NS_PER_MS,
        paceNs: paceMs && paceMs * NS_PER_MS,
        typeSize,
        omittedMarks,
        stage,
      },
    },
  }
}

export function sandboxFocus({ document, run, cursor, unfolded }: AppState): PictureStep {
  const model = lessonModelOf(run)
  if (!document || !run || !model) return { to: cursor }
  const { interventions = run.inputs.interventions, summary } = run
  return sandboxStep(document, { model, interventions, summary }, cursor, unfolded)
}
