/** Compares a run with its baseline: what the user changed, and how the operations pair. */

import type { Item } from '../../analysis/lesson/model.ts'
import { groupBy } from '../../base/group-by.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import type { ExplainedRun } from '../../explanation/explanation.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { isByHand } from '../../simulation/trace/calls.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE } from '../../simulation/trace/record.ts'
import {
  type Intervention,
  interventionName,
  isFromTerminal,
} from '../../simulation/trace/run-inputs.ts'
import type { Decision, Operation } from '../../simulation/trace/work.ts'

export interface Runs {
  readonly document: ScenarioDocument
  readonly run: ExplainedRun
  /** A run by hand has none. */
  readonly baseline: ExplainedRun | null
}

export interface Timed extends Operation {
  readonly index: number
  readonly machine: string
  /** Such as “A’s read”. */
  readonly name: string
  readonly startNs: number
  /** Infinite while it waits. */
  readonly endNs: number
}

export interface Pair {
  readonly before: Timed | undefined
  readonly after: Timed | undefined
}

export interface Comparison {
  /** The user's faults and calls. */
  readonly entries: readonly Intervention[]
  /** Whether a parameter or the seed differs. */
  readonly hasNewValue: boolean
  /** When the first change is made. By hand, that is when the system is ready. */
  readonly changeNs: number
  readonly operations: readonly Timed[]
  readonly usual: readonly Timed[]
  readonly pairs: readonly Pair[]
  /** The pairs whose fates differ, apart from those that the end of a run leaves open. */
  readonly changed: readonly Pair[]
  readonly newDecisions: readonly Decision[]
  /** Those that the lesson draws or a decision sends. A typed session has summaries instead. */
  readonly messages: readonly Item[]
  /** The checks that only the run violates. */
  readonly newViolations: readonly string[]
}

function timed({ model }: ExplainedRun): Timed[] {
  const { trace } = model
  const { operations } = model.work()
  return operations.map((each, index) => {
    const [machine, startNs] = [trace.nameOf(each.host), trace.time(each.start)]
    return {
      ...each,
      ...{ index, machine, startNs, name: `${machine}’s ${each.label}` },
      endNs: each.end === NONE ? Number.POSITIVE_INFINITY : trace.time(each.end),
    }
  })
}

function paired(operations: readonly Timed[], usual: readonly Timed[]): Pair[] {
  const keyOf = ({ isShared, label, name }: Timed): string => (isShared ? label : name)
  const waiting = groupBy(usual.toReversed(), keyOf)
  const pairs = operations.map((after) => ({ before: waiting.get(keyOf(after))?.pop(), after }))
  return [...pairs, ...[...waiting.values()].flat().map((before) => ({ before, after: undefined }))]
}

function changedAmong(
  pairs: readonly Pair[],
  run: ExplainedRun,
  baseline: ExplainedRun | null,
): Pair[] {
  const longest = pairs
    .flatMap(({ before, after }) => [before, after])
    .reduce(
      (most, each) => (each?.state === 'done' ? Math.max(most, each.endNs - each.startNs) : most),
      0,
    )
  const isLate = ({ startNs }: Timed, { summary }: ExplainedRun): boolean =>
    summary.endReason !== 'quiescent' && summary.simulatedNs - startNs <= longest
  const isUnderWay = (each: Timed, its: ExplainedRun): boolean =>
    each.state === 'waiting' &&
    its.summary.endReason !== 'quiescent' &&
    (each.isUnderWay ?? isLate(each, its))
  const isOnlyDelayed = ({ machine, host, isShared }: Timed): boolean => {
    if (isShared || run.summary.endReason === 'quiescent') return false
    if (run.model.outages.some((each) => each.host === host)) return false
    const own = pairs.filter(({ after }) => after?.machine === machine)
    const last = own.at(-1)
    return (
      own.every((each) => hasSameFate(each) && !!each.after && isGood(each.after)) &&
      (last?.after?.endNs ?? 0) > (last?.before?.endNs ?? 0)
    )
  }
  const isPrevented = ({ host, startNs, isShared }: Timed): boolean => {
    const outage = run.model.outages.findLast((each) => each.host === host)
    return !isShared && outage?.end === NONE && run.model.trace.time(outage.at) <= startNs
  }
  const isLeftOpen = ({ before, after }: Pair): boolean => {
    if (!after)
      return !!before && !isPrevented(before) && (isLate(before, run) || isOnlyDelayed(before))
    if (isUnderWay(after, run)) return true
    return (
      !!baseline && isGood(after) && (before ? isUnderWay(before, baseline) : isLate(after, run))
    )
  }
  return pairs.filter((each) => !hasSameFate(each) && !isLeftOpen(each))
}

