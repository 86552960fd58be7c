/**
 * Tries a map's faults in the words of the page's experiment. That compares a run with one that lacks all of the user's
 * changes, while the map tells its windows apart by what the one added fault changes.
 */

import { explain } from '../../explanation/explain.ts'
import type { ExplainedRun } from '../../explanation/explanation.ts'
import type { FaultPoint } from '../../explanation/fault-points.ts'
import { sessionBaseline } from '../../explanation/session-baseline.ts'
import { runKey } from '../../scenario/document/story/pictures.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { RECORDED_EVENTS_MAX } from '../search/attempt.ts'
import { type FaultMap, outcomeOf, runWith, tooLongOutcome, withWords } from './fault-map.ts'
import { recordRun, withOmissions } from './recorded-run.ts'
import { addedAt, type FaultOutcome, type MapJob } from './results/windows.ts'

export function triesAsShown(
  map: FaultMap,
  { baseline: given, showsCode }: MapJob,
): (index: number) => Promise<FaultOutcome> {
  const { document } = map
  const { whatIf: _cases, ...withoutCases } = document
  const baselines = new Map([[runKey(document, map.baseline.inputs), map.baseline]])
  const simulate = async (inputs: RunInputs): Promise<ExplainedRun> =>
    baselines.get(runKey(document, inputs)) ?? recordRun(document, inputs, RECORDED_EVENTS_MAX)
  const tryPoint = async (index: number): Promise<FaultOutcome> => {
    const run = await runWith(map, ...addedAt(map.points[index] as FaultPoint))
    const baseline = await simulate(given ?? sessionBaseline(run.inputs))
    baselines.set(runKey(document, baseline.inputs), baseline)
    const isSame = baseline === map.baseline
    const outcome = outcomeOf(isSame ? map : { ...map, document: withoutCases }, run)
    const isViolation = outcome.verdict === 'violation'
    if (isSame && !(showsCode && isViolation)) return outcome
    const experiment = withOmissions({ document, run, baseline, showsCode }, RECORDED_EVENTS_MAX)
    const shown = explain(experiment)?.steps.at(-1)
    return shown ? withWords(outcome, shown) : outcome
  }
  return (index) => tryPoint(index).catch(tooLongOutcome)
}
