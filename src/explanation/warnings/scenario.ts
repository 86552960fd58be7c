/** Lists the runs that a scenario's parts refer to, and collects the warnings. The editor and the command line share it. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { runKey } from '../../scenario/document/story/pictures.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { Warning } from '../../simulation/trace/setup.ts'
import { inputsToInspect, lessonWarnings, type RunName, runsToInspect } from './lesson.ts'
import { challengeTextWarnings, ruleTextWarnings } from './rule-texts.ts'
import { type ModelOf, ruleWarnings, runsOfRules } from './rules.ts'

/** Each run by its key. */
export function runsForWarnings(
  document: ScenarioDocument,
  hasStage: boolean,
): Map<string, RunInputs> {
  const named = runsToInspect(document, hasStage).map((run) => inputsToInspect(document, run))
  return new Map([...named, ...runsOfRules(document)].map((each) => [runKey(document, each), each]))
}

/** `runs` has those of `runsForWarnings` that have ended normally. */
export function scenarioWarnings(
  document: ScenarioDocument,
  hasStage: boolean,
  runs: ReadonlyMap<string, LessonModel>,
): Warning[] {
  const modelOf: ModelOf = (inputs) => runs.get(runKey(document, inputs)) ?? null
  const warnings = [
    ...challengeTextWarnings(document),
    ...ruleTextWarnings(document),
    ...ruleWarnings(document, modelOf),
  ]
  const models = new Map<RunName, LessonModel>()
  for (const run of runsToInspect(document, hasStage)) {
    const model = modelOf(inputsToInspect(document, run))
    if (!model) return warnings
    models.set(run, model)
  }
  return [...lessonWarnings(document, models), ...warnings]
}
