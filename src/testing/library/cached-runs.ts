/** Runs that several tests of one scenario read. Only the latest scenario's are kept, because traces are large. */

import { planPlot, plotRequests } from '../../many-runs/lab/plot-plan.ts'
import { plainRun } from '../../many-runs/lab/run-request.ts'
import { runRequests } from '../../many-runs/lab/run-requests.ts'
import { derivedMetrics } from '../../many-runs/search/derive.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { RecordingLevel } from '../../simulation/trace/record.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { RunSummary } from '../../simulation/trace/setup.ts'
import { sweepFigure } from '../../ui/drawing/picture/figures/sweep-figure.ts'
import { fileCleanups } from '../harness/file-cleanups.ts'
import { type Recording, recordRun, type Trial, trial, trialOf } from '../runs/trial.ts'

let latest = { id: '', byDocument: new WeakMap<ScenarioDocument, Map<string, unknown>>() }

/** A cached page must not outlive its file's fake client. */
function forget(): void {
  latest.byDocument = new WeakMap()
}

function resultsOf(document: ScenarioDocument): Map<string, unknown> {
  fileCleanups.add(forget)
  if (latest.id !== document.id) latest = { id: document.id, byDocument: new WeakMap() }
  if (!latest.byDocument.has(document)) latest.byDocument.set(document, new Map())
  return latest.byDocument.get(document)!
}

function keyOf(document: ScenarioDocument, inputs: Partial<RunInputs>, what: string): string {
  const { parameters = {}, seed = document.seed ?? 1, interventions = [] } = inputs
  const faults = interventions.map((each) => Object.entries(each).sort())
  return JSON.stringify([what, plainRun(document, parameters), seed, faults, inputs.horizonNs])
}

/** `what` names the kind of result. */
export function cacheForRun<T>(
  document: ScenarioDocument,
  inputs: Partial<RunInputs>,
  what: string,
  compute: () => T,
): T {
  const [results, key] = [resultsOf(document), keyOf(document, inputs, what)]
  if (!results.has(key)) results.set(key, compute())
  return results.get(key) as T
}

const recorded = (document: ScenarioDocument, inputs: Partial<RunInputs>) =>
  resultsOf(document).get(keyOf(document, inputs, 'trace')) as Trial | undefined

function cachedRecording(
  document: ScenarioDocument,
  inputs: Partial<RunInputs>,
  level: RecordingLevel = 'everything',
): Recording {
  return cacheForRun(document, inputs, level, () => recordRun(document, inputs, level))
}

export function cachedTrial(document: ScenarioDocument, inputs: Partial<RunInputs> = {}): Trial {
  return cacheForRun(document, inputs, 'trace', () => trialOf(cachedRecording(document, inputs)))
}

/** A session makes a longer run with each action, so keeping them all would take quadratic memory. */
const MOST_KEPT_ACTIONS = 3

/** The run that a page asks its worker for. */
export function pageRecording(
  document: ScenarioDocument,
  inputs: RunInputs,
  level: RecordingLevel,
): Recording {
  const isKnown = resultsOf(document).has(keyOf(document, inputs, level))
  const isKept = isKnown || inputs.interventions.length <= MOST_KEPT_ACTIONS
  return (isKept ? cachedRecording : recordRun)(document, inputs, level)
}

/** The first `eventsMax` events of a run. */
export function cachedBeginning(
  document: ScenarioDocument,
  inputs: Partial<RunInputs>,
  eventsMax: number,
): Trial {
  const whole = recorded(document, inputs)
  if (whole && whole.summary.events < eventsMax) return whole
  return cacheForRun(document, inputs, `${eventsMax} events`, () =>
    trial(document, inputs, 'everything', { limits: { eventsMax } }),
  )
}

/** A run's results without its trace. `derived` also runs the other side of each pair metric. */
export function cachedSummary(
  document: ScenarioDocument,
  inputs: Partial<RunInputs>,
  { checks = true, derived = true } = {},
): RunSummary {
  const hasPairs = derived && document.metrics.some(({ pair }) => pair)
  const whole = hasPairs ? undefined : recorded(document, inputs)
  if (whole) return whole.summary
  const options = { derived: hasPairs, ...(checks && { checks }) }
  const simulate = () => trial(document, inputs, 'nothing', options).summary
  return cacheForRun(document, inputs, JSON.stringify(options), simulate)
}

/** The sweeps among the named figures. */
export function cachedPlots(document: ScenarioDocument, names: readonly string[] = []) {
  const simulate = (name: string) => {
    const plan = planPlot(document, name.slice('plot:'.length))
    const requests = plotRequests(plan)
    const run = () => runRequests(requests, () => document)
    return sweepFigure(plan, cacheForRun(document, {}, JSON.stringify(requests), run))
  }
  const plots = names.filter((name) => name.startsWith('plot:'))
  return new Map(plots.map((name) => [name, cacheForRun(document, {}, name, () => simulate(name))]))
}

export function cachedDerivedMetrics(document: ScenarioDocument, inputs: RunInputs) {
  return cacheForRun(document, inputs, 'derived', () => derivedMetrics(document, inputs))
}
