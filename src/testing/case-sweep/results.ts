/** Looks for green windows whose runs violate safety. It judges by the run's summary, which the map's own code does not read for that. */

import type { ExplainedRun } from '../../explanation/explanation.ts'
import { faultMapOf, outcomeOf, runWith } from '../../many-runs/what-if/fault-map.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { FAULT_KINDS } from '../../scenario/document/fault-kinds.ts'
import { namedInputs, runKey, runOfStep } from '../../scenario/document/story/pictures.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'

/** The different runs that a lesson's steps show, by name. */
function stepRuns(document: ScenarioDocument): [string, RunInputs][] {
  const runs = document.story.map((step): [string, RunInputs] => {
    const id = runOfStep(document, step)
    return id === null ? ['default', defaultInputs(document)] : [id, namedInputs(document, id)]
  })
  return [...new Map(runs.map((run) => [runKey(document, run[1]), run])).values()]
}

/** At most `most` elements, at even distances. */
export function spread<T>(all: readonly T[], most: number): readonly T[] {
  if (all.length <= most) return all
  return Array.from(
    { length: most },
    (_, i) => all[Math.floor(((i + 0.5) * all.length) / most)] as T,
  )
}

function unsafeIn({ model, summary }: ExplainedRun): string | undefined {
  const goals = model.setup.checks.filter(({ kind }) => kind === 'liveness').map(({ id }) => id)
  return summary.violations.find(({ check }) => !goals.includes(check))?.says
}

export interface ResultSweep {
  /** How many faults have each result. */
  readonly counts: Record<string, number>
  readonly problems: string[]
}

/** Tries up to `most` faults of each kind in each step's run. A test passes a flawed `judged`, to see the sweep fail. */
export async function sweepResults(
  document: ScenarioDocument,
  most: number,
  judged = outcomeOf,
): Promise<ResultSweep> {
  const sweep: ResultSweep = { counts: {}, problems: [] }
  for (const [name, inputs] of stepRuns(document))
    for (const kind of FAULT_KINDS) {
      const map = await faultMapOf(document, inputs, kind)
      for (const { fault } of spread(map.points, most)) {
        const run = await runWith(map, fault)
        const { result } = judged(map, run)
        const violation = unsafeIn(run)
        sweep.counts[result] = (sweep.counts[result] ?? 0) + 1
        if (violation !== undefined && result !== 'wrong')
          sweep.problems.push(`${name} ${formatIntervention(fault)} is “${result}”: ${violation}`)
      }
    }
  return sweep
}
