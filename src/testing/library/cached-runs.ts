/** Runs that several tests of one scenario read. Only the latest scenario's are kept, because traces are large. */
import type { ScenarioDocument } from '../../document/document.ts'
import { plainRun } from '../../lab/run-request.ts'
import { derivedMetrics } from '../../runner/derive.ts'
import type { RecordingLevel } from '../../trace/record.ts'
import type { RunInputs } from '../../trace/run-inputs.ts'
import { type Trial, trial } from '../trial.ts'

let latest = { id: '', results: new Map<string, unknown>() }

function cached<T>(
  document: ScenarioDocument,
  inputs: Partial<RunInputs>,
  what: string,
  compute: () => T,
): T {
  if (latest.id !== document.id) latest = { id: document.id, results: new Map() }
  const { parameters = {}, seed = document.seed ?? 1, interventions = [] } = inputs
  const key = JSON.stringify([what, document, plainRun(document, parameters), seed, interventions])
  if (!latest.results.has(key)) latest.results.set(key, compute())
  return latest.results.get(key) as T
}

export function cachedTrial(
  document: ScenarioDocument,
  inputs: Partial<RunInputs> = {},
  level: RecordingLevel = 'everything',
): Trial {
  return cached(document, inputs, level, () => trial(document, inputs, level))
}

export function cachedDerivedMetrics(document: ScenarioDocument, inputs: RunInputs) {
  return cached(document, inputs, 'derived', () => derivedMetrics(document, inputs))
}
