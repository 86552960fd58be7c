/** Simulates the runs that a scenario's stage, ties and cases refer to, for the `warnings` of `sim run`. */
import type { LessonModel } from '../analysis/lesson/model.ts'
import type { ScenarioDocument } from '../document/document.ts'
import { BadInput } from '../engine/assert.ts'
import {
  hasEndedNormally,
  inputsToInspect,
  lessonWarnings,
  type RunName,
  runsToInspect,
} from '../experiment/warnings/lesson.ts'
import type { Warning } from '../trace/setup.ts'
import { recorded } from '../what-if/recorded-run.ts'

const EVENTS_MAX = 1_000_000

export async function simulatedWarnings(
  document: ScenarioDocument,
  hasStage: boolean,
): Promise<Warning[]> {
  const models = new Map<RunName, LessonModel>()
  try {
    for (const run of runsToInspect(document, hasStage)) {
      const inputs = inputsToInspect(document, run)
      const { model, summary } = await recorded(document, inputs, EVENTS_MAX)
      if (!hasEndedNormally(summary)) return []
      models.set(run, model)
    }
  } catch (error) {
    if (error instanceof BadInput) return []
    throw error
  }
  return lessonWarnings(document, models)
}
