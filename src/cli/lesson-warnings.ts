/** Simulates the runs that a scenario's stage, ties, cases, rules and challenges refer to, for the `warnings` of `sim run`. */

import type { LessonModel } from '../analysis/lesson/model.ts'
import type { ScenarioDocument } from '../document/document.ts'
import { BadInput } from '../engine/assert.ts'
import { hasEndedNormally } from '../experiment/warnings/lesson.ts'
import { runsForWarnings, scenarioWarnings } from '../experiment/warnings/scenario.ts'
import { solutionWarnings } from '../marking/solution-warnings.ts'
import { judgeAttempt } from '../search/attempt.ts'
import type { Warning } from '../trace/setup.ts'
import { recordRun } from '../what-if/recorded-run.ts'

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
