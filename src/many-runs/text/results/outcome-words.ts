/** The sentences of an outcome, in the words of a run's operations and checks. */

import type { InvariantStatus } from '../../../analysis/invariants.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { machineNamer } from '../../../analysis/lesson/work.ts'
import type { ActionResult } from '../../../analysis/sandbox/action-results.ts'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import { servesCalls } from '../../../simulation/trace/calls.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import type { Operation } from '../../../simulation/trace/work.ts'

/** What has become of a call or a typed line. It has no operation unless it has begun. */
export interface Result extends ActionResult {
  readonly action: Intervention
}

const withStop = (words: string): string => words.replace(/(?<![.?!])$/, '.')

/** What follows the name of an operation that has not ended. Its result, if it has no wait, is what it waits for. */
function ofWaiting(words: string, { result }: Operation, hasWait: boolean): string {
  if (!hasWait && words === result) return ` still waits for ${words}`
  if (words.startsWith('waits ')) return ` still ${words}`
  return hasWait && words !== 'in progress' ? ` has not ended (${words})` : ' has not ended'
}

/**
 * The list's “fails: no quorum” and “no quorum” become “fails (no quorum)”, and its “aborted” becomes “is aborted”.
 * What is interrupted may have taken effect, so it is not said to fail.
 */
function ofFailure(words: string): string {
  const [fate = '', ...reason] = words.replace(/^interrupted[;,]/, 'interrupted:').split(': ')
  if (!/^(fails|interrupted|aborted|stopped|not typed|not carried out)\b/.test(fate))
    return ` fails (${words})`
  const link = fate.startsWith('fails') ? ' ' : ' is '
  return link + fate + (reason.length > 0 ? ` (${reason.join(': ')})` : '')
}

/** It names the machine and what that was asked, so it cannot be taken for a sentence about another operation. */
export function namedSentence(model: LessonModel, result: Result, prefix: number): string {
  const { action, operation, state } = result
  const subject = `${machineNamer(model)(action.target)}’s “${action.text}”`
  if (!operation)
    return withStop(subject + (state === 'failed' ? ofFailure(result.words) : ' has not begun'))
  // A figure is not to scale, and a duration beside a value would be taken for its point.
  const words = (result.words === operation.words && operation.untimedWords) || result.words
  if (state === 'waiting') {
    const wait = operation.waits?.findLast(({ at }) => at < prefix)
    return withStop(wait?.sentence ?? subject + ofWaiting(words, operation, !!wait))
  }
  const hasFailed = state === 'failed' && !operation.isWrong
  return withStop(subject + (hasFailed ? ofFailure(words) : `: ${words}`))
}

/** The system's sentence, which tells an operation's fate at the end of the run. */
export function ownSentence({ sentence, remark, revision }: Operation): string | undefined {
  if (!sentence || revision) return undefined
  return withStop(withoutMarks(remark ? `${sentence} (${remark})` : sentence))
}

/**
 * A check's sentence with the lanes' names. The process that serves a machine's calls, such as `C.client-user`, stands for
 * that machine. The figure has no name for any other part of a machine, such as `P1/T60`, so such a sentence is withheld.
 */
export function checkSentence(model: LessonModel, { sentence }: InvariantStatus): string {
  const { trace } = model
  const names = /\w+(?:[./#-]\w+)*/g
  const named = (sentence ?? '').replace(names, (name) =>
    machineNamer(model)(servesCalls(name) && !name.includes('/') ? name.replace(/\..*/, '') : name),
  )
  const isInternal = (name: string): boolean => /[./#]/.test(name) && trace.find(name) !== NONE
  return named.match(names)?.some(isInternal) ? '' : named
}
