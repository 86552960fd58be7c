/** Finds where the picture of a result comes to rest: on a violation, or after the machines have caught up. */
import { writeEndOf } from '../analysis/lesson/lane-events.ts'
import { originOf } from '../analysis/lesson/slice.ts'
import { findRecord } from '../simulation/trace/matching.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Operation } from '../simulation/trace/work.ts'
import type { Context } from './context.ts'
import { newFailures } from './failures.ts'
import { inheritedIn } from './harms.ts'
import { differs, isGood, takesOtherTime } from './operations.ts'
import type { Account } from './result.ts'

export const latestOf = (records: readonly RecordIndex[]): RecordIndex =>
  records.reduce((last, each) => (each === NONE ? last : Math.max(last, each)), 0)

/** A result is never shown before the user's last entry. An operation that waits for ever is shown at the last point. */
export function witnessOf(
  { entries }: Context,
  { witness, points, operation }: Account,
): RecordIndex {
  const waits = [
    operation?.start ?? 0,
    ...(operation?.restsOn ?? []),
    ...points.map(({ end }) => end),
  ]
  return latestOf([...(witness === NONE ? waits : [witness]), ...entries.map(({ at }) => at)])
}

/** The arrivals of the messages that are in flight after a record's instant. */
function arrivalsAfter({ run }: Context, record: RecordIndex): RecordIndex[] {
  const { trace, unfolded } = run.model
  return unfolded
    .overlapping(record, trace.firstAt(trace.time(record) + 1), unfolded.all.length)
    .flatMap((item) => item.arrivals.map(({ at }) => at))
}

/** An operation may end while other machines still wait for its outcome, as participants in doubt do. These are the ends of their bars, or of the forced writes that begin there. */
function waitsAt(
  { run }: Context,
  subject: Operation | undefined,
  record: RecordIndex,
): RecordIndex[] {
  const { unfolded, trace } = run.model
  return unfolded
    .overlapping(record, record + 1, unfolded.all.length)
    .filter(
      ({ type, tone, at }) => type === 'span' && tone === 'timer' && at > (subject?.start ?? NONE),
    )
    .map(({ end }) => writeEndOf(trace, end) ?? end)
}

/**
 * The record at which playback stops. A forbidden state may last only an instant, so playback stops on it, unless the user
 * has added something later. Otherwise it goes on through what the change has set off, until the workload begins its next
 * operation: the points of the list, the operations that the change has held up, the machines' waits, and the messages that are then in flight.
 */
export function restOf(context: Context, account: Account, witness: RecordIndex): RecordIndex {
  const { run, baseline, pairs } = context
  const { points, verdict, settled = 0, awaitsUser, isInherited } = account
  const [failure] = newFailures(context)
  const isUnmet = verdict === 'violation' && failure?.kind === 'liveness'
  const isOnViolation =
    (isInherited || (verdict === 'violation' && !isUnmet)) && account.witness === witness
  if (awaitsUser || (baseline && isOnViolation)) return latestOf([witness, settled])
  const next =
    run.model.work().operations.find(({ start, isShared }) => !isShared && start > witness)
      ?.start ?? NONE
  // Unless a failed operation has already missed the goal, only the end of the run decides that, so the whole list comes first.
  const { trace } = run.model
  const isMissed =
    account.operation?.state === 'failed' && trace.time(failure?.record ?? 0) <= trace.time(witness)
  const limit = baseline && isUnmet && !isMissed ? NONE : next
  // Work that succeeds only after that limit is not played in part, which would leave the headline behind.
  const unfinished = pairs.flatMap(({ after }) =>
    after && isGood(after) && after.end >= limit ? after.start : [],
  )
  const following = points.filter(
    ({ at, isGiven }) => !isGiven && at < limit && !unfinished.includes(originOf(run.model, at)),
  )
  const listed = latestOf([witness, settled, ...following.map(({ end }) => end)])
  if (!baseline) return listed
  const heldUp = pairs
    .filter((each) => differs(each) || takesOtherTime(each))
    .flatMap(({ after }) => (after && after.start <= witness && after.end < next ? after.end : []))
  const waits = waitsAt(context, account.operation, listed).filter((end) => end < next)
  const last = latestOf([listed, ...heldUp, ...waits])
  return latestOf([last, ...arrivalsAfter(context, last).filter((at) => at < next)])
}

/** The result of a fault names the violations that the run has anyway, and so playback goes on to the last of them. */
export function inheritedOf(context: Context, { awaitsUser, verdict }: Account): RecordIndex {
  const isFault = context.entries.length > 0 && context.asked.size === 0
  if (!isFault || awaitsUser || verdict === 'violation') return 0
  return latestOf(inheritedIn(context).map(({ record }) => record ?? 0))
}

/** The last of the events that a challenge asks for, or NONE if one of them does not occur. */
export function goalOf({ challenge, run }: Context): RecordIndex {
  const events = challenge?.metWhen?.flatMap((fact) => ('occurs' in fact ? fact.occurs : [])) ?? []
  return Math.max(0, ...events.map((event) => findRecord(run.model.trace, event)))
}
