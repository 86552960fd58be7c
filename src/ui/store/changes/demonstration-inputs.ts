/** The run that the author of a rule has chosen for one of its demonstrations. */
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { declaredRules, exampleOf, needOf } from '../../../scenario/document/rules/rule-runs.ts'
import type { Demonstration } from '../../../sharing/links/state.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'

/** Undefined if the scenario has no such run, as after a link from another release. */
export function demonstrationInputs(
  document: ScenarioDocument,
  { rule, kind }: Demonstration,
  shown: RunInputs | null,
): RunInputs | undefined {
  if (kind !== 'example') return needOf(document, rule, shown)?.[kind].inputs
  return declaredRules(document).some(({ id }) => id === rule)
    ? exampleOf(document, rule)
    : undefined
}
