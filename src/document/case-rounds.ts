/** The runs for which a lesson has written cases. */
import type { RunInputs } from '../trace/run-inputs.ts'
import type { CaseRound } from './case-schema.ts'
import { defaultInputs } from './default-inputs.ts'
import type { ScenarioDocument } from './document.ts'
import { namedInputs, runKey } from './pictures.ts'

export const inputsOfRound = (document: ScenarioDocument, { run }: CaseRound): RunInputs =>
  run === undefined ? defaultInputs(document) : namedInputs(document, run)

/** The round of a run for which the lesson has cases. */
export function roundOf(document: ScenarioDocument, inputs: RunInputs): CaseRound | undefined {
  const key = runKey(document, inputs)
  return document.whatIf?.rounds.find(
    (round) => runKey(document, inputsOfRound(document, round)) === key,
  )
}
