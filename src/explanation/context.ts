/** What the parts of an explanation all need to know about an experiment. */
import { readyNs } from '../scenario/document/by-hand.ts'
import { runKey } from '../scenario/document/story/pictures.ts'
import { isCall } from '../simulation/trace/calls.ts'
import type { Cursor } from '../simulation/trace/cursor.ts'
import type { RecordIndex } from '../simulation/trace/record.ts'
import type { Decision } from '../simulation/trace/work.ts'
import { newDecisions } from './decisions.ts'
import { inOrder, type PictureEvent, pictureEventsOf } from './events.ts'
import type { Experiment, ExplainedRun } from './explanation.ts'
import { addedTo, type Fault, faultsOf } from './faults.ts'
import { changeOf, operationsOf, type Pair, pairsOf } from './operations.ts'

export interface Context extends Experiment {
  readonly faults: readonly Fault[]
  /** Those of the faults that the baseline lacks, with the user's calls. */
  readonly entries: readonly Fault[]
  /** The instant from which the run differs from its baseline. */
  readonly changeNs: number
  readonly pairs: readonly Pair[]
  /** The decisions that the baseline lacks. */
  readonly decisions: readonly Decision[]
  /** The operation of each of the user's calls. */
  readonly asked: ReadonlyMap<Fault, Pair>
  /** All that the picture shows, with the faults, in order. */
  readonly events: readonly PictureEvent[]
}

/** Finds the operation that each of the user's calls asks for: the next one on its machine, preferably with the call's text as its label. */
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

/** The instant of the user's first entry, or 0 if a value differs too. A run by hand begins when its system is ready. */
function changeNsOf({ document, run, baseline }: Experiment): number {
  if (!baseline) return readyNs(document, run.inputs)
  const [own, usual] = [run, baseline].map(({ inputs }) =>
    runKey(document, { ...inputs, interventions: [] }),
  )
  const times = addedTo(baseline, run).map(({ time }) => time)
  return own === usual && times.length > 0 ? Math.min(...times) : 0
}

export function contextOf(experiment: Experiment): Context {
  const { run, baseline } = experiment
  // The loss of a multicast is placed at its last receiver. If “Why?” asks about an earlier receiver, it moves there.
  const faults = faultsOf(run, baseline).map((fault) => {
    const copy = fault.item?.arrivals.find(({ at, lost }) => lost && at === experiment.subject)
    return copy && copy.at < fault.at && copy.at > fault.record && fault.drawn.includes(copy.at)
      ? { ...fault, at: copy.at }
      : fault
  })
  const changeNs = changeNsOf(experiment)
  return {
    ...experiment,
    changeNs,
    faults,
    entries: faults.filter(({ isChange }) => isChange),
    asked: askedPairs(run, faults),
    pairs: pairsOf(run, baseline),
    decisions: newDecisions(run.model, baseline?.model, changeNs),
    events: [...pictureEventsOf(run.model), ...faults].sort(inOrder),
  }
}

/** The cursor after all records of a record's instant, so that a step never stops inside a handler. */
export const cursorAfter = ({ run }: Context, record: RecordIndex): Cursor => ({
  time: run.model.trace.time(record),
  ordinal: -1,
})
