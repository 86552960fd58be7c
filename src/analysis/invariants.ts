/** The status of a run's invariants at the cursor. */

import { countBelow } from '../base/search.ts'
import { Kind } from '../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { CheckSetup, RunSetup } from '../simulation/trace/setup.ts'
import type { Trace } from '../simulation/trace/trace.ts'
import { indexesOf } from './lesson/records.ts'
import { replaceTransactionIds } from './wording/transaction-names.ts'

/** Every check is a property of the whole run, so it "holds" only once the run has ended. */
export type InvariantState =
  | 'not tested yet'
  | 'not exercised in this run'
  | 'not violated so far'
  | 'pending'
  | 'met so far'
  | 'holds'
  | 'no violation'
  | 'not judged'
  | 'assumption failed'
  | 'violated'

export interface InvariantStatus extends CheckSetup {
  readonly state: InvariantState
  /** Why it is violated or not judged, or which assumption failed. */
  readonly sentence: string | null
  /** The known limit's name, when an assumption failed. */
  readonly limit: string | null
  /** The first record that put it in this state. It lies before the cursor. */
  readonly record: RecordIndex | null
  readonly times: number
}

/** One invariant in each compared run; null where a run does not check it. */
export interface ComparedInvariant extends CheckSetup {
  readonly statuses: readonly (InvariantStatus | null)[]
}

interface Run {
  readonly trace: Trace
  readonly setup: RunSetup
}

/** The first run's invariants, then those that only later runs check. `prefix` counts records before the cursor. */
export function compareInvariants(
  runs: readonly (Run & { readonly prefix: number })[],
): readonly ComparedInvariant[] {
  const all = runs.map((run) => invariantsAt(run, run.prefix))
  const checks = new Map(
    runs.flatMap(({ setup }) => setup.checks).map((check) => [check.id, check]),
  )
  return [...checks.values()].map((check) => ({
    ...check,
    statuses: all.map((statuses) => statuses.find(({ id }) => id === check.id) ?? null),
  }))
}

/** What the checks have reported before the record `from` is left out. */
export function invariantsAt(run: Run, prefix: number, from = 0): readonly InvariantStatus[] {
  return run.setup.checks.map((check) => statusAt(run.trace, check, prefix, from))
}

/** The worst outcome so far wins, so a check never returns to "holds". */
const WORST_FIRST = [
  ['violation', 'violated'],
  ['limit', 'assumption failed'],
] as const

function statusAt(trace: Trace, check: CheckSetup, prefix: number, from: number): InvariantStatus {
  const entity = trace.find(check.id)
  const all = entity === NONE ? [] : trace.recordsOf(entity).filter((record) => record >= from)
  const records = all.filter((record) => record < prefix)
  const early = shownEarly(trace, check, all, prefix)
  if (early) return early
  for (const [kind, state] of WORST_FIRST) {
    const found = records.filter((record) => trace.kind(record) === Kind[kind])
    const [record] = found
    if (record === undefined) continue
    const limit = kind === 'limit' ? trace.field(record, kind, 'limit') : null
    const sentence = replaceTransactionIds(trace, trace.field(record, kind, 'explanation'))
    return { ...check, state, sentence, limit, record, times: found.length }
  }
  const reason = prefix >= trace.length && trace.notes?.checks.get(check.id)?.notJudged?.says
  if (reason)
    return { ...check, state: 'not judged', sentence: reason, limit: null, record: null, times: 0 }
  const noted = trace.notes?.checks.get(check.id)?.exercisedBy ?? prefix
  const written = records.find((each) => trace.kind(each) === Kind.exercised) ?? null
  const record = noted >= from && noted < prefix ? noted : written
  const state = unfailedState(trace, check, prefix, record !== null)
  return { ...check, state, sentence: null, limit: null, record, times: 0 }
}

/** A check reports after the event, or even at a later audit. The picture shows the violation from the event on. */
function shownEarly(
  trace: Trace,
  check: CheckSetup,
  records: readonly RecordIndex[],
  prefix: number,
): InvariantStatus | null {
  const violation = records.find((record) => trace.kind(record) === Kind.violation)
  if (violation === undefined || violation < prefix || check.kind === 'liveness') return null
  const event = [trace.because(violation), trace.cause(violation)].find(
    (record) => record !== NONE && trace.time(record) === trace.time(violation),
  )
  const record = trace.notes?.checks.get(check.id)?.since.get(violation) ?? event ?? NONE
  if (record >= prefix) return null
  const sentence = replaceTransactionIds(trace, trace.field(violation, 'violation', 'explanation'))
  return { ...check, state: 'violated', sentence, limit: null, record, times: 1 }
}

/** The picture may show an operation as finished a few records before the check hears of it, in the same instant. */
function isMet(trace: Trace, { id }: CheckSetup, prefix: number): boolean {
  const turns = trace.notes?.checks.get(id)?.turns ?? []
  const passed = countBelow(turns, prefix)
  const next = turns[passed]
  if (passed % 2 === 1) return true
  return next !== undefined && prefix > 0 && trace.time(next) === trace.time(prefix - 1)
}

/** Before the end, this does not reveal what the rest of the run contains. */
function unfailedState(
  trace: Trace,
  check: CheckSetup,
  prefix: number,
  isExercised: boolean,
): InvariantState {
  const { kind } = check
  if (!trace.isWhole || prefix < trace.length) {
    if (kind === 'liveness') return isMet(trace, check, prefix) ? 'met so far' : 'pending'
    return isExercised ? 'not violated so far' : 'not tested yet'
  }
  if (!isExercised) return 'not exercised in this run'
  // A run that was stopped at a limit may have left operations unfinished.
  if (kind !== 'liveness' || cameToRest(trace)) return 'holds'
  return isMet(trace, check, prefix) ? 'met so far' : 'not violated so far'
}

function cameToRest(trace: Trace): boolean {
  // A protocol's liveness is judged at the end of its run, whatever timers are left.
  if (indexesOf(trace, 'handlerRan').length > 0) return true
  const end = indexesOf(trace, 'runEnd').at(-1)
  return end !== undefined && trace.field(end, 'runEnd', 'reason') === 'quiescent'
}

/** Nothing tells whether a run has put a Python invariant to the test: “if complete, then correct” is true if nothing completes. */
export const withoutClaim = (status: InvariantStatus | null): InvariantStatus | null =>
  status?.state === 'holds' && status.kind !== 'liveness'
    ? { ...status, state: 'no violation' }
    : status

export const hasFailed = (status: InvariantStatus | null): boolean =>
  status?.state === 'violated' || status?.state === 'assumption failed'

export const isNotJudged = (status: InvariantStatus | null): boolean =>
  status?.state === 'not judged'

/** The invariant that failed first, violations before failed assumptions. */
export function firstFailure(run: Run, prefix: number): InvariantStatus | undefined {
  const failed = invariantsAt(run, prefix)
    .filter(hasFailed)
    .sort((one, other) => (one.record ?? 0) - (other.record ?? 0))
  return failed.find(({ state }) => state === 'violated') ?? failed[0]
}
