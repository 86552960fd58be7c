/** Runs a scenario's sweep in the worker pool. Only lessons that show one load this. */
import type { Figure } from '../../../analysis/lesson/figure.ts'
import { planPlot, plotRequests } from '../../../many-runs/lab/plot-plan.ts'
import { keyOf, type RunResults } from '../../../many-runs/lab/run-request.ts'
import type { RunResult } from '../../../many-runs/lab/run-result.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import type { Values } from '../../../scenario/document/parameters.ts'
import { type PoolJob, runAll } from '../../../worker/client-pool.ts'
import { sweepFigure } from '../../drawing/picture/figures/sweep-figure.ts'
import { describeValues } from '../changes/values.ts'

/** Plots of different metrics over the same runs simulate them once. A signal belongs to one document. */
const started = new WeakMap<AbortSignal, Map<string, Promise<RunResults>>>()

function simulate(jobs: readonly PoolJob[], signal: AbortSignal): Promise<RunResults> {
  const results = new Map<string, RunResult>()
  return new Promise((resolve) => {
    const cancel = runAll(jobs, {
      answered: (key, result) => results.set(key, result),
      ended: () => resolve(results),
    })
    signal.addEventListener('abort', cancel)
  })
}

export async function simulateSweep(
  document: ScenarioDocument,
  id: string,
  values: Values,
  signal: AbortSignal,
): Promise<Figure> {
  signal.throwIfAborted()
  const sweeps = (document.sweeps ?? []).map((each) => ({
    ...each,
    set: { ...each.set, ...values },
  }))
  const plan = planPlot({ ...document, sweeps }, id)
  const jobs = plotRequests(plan).map((request) => ({ request, document }))
  const key = jobs.map(({ request }) => keyOf(request)).join()
  const known = started.get(signal) ?? new Map<string, Promise<RunResults>>()
  const results = known.get(key) ?? simulate(jobs, signal)
  started.set(signal, known.set(key, results))
  // The author's title may name a value that the user has replaced.
  const taken = describeValues(document, values)
  const title = taken ? `${plan.metrics[0]?.label}, with ${taken}` : plan.title
  return sweepFigure({ ...plan, title }, await results)
}
