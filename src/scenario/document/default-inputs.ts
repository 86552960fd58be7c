import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { ScenarioDocument } from './document.ts'
import { horizonOf } from './horizon.ts'

/** The run of a scenario as its document has it: default parameters and seed, and no added faults. */
export function defaultInputs({
  id,
  revision,
  seed = 1,
  ...rest
}: Pick<ScenarioDocument, 'id' | 'revision' | 'seed' | 'horizonNs'>): RunInputs {
  return { scenario: id, revision, parameters: {}, seed, interventions: [], ...horizonOf(rest) }
}
