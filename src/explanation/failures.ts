/** Finds the invariants that fail in a run but not in its baseline, the most serious first. */
import { hasFailed, type InvariantStatus, invariantsAt } from '../analysis/invariants.ts'
import { indexesOf } from '../analysis/lesson/records.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Context } from './context.ts'
import type { Experiment, ExplainedRun } from './explanation.ts'

export const failuresIn = ({ model }: ExplainedRun): InvariantStatus[] =>
  invariantsAt(model, model.trace.length).filter(hasFailed)

export function newFailures({ run, baseline }: Experiment): InvariantStatus[] {
  const known = baseline ? failuresIn(baseline) : []
  const rank = ({ state, kind }: InvariantStatus): number =>
    (state === 'violated' ? 0 : 2) + Number(kind === 'liveness')
  return failuresIn(run)
    .filter(
      ({ id, state }) =>
        !known.some((each) => each.id === id && [state, 'violated'].includes(each.state)),
    )
    .sort((a, b) => rank(a) - rank(b) || (a.record ?? 0) - (b.record ?? 0))
}

/** The record from which the picture shows the first failure, or NONE if only the end of the run decides it. */
export function failureOf(context: Context, [first]: readonly InvariantStatus[]): RecordIndex {
  const { trace } = context.run.model
  const error = indexesOf(trace, 'protocolFailed')[0] ?? NONE
  const record = first?.record ?? NONE
  const isAtEnd =
    first?.kind === 'liveness' ||
    (first?.state === 'assumption failed' && trace.time(record) >= context.run.summary.simulatedNs)
  // A check may report at a later audit what the picture has shown since an earlier event.
  const since = first && trace.notes?.checks.get(first.id)?.since.get(record)
  const change = context.faults.find(({ isChange }) => isChange)?.at ?? 0
  return Math.min(error, isAtEnd ? NONE : Math.max(since ?? record, Math.min(change, record)))
}

export function isErrorFirst(experiment: Experiment): boolean {
  const [error = NONE] = indexesOf(experiment.run.model.trace, 'protocolFailed')
  return error < (newFailures(experiment)[0]?.record ?? NONE)
}
