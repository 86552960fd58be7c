/** Runs that several tests of one scenario read. Only the latest scenario's are kept, because traces are large. */
import type { ScenarioDocument } from '../../document/document.ts'
import { planPlot, plotRequests } from '../../lab/plot-plan.ts'
import { plainRun } from '../../lab/run-request.ts'
import { derivedMetrics } from '../../runner/derive.ts'
import { runRequests } from '../../runner/run-requests.ts'
import type { RecordingLevel } from '../../trace/record.ts'
import type { RunInputs } from '../../trace/run-inputs.ts'
import { sweepFigure } from '../../ui/lesson/figures/sweep-figure.ts'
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

/** The sweeps among the named figures. */
export function cachedPlots(document: ScenarioDocument, names: readonly string[] = []) {
  const simulate = (name: string) => {
    const plan = planPlot(document, name.slice('plot:'.length))
    return sweepFigure(
      plan,
      runRequests(plotRequests(plan), () => document),
    )
  }
  const plots = names.filter((name) => name.startsWith('plot:'))
  return new Map(plots.map((name) => [name, cached(document, {}, name, () => simulate(name))]))
}

export function cachedDerivedMetrics(document: ScenarioDocument, inputs: RunInputs) {
  return cached(document, inputs, 'derived', () => derivedMetrics(document, inputs))
}