/** Those that a machine states more often after the change than it does in the baseline. */
function newDecisionsOf(
  run: ExplainedRun,
  baseline: ExplainedRun | null,
  changeNs: number,
): Decision[] {
  const balance = new Map<string, number>()
  const count = ({ model: { trace, work } }: ExplainedRun, by: number): [string, Decision][] =>
    work().decisions.flatMap((each): [string, Decision][] => {
      const isOfFault = trace.kind(each.at) === Kind.crash || trace.kind(each.at) === Kind.isolated
      if (each.isTiming || isOfFault || trace.time(each.at) < changeNs) return []
      const key = [trace.nameOf(each.host), each.act, each.reason].join('|')
      balance.set(key, (balance.get(key) ?? 0) + by)
      return [[key, each]]
    })
  if (baseline) count(baseline, -1)
  return count(run, 1).flatMap(([key, each]) => ((balance.get(key) ?? 0) > 0 ? each : []))
}

function messagesOf({ model, inputs }: ExplainedRun): Item[] {
  const summaries = inputs.interventions.some(isFromTerminal) ? model.overview?.all : undefined
  const items = summaries ?? [...model.unfolded.all, ...model.decidedMessages()]
  return items.filter(({ type }) => type === 'message')
}

export function compare({ document, run, baseline }: Runs): Comparison {
  // The user may repeat one of the baseline's faults exactly.
  const known = groupBy(baseline?.inputs.interventions ?? [], interventionName)
  const entries = run.inputs.interventions.filter(
    (each) => !known.get(interventionName(each))?.pop(),
  )
  const valuesOf = ({ inputs }: ExplainedRun): string =>
    JSON.stringify([inputs.seed, Object.entries(inputs.parameters).sort()])
  const hasNewValue = !!baseline && valuesOf(run) !== valuesOf(baseline)
  const [operations, usual] = [timed(run), baseline ? timed(baseline) : []]
  const violated = new Set(baseline?.summary.violations.map(({ check }) => check))
  const pairs = paired(operations, usual)
  const entryNs = Math.min(...entries.map(({ time }) => time))
  const readyNs = isByHand(run.inputs.parameters) ? (document.byHand?.readyMs ?? 0) * NS_PER_MS : 0
  const changeNs = !baseline ? Math.min(readyNs, entryNs) : hasNewValue ? 0 : entryNs
  return {
    ...{ entries, hasNewValue, operations, usual, pairs, changeNs },
    messages: messagesOf(run),
    changed: changedAmong(pairs, run, baseline),
    newDecisions: newDecisionsOf(run, baseline, changeNs),
    newViolations: run.summary.violations
      .map(({ check }) => check)
      .filter((id) => !violated.has(id)),
  }
}

export const isGood = ({ state, isWrong }: Operation): boolean => state === 'done' && !isWrong

export const hasSameFate = ({ before, after }: Pair): boolean =>
  before?.state === after?.state &&
  before?.result === after?.result &&
  !before?.isWrong === !after?.isWrong

export const fateOf = (operation: Timed | undefined): string =>
  operation ? `${operation.state} (${operation.result})` : 'absent'
