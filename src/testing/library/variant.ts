import { libraryDocument } from '../../registry/catalogue.ts'
import { mutated, parseFault } from '../../runner/mutants.ts'
import { defaultInputs, runScenario } from '../../runner/run.ts'
import type { RunSummary } from '../../trace/setup.ts'
import type { RunVariant } from './settings.ts'

export function runVariant(
  id: string,
  { parameters = {}, faults = [], seed, overrides }: RunVariant,
): RunSummary {
  const document = libraryDocument(id)
  const defaults = defaultInputs(document)
  const inputs = {
    ...defaults,
    seed: seed ?? defaults.seed,
    parameters,
    interventions: faults.map(parseFault),
  }
  const mutation = overrides && { mutate: (bound) => mutated(bound, overrides) }
  return runScenario(document, inputs, { level: 'nothing', checks: true, ...mutation })
}
