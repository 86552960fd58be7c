/** Runs with their models, as the explainer takes them. */

import type { ExplainedRun } from '../../explanation/explanation.ts'
import { ownInterventions } from '../../scenario/document/binding/placed-faults.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { cachedTrial } from '../library/cached-runs.ts'
import { type Trial, trial } from '../runs/trial.ts'

async function withModel(
  document: ScenarioDocument,
  changes: Partial<RunInputs>,
  simulate: (document: ScenarioDocument, inputs: RunInputs) => Trial,
): Promise<ExplainedRun> {
  const inputs = { ...defaultInputs(document), ...changes }
  const run = simulate(document, inputs)
  const own = ownInterventions(document, inputs.parameters)
  return {
    model: await loadLessonModel({ ...run, inputs }),
    summary: run.summary,
    inputs,
    interventions: [...own, ...inputs.interventions],
    given: own.length,
  }
}

export const explainedRun = (
  document: ScenarioDocument,
  changes: Partial<RunInputs>,
): Promise<ExplainedRun> => withModel(document, changes, cachedTrial)

/** It is not kept, because a sweep makes thousands. */
export const explainedOnce = (
  document: ScenarioDocument,
  changes: Partial<RunInputs>,
): Promise<ExplainedRun> => withModel(document, changes, trial)
