/** Simulates the runs that a scenario's stage, ties, cases, rules and challenges refer to, for the `warnings` of `sim run`. */

import type { LessonModel } from '../analysis/lesson/model.ts'
import { hasEndedNormally } from '../explanation/warnings/lesson.ts'
import { runsForWarnings, scenarioWarnings } from '../explanation/warnings/scenario.ts'
import { solutionWarnings } from '../many-runs/marking/solution-warnings.ts'
import { judgeAttempt } from '../many-runs/search/attempt.ts'
import { recordRun } from '../many-runs/what-if/recorded-run.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import type { Warning } from '../simulation/trace/setup.ts'

const EVENTS_MAX = 1_000_000

export async function simulatedWarnings(
  document: ScenarioDocument,
  hasStage: boolean,
): Promise<Warning[]> {
  const models = new Map<string, LessonModel>()
  try {
    for (const [key, inputs] of runsForWarnings(document, hasStage)) {
      const { model, summary } = await recordRun(document, inputs, EVENTS_MAX)
      if (!hasEndedNormally(summary)) break
      models.set(key, model)
    }
  } catch (error) {
    if (!(error instanceof BadInput)) throw error
  }
  return [
    ...scenarioWarnings(document, hasStage, models),
    ...(await solutionWarnings(document, async (question) => judgeAttempt(question))),
  ]
}
