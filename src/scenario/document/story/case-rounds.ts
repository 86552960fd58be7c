/** The runs for which a lesson has written cases. */
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { defaultInputs } from '../default-inputs.ts'
import type { ScenarioDocument } from '../document.ts'
import type { CaseRound } from '../schema/case-schema.ts'
import { namedInputs, runKey, runOfStep } from './pictures.ts'

export const inputsOfRound = (document: ScenarioDocument, { run }: CaseRound): RunInputs =>
  run === undefined ? defaultInputs(document) : namedInputs(document, run)

/** The rounds whose run a step shows come first, because the class knows that run. */
export function roundsInOrder(document: ScenarioDocument): CaseRound[] {
  const isShown = ({ run }: CaseRound): boolean =>
    document.story.some((step) => !step.ask && runOfStep(document, step) === (run ?? null))
  return (document.whatIf?.rounds ?? []).toSorted((a, b) => Number(isShown(b)) - Number(isShown(a)))
}

/** The round of a run for which the lesson has cases. */
export function roundOf(document: ScenarioDocument, inputs: RunInputs): CaseRound | undefined {
  const key = runKey(document, inputs)
  return document.whatIf?.rounds.find(
    (round) => runKey(document, inputsOfRound(document, round)) === key,
  )
}
