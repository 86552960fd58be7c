/** The runs in which a view is compared with the trace: a lesson's own, and each of those with a fault of its “What if?” map. */

import { NS_PER_MS } from '../../base/time-units.ts'
import type { ExplainedRun } from '../../explanation/explanation.ts'
import { faultPointsOf, stretchOf } from '../../explanation/fault-points.ts'
import { recordRun } from '../../many-runs/what-if/recorded-run.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { FAULT_KINDS } from '../../scenario/document/fault-kinds.ts'
import { roundOf } from '../../scenario/document/story/case-rounds.ts'
import { namedInputs, runKey } from '../../scenario/document/story/pictures.ts'
import {
  type Episode,
  interventionName,
  type RunInputs,
  withFault,
} from '../../simulation/trace/run-inputs.ts'
import { spreadCases, sweepCases } from '../harness/sweep-size.ts'

export interface TriedRun extends ExplainedRun {
  /** The lesson, its run and the added faults, as the command line takes them. */
  readonly name: string
}

const OUTAGE_NS = 300 * NS_PER_MS
/** A machine that waits for a crashed one may repeat its message for an hour. This time after the last fault is well past every timeout. */
export const AFTERMATH_NS = 10_000 * NS_PER_MS

/** The default run and the named ones, each once. */
function ownRuns(document: ScenarioDocument): [name: string, inputs: RunInputs][] {
  const all: [string, RunInputs][] = [['default', defaultInputs(document)]]
  for (const { id } of document.runs ?? []) all.push([id, namedInputs(document, id)])
  return [...new Map(all.map((each) => [runKey(document, each[1]), each])).values()]
}

/** A list for each kind of fault, and one of crashes that a restart follows. */
function faultsOf(document: ScenarioDocument, { model, inputs }: ExplainedRun): Episode[][] {
  const round = stretchOf(model, roundOf(document, inputs))
  return FAULT_KINDS.flatMap((kind) => {
    const faults = faultPointsOf(model, kind, round).map(({ fault }) => fault)
    const alone = faults.map((fault) => [fault])
    const restarted = faults.map(
      (fault): Episode => [fault, { ...fault, action: 'reboot', time: fault.time + OUTAGE_NS }],
    )
    return kind === 'crash' ? [alone, restarted] : [alone]
  })
}

/**
 * `faults` says how many of each kind are added to each run. The runs come one at a time, because traces are large.
 * With `takeTurns`, the tiers add faults to only a fifth of the runs.
 * With `aftermathNs`, a run with added faults ends at most that long after its last intervention.
 */
export async function* runsAndFaults(
  document: ScenarioDocument,
  faults: { readonly tiers: number; readonly full?: number; readonly takeTurns?: boolean },
  aftermathNs?: number,
): AsyncGenerator<TriedRun> {
  const sizes = { full: Number.POSITIVE_INFINITY, ...faults }
  const runs = ownRuns(document)
  const struck = new Map(faults.takeTurns ? sweepCases(runs) : runs)
  for (const [id, inputs] of runs) {
    const run = await recordRun(document, inputs)
    yield { ...run, name: `${document.id} ${id}` }
    if (!struck.has(id)) continue
    for (const [kind, all] of faultsOf(document, run).entries())
      for (const episode of spreadCases(all, sizes, `${id} ${kind}`)) {
        const name = [document.id, id, ...episode.map(interventionName)].join(' ')
        const lastNs = Math.max(...[...run.interventions, ...episode].map(({ time }) => time))
        const end = aftermathNs ? { untilNs: lastNs + aftermathNs } : {}
        const faulty = episode.reduce(withFault, inputs)
        const tried = await recordRun(document, faulty, undefined, undefined, end)
        yield { ...tried, name }
      }
  }
}
