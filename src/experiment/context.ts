/** What the parts of an explanation all need to know about an experiment. */
import { isCall } from '../trace/calls.ts'
import type { Cursor } from '../trace/cursor.ts'
import type { RecordIndex } from '../trace/record.ts'
import { type Difference, differenceOf } from './difference.ts'
import type { Experiment, ExplainedRun } from './explanation.ts'
import { type Fault, faultsOf } from './faults.ts'
import { changeOf, operationsOf, type Pair } from './operations.ts'
import { TriggerGraph } from './triggers.ts'

export interface Context extends Experiment {
  readonly faults: readonly Fault[]
  /** The operation of each of the user's calls. */
  readonly asked: ReadonlyMap<Fault, Pair>
  readonly difference: Difference
  readonly graph: TriggerGraph
}

/** In the order of the calls. A call's operation begins at the call's record, or else is the next on its machine. */
export function askedPairs(run: ExplainedRun, faults: readonly Fault[]): Map<Fault, Pair> {
  const calls = faults.filter(({ intervention, isChange }) => isChange && isCall(intervention))
  const free = new Set(calls.length > 0 ? operationsOf(run) : [])
  const found = new Map<Fault, Pair>()
  for (const call of calls) {
    const later = [...free].filter(
      ({ host, start }) =>
        host === call.node?.host &&
        start >= call.at &&
        !calls.some(({ at }) => at === start && at !== call.at),
    )
    const after = later.find(({ label }) => label === call.intervention.text) ?? later[0]
    if (after && free.delete(after))
      found.set(call, { before: undefined, after, change: changeOf(undefined, after) })
  }
  return found
}

export function contextOf(experiment: Experiment): Context {
  const { run, baseline } = experiment
  // A lost multicast is shown at its last copy, but a question may be about an earlier one.
  const faults = faultsOf(run, baseline).map((fault) => {
    const copy = fault.item?.arrivals.find(({ at, lost }) => lost && at === experiment.subject)
    return copy && copy.at < fault.at && copy.at > fault.record && fault.drawn.includes(copy.at)
      ? { ...fault, at: copy.at }
      : fault
  })
  const difference = differenceOf(run.model, baseline?.model)
  const graph = new TriggerGraph(run.model, faults)
  return { ...experiment, faults, asked: askedPairs(run, faults), difference, graph }
}

/** A handler is atomic, so a step shows all of an instant. */
export const cursorAfter = ({ run }: Context, record: RecordIndex): Cursor => ({
  time: run.model.trace.time(record),
  ordinal: -1,
})
