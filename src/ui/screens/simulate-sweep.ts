/** Runs a scenario's sweep in the worker pool. Only lessons that show one load this. */
import type { Figure } from '../../analysis/lesson/figure.ts'
import type { ScenarioDocument } from '../../document/document.ts'
import { planPlot, plotRequests } from '../../lab/plot-plan.ts'
import type { RunResult } from '../../lab/run-request.ts'
import { runAll } from '../../worker/client-pool.ts'
import { sweepFigure } from '../lesson/figures/sweep-figure.ts'

export async function simulateSweep(
  document: ScenarioDocument,
  id: string,
  signal: AbortSignal,
): Promise<Figure> {
  signal.throwIfAborted()
  const plan = planPlot(document, id)
  const results = new Map<string, RunResult>()
  const jobs = plotRequests(plan).map((request) => ({ request, document }))
  await new Promise<void>((ended) => {
    const cancel = runAll(jobs, { answered: (key, result) => results.set(key, result), ended })
    signal.addEventListener('abort', cancel)
  })
  return sweepFigure(plan, results)
}
