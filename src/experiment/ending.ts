/** How a run of the “What if?” map ends. It does not matter whether the run without the fault ends in the same way. */
import { invariantsAt } from '../analysis/invariants.ts'
import { inPictureWords } from '../analysis/lesson/picture-words.ts'
import { capital } from '../analysis/wording/names.ts'
import type { WrittenCase } from '../document/schema/case-schema.ts'
import { NONE } from '../trace/record.ts'
import type { ExplainedRun } from './explanation.ts'
import { fateSentence, operationsOf, type Pair, type TimedOperation } from './operations.ts'

/** `failed` means that work fails or is given up, but that nothing is wrong or lost. */
export type EndResult = 'wrong' | 'blocked' | 'failed' | 'ok' | 'unknown'

export interface Ending {
  readonly result: EndResult
  /** The sentence of the invariant or operation that decides it. Empty if the run ends well, or a case decides. */
  readonly evidence: string
  /** The machines that wait as well as the one whose operation gives the evidence. */
  readonly alsoWaiting?: readonly string[]
}

type EndedRun = Pick<ExplainedRun, 'model' | 'summary'>

const withoutStop = (sentence: string): string => sentence.replace(/\.$/, '')

/** The sentence of the first violated invariant of one kind. */
function violationOf({ model }: EndedRun, kind: 'safety' | 'liveness'): string | undefined {
  const found = invariantsAt(model, model.trace.length).find(
    (each) => each.state === 'violated' && (each.kind ?? 'safety') === kind,
  )
  if (!found) return undefined
  return withoutStop(inPictureWords(model, found.sentence || `“${capital(found.label)}” fails`))
}

/** Says what is wrong in a run: a safety violation, a wrong result or an error in its code. */
export function wrongIn(run: EndedRun): string | undefined {
  const { error } = run.summary
  const operation = operationsOf(run).find(({ isWrong }) => isWrong)
  return (
    (operation && fateSentence(operation)) ??
    violationOf(run, 'safety') ??
    (error && `The code has an error in line ${error.line}`)
  )
}

/** A crash excuses what its machine had begun, unless that still waits after a restart. */
function countedOperations({ model }: ExplainedRun, pairs: readonly Pair[]): TimedOperation[] {
  const all = pairs.flatMap(({ after, change }) =>
    !after || after.isRefused || (after.state === 'waiting' && change === 'cut short') ? [] : after,
  )
  const crashesOf = ({ host, isShared }: TimedOperation): typeof model.outages =>
    isShared ? [] : model.outages.filter((each) => each.host === host)
  const isExcused = (operation: TimedOperation): boolean =>
    crashesOf(operation).some(
      ({ at, end }) => end === NONE || (operation.start < at && operation.state !== 'waiting'),
    )
  const othersRemain = all.some((each) => crashesOf(each).length === 0)
  return othersRemain ? all.filter((each) => !isExcused(each)) : all
}

/** `pairs` tell which operations the end of the run cuts short. `effect` is that of the run's case. */
export function endingOf(
  run: ExplainedRun,
  pairs: readonly Pair[],
  effect?: WrittenCase['effect'],
): Ending {
  const wrong = wrongIn(run)
  if (wrong !== undefined) return { result: 'wrong', evidence: wrong }
  if (effect === 'succeeds') return { result: 'ok', evidence: '' }
  if (effect === 'fails') return { result: 'failed', evidence: '' }
  if (effect === 'blocks') return { result: 'blocked', evidence: '' }
  // A crash excuses an operation, but not the machines that are left waiting for it.
  const abandoned = operationsOf(run).find(({ leavesWaiting }) => leavesWaiting)
  if (abandoned) return { result: 'blocked', evidence: fateSentence(abandoned) }
  const operations = countedOperations(run, pairs)
  const waiting = operations.find(({ state }) => state === 'waiting')
  const unmetGoal = violationOf(run, 'liveness')
  if (effect === 'harms')
    return { result: waiting || unmetGoal ? 'blocked' : 'wrong', evidence: '' }
  if (operations.length === 0) {
    // A refusal decides the result only if there is no other work.
    const refused = pairs.find(({ after }) => after?.isRefused)?.after
    if (refused) return { result: 'failed', evidence: fateSentence(refused) }
    return { result: 'unknown', evidence: unmetGoal ?? '' }
  }
  if (waiting) {
    const others = operations.filter(
      ({ state, host, isShared }) => state === 'waiting' && !isShared && host !== waiting.host,
    )
    const alsoWaiting = [...new Set(others.map(({ machine }) => machine))]
    return { result: 'blocked', evidence: fateSentence(waiting), alsoWaiting }
  }
  const failed = operations.find(({ state }) => state === 'failed')
  if (failed) return { result: 'failed', evidence: fateSentence(failed) }
  // An unmet goal is work that waits, although no operation stands for it.
  return unmetGoal ? { result: 'blocked', evidence: unmetGoal } : { result: 'ok', evidence: '' }
}
