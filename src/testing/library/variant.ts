import { applyMutation, parseFault } from '../../many-runs/search/mutants.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import type { RunSummary } from '../../simulation/trace/setup.ts'
import { trial } from '../runs/trial.ts'
import { cachedSummary, cacheForRun } from './cached-runs.ts'
import type { RunVariant } from './settings.ts'

/** `derived` also runs the other side of each pair metric. */
export function runVariant(
  scenario: string | ScenarioDocument,
  { parameters = {}, faults = [], seed, overrides }: RunVariant,
  derived = true,
): RunSummary {
  const document = typeof scenario === 'string' ? libraryDocument(scenario) : scenario
  const inputs = {
    seed: seed ?? document.seed ?? 1,
    parameters,
    interventions: faults.map(parseFault),
  }
  if (!overrides) return cachedSummary(document, inputs, { derived })
  const options = { checks: true, derived, mutate: (bound) => applyMutation(bound, overrides) }
  const simulate = () => trial(document, inputs, 'nothing', options).summary
  return cacheForRun(document, inputs, JSON.stringify([overrides, derived]), simulate)
}
