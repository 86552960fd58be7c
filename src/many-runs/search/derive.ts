/**
 * Metrics that no single run gives: the value of a parameter at which a run's metric first exceeds a number, and what
 * is counted over every cut.
 */

import type {
  CrashPointCount,
  MetricSpec,
  ScenarioDocument,
} from '../../scenario/document/document.ts'
import { runScenario } from '../../scenario/runner/run.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { enumerate, tryCrashPoints } from './crash-points.ts'
import { countsOf } from './results/crash-points.ts'

type Metrics = Record<string, number | null>

/** Runs the sweeps of a document around one run; `alive` is told as they go. Null where the whole range stays at or below the number. */
export function derivedMetrics(
  document: ScenarioDocument,
  inputs: RunInputs,
  alive: () => void = () => {},
): Metrics {
  const found: Metrics = {}
  for (const part of document.metrics)
    if (part.finds) found[part.name] = find(document, inputs, part, alive)
  return { ...found, ...overCrashPoints(document, inputs, alive) }
}

/** One enumeration for all metrics that count over every cut. */
function overCrashPoints(
  document: ScenarioDocument,
  inputs: RunInputs,
  alive: () => void,
): Metrics {
  const parts = document.metrics.filter(({ cuts: crashPoints }) => crashPoints !== undefined)
  if (parts.length === 0) return {}
  const counts = countsOf(tryCrashPoints(document, enumerate(document, inputs, false), alive))
  const of: Readonly<Record<CrashPointCount, number>> = {
    instants: counts.instants,
    states: counts.states,
    'broken-states': counts.brokenStates,
    'broken-runs': counts.brokenRuns,
  }
  return Object.fromEntries(
    parts.map(({ name, cuts: crashPoints }) => [name, of[crashPoints as CrashPointCount]]),
  )
}

/** By halving, to one unit of the parameter; the metric must not fall again as the parameter grows. */
function find(
  document: ScenarioDocument,
  inputs: RunInputs,
  { finds }: MetricSpec,
  alive: () => void,
): number | null {
  const turned = document.switches.find(({ key }) => key === finds?.switch)
  if (!finds || turned?.kind !== 'number') return null
  const exceeds = (value: number): boolean => {
    alive()
    const parameters = { ...inputs.parameters, ...finds.overrides, [finds.switch]: value }
    const { metrics } = runScenario(
      document,
      { ...inputs, parameters, interventions: [] },
      { level: 'nothing' },
      { heartbeat: alive },
    )
    return Number(metrics[finds.metric] ?? 0) > finds.above
  }
  let below = turned.min
  let above = turned.max
  if (exceeds(below)) return below
  if (!exceeds(above)) return null
  while (above - below > 1) {
    const middle = Math.floor((below + above) / 2)
    if (exceeds(middle)) above = middle
    else below = middle
  }
  return above
}
