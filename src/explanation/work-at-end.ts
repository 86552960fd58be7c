/** Sorts a run's work by what has become of it. Intended refusals, and work that the run's end cuts short, are left out. */
import { type EntityId, NONE } from '../simulation/trace/record.ts'
import type { ExplainedRun } from './explanation.ts'
import { differs, durationOf, eitherOf, type Pair, type TimedOperation } from './operations.ts'

export interface JudgedWork {
  readonly done: readonly TimedOperation[]
  readonly waiting: readonly TimedOperation[]
  /** The work that fails, or never begins although there was time. */
  readonly losses: readonly Pair[]
  /** What the fault costs a crashed machine itself, while other machines finish their work. */
  readonly ownLosses: readonly Pair[]
}

/** If ten requests have timed out after 8 s, one that has waited for 5 s when the run ends is about to do the same. */
function withoutCutShort({ summary }: ExplainedRun, pairs: readonly Pair[]): Pair[] {
  const timeouts = new Map<string, number>()
  for (const { after } of summary.endReason === 'quiescent' ? [] : pairs)
    if (after?.state === 'failed' && !after.isInterrupted)
      timeouts.set(after.plural, Math.max(durationOf(after), timeouts.get(after.plural) ?? 0))
  return pairs.filter(({ before, after, change }) => {
    if (!after) return change === 'missing' && before?.state === 'done'
    if (after.state !== 'waiting') return !after.isRefused
    return change !== 'cut short' && durationOf(after) > (timeouts.get(after.plural) ?? -1)
  })
}

/** If F1 copies a file to F2 in place of F2's copy to F1, no work is missing. */
function withoutReplaced(pairs: readonly Pair[]): Pair[] {
  const added = pairs.flatMap(({ before, after }) =>
    !before && after?.state === 'done' ? after.plural : [],
  )
  return pairs.filter(({ before, after }) => {
    const index = after ? -1 : added.indexOf(before?.plural ?? '')
    if (index >= 0) added.splice(index, 1)
    return index < 0
  })
}

export function judgedWork(
  run: ExplainedRun,
  baseline: ExplainedRun,
  pairs: readonly Pair[],
): JudgedWork {
  const crashTimes = ({ model: { outages, trace } }: ExplainedRun, host: EntityId): number[] =>
    outages.filter((each) => each.host === host).map(({ at }) => trace.time(at))
  // A crash excuses what its machine had begun, unless that still waits after a restart.
  const isOwnLoss = (pair: Pair): boolean => {
    const { host, isShared, start, end, state } = eitherOf(pair)
    if (isShared) return false
    if (!pair.after)
      return crashTimes(run, host).some((time) => !crashTimes(baseline, host).includes(time))
    return run.model.outages.some(
      (crash) =>
        crash.host === host &&
        crash.at <= end &&
        (crash.end === NONE || (start < crash.at && state !== 'waiting')),
    )
  }
  const all = withoutReplaced(withoutCutShort(run, pairs))
  const done = all.flatMap(({ after }) => (after?.state === 'done' ? after : []))
  const unfinished = all.filter(({ after }) => after?.state !== 'done')
  const own = unfinished.filter(isOwnLoss)
  const losers = new Set(own.map((each) => eitherOf(each).host))
  const othersHaveWork = all
    .map(eitherOf)
    .some(({ host, isShared }) => isShared || !losers.has(host))
  const excused = new Set(othersHaveWork ? own : [])
  const counted = unfinished.filter((each) => !excused.has(each))
  return {
    done,
    waiting: counted.flatMap(({ after }) => (after?.state === 'waiting' ? after : [])),
    losses: counted.filter(({ after }) => after?.state !== 'waiting'),
    ownLosses: [...excused].filter(differs),
  }
}
