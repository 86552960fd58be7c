/** Turns an account into the steps of an explanation. A written outcome, or else a case, that is true of the run replaces the headline. */
import { decisionSentence, decisionsAt } from '../analysis/lesson/work.ts'
import type { WrittenCase } from '../scenario/document/schema/case-schema.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import { isMadeByHand } from './by-hand.ts'
import { caseOf, lastEventOf } from './cases.ts'
import { type Context, cursorAfter } from './context.ts'
import { isStatedIn } from './decisions.ts'
import {
  type ComparisonRow,
  type Explanation,
  type ExplanationPicture,
  type ExplanationStep,
  fromSteps,
  type Verdict,
} from './explanation.ts'
import { failureOf, isErrorFirst, newFailures } from './failures.ts'
import { lossClause } from './goal-losses.ts'
import { groundsOf } from './grounds.ts'
import { harmsOf } from './harms.ts'
import { outcomeWords } from './headline.ts'
import { lacksOnlyCrashedWork } from './missing-work.ts'
import { movedFault, nextMovesOf } from './next-moves.ts'
import { delayOf, differs, type TimedOperation, takesOtherTime } from './operations.ts'
import { type Authored, authoredResult } from './outcomes.ts'
import { pictureFor, promptAfter, withSeating } from './picture.ts'
import { numberPoints, type Point } from './points.ts'
import { goalOf, inheritedOf, latestOf, restOf, witnessOf } from './rest.ts'
import { sameStepOf } from './same-step.ts'
import type { Words } from './sentences.ts'
import { stopsBefore } from './steps.ts'

export interface Account {
  readonly verdict: Verdict
  readonly words: Words
  readonly operation: TimedOperation | undefined
  readonly points: readonly Point[]
  readonly comparison: readonly ComparisonRow[]
  /** The record that makes the headline true, or NONE if only the end of the run does. */
  readonly witness: RecordIndex
  /** The picture goes on at least to this record. */
  readonly settled?: RecordIndex
  /** Playback rests at the result, because the user is about to make another call. */
  readonly awaitsUser?: boolean
  /** The headline is a violation that comes before the user's last entry. */
  readonly isPast?: boolean
  /** The picture rests on a violation that the baseline has too. */
  readonly isInherited?: boolean
  /** The rule that sets the subject's duration, if the screen does not show it. */
  readonly timing?: string | undefined
  /** The headline compares a metric in the two runs. */
  readonly isMeasured?: boolean
  /** The metric whose change the headline gives. Under an author's headline, it becomes the first row. */
  readonly headlineRow?: ComparisonRow
}

/** Gives an account an outcome's words. If the outcome names no event, playback goes on until the last operation that differs has ended. */
function asAuthored(context: Context, account: Account, authored: Authored): Account {
  const changed = context.pairs.filter((each) => differs(each) || delayOf(each) !== 0)
  const ends = newFailures(context).length > 0 ? [] : changed.map(({ after }) => after?.end ?? NONE)
  const settled = latestOf([authored.earliest, ...ends])
  const words = outcomeWords(context, authored.outcome)
  const comparison = [account.headlineRow ?? [], account.comparison].flat()
  return authored.witness === NONE
    ? { ...account, words, comparison, witness: Math.max(account.witness, settled), settled }
    : { ...account, words, comparison, witness: authored.witness }
}

/**
 * The last decision that a system names as a ground of the subject's fate. The command line quotes it if the list does not have it.
 * Beside a delay or a metric it would pass for their cause, and so it is left out there if the baseline states it too.
 */
function groundOf(
  { run: { model }, baseline, faults, entries }: Context,
  { operation, points, comparison, isMeasured }: Account,
): string | undefined {
  if (!operation || operation.end < (entries[0]?.record ?? 0)) return undefined
  const last = (operation.restsOn ?? [])
    .filter((at) => !faults.some(({ drawn }) => drawn.includes(at)))
    .toSorted((a, b) => a - b)
    .flatMap((at) => decisionsAt(model, at))
    .findLast(({ isTiming }) => !isTiming)
  const comparesAmounts = isMeasured || comparison.some(({ before }) => before !== '')
  if (!last || (comparesAmounts && isStatedIn(baseline?.model, last))) return undefined
  const sentence = decisionSentence(model, last)
  const listed = points.flatMap((each) => [each, ...(each.repeats ?? [])])
  return listed.some((each) => each.sentence === sentence) ? undefined : sentence
}

/** If the subject takes another time, a picture that stops before its end cannot show that. */
const showsDelay = (
  { pairs }: Context,
  { to }: ExplanationPicture,
  operation: TimedOperation | undefined,
): boolean =>
  !operation ||
  operation.endNs <= to.time ||
  !pairs.some((each) => each.after === operation && takesOtherTime(each))

/** A liveness goal is only unmet when the run ends, which breaks no rule. */
const failureLabel = (context: Context): Explanation['label'] =>
  newFailures(context)[0]?.kind === 'liveness' ? 'Goal not met' : 'Violation'

function explainAccount(context: Context, plain: Account, authored?: Authored): Explanation {
  const { model, summary } = context.run
  const { trace } = model
  const account = authored ? asAuthored(context, plain, authored) : plain
  const { points, verdict, operation } = account
  // An experiment goes on to show what the last entry repairs. The user of a sandbox has already watched that.
  const goesBack = account.isPast && !context.baseline && isMadeByHand(context)
  const hasWitness = goesBack || (authored !== undefined && authored.witness !== NONE)
  const witness = goesBack ? account.witness : witnessOf(context, account)
  // A written outcome's picture must stay at the instant that its words describe.
  const inherited = authored ? 0 : inheritedOf(context, account)
  const rest = hasWitness
    ? witness
    : latestOf([restOf(context, account, witness), inherited, goalOf(context)])
  const isAboutAmounts =
    !hasWitness &&
    (plain.isMeasured || (authored && points.length === 0 && verdict !== 'violation'))
  const step = isAboutAmounts ? sameStepOf(context) : null
  const to = cursorAfter(context, promptAfter(trace, rest))
  const picture = withSeating(
    context,
    (step && (authored || showsDelay(context, step, operation)) && step) ||
      pictureFor(context, points, to, authored?.outcome, operation),
  )
  const shown = Math.min(witness, Math.max(0, trace.prefix(picture.to) - 1))
  const result: ExplanationStep = {
    kind: 'result',
    ...account.words,
    picture,
    atNs: trace.time(shown),
    causes: numberPoints(context, points),
    ...(!authored && { ground: groundOf(context, account), timing: account.timing }),
  }
  // A stop after the violation would show it before the result names it.
  const violation = verdict === 'violation' ? failureOf(context, newFailures(context)) : NONE
  // Where no operation can tell the result, the headline is the entry itself, which needs no stop of its own.
  const stops = stopsBefore(context, points, picture, Math.min(shown, violation)).filter(
    ({ title }) => title !== result.title,
  )
  const isOver =
    verdict === 'tolerated' && !!operation && operation.end < (context.entries[0]?.record ?? 0)
  const isOpen = operation?.state === 'waiting' && summary.endReason !== 'quiescent'
  return {
    ...fromSteps([...stops, result], shown, verdict),
    label: verdict === 'violation' ? failureLabel(context) : undefined,
    comparison: account.comparison,
    harms: harmsOf(context, account, trace.prefix(picture.to)),
    subject: operation?.index ?? null,
    grounds: authored ? [] : groundsOf(model, operation),
    namesItsReason:
      !authored && !operation && verdict === 'changed' && lacksOnlyCrashedWork(context),
    unsettledNs: isOpen && !authored ? summary.simulatedNs : undefined,
    failed: newFailures(context).map(({ id }) => id),
    loss: lossClause(context, points),
    next:
      verdict === 'no effect' || isOver
        ? movedFault(context)
        : nextMovesOf(context, picture.to.time),
    lesson: authored?.outcome.lesson,
  }
}

/** A case changes only the result's words and highlights. The list and the history stay those of the plain account. */
function explainCase(context: Context, plain: Account, written: WrittenCase): Explanation {
  const settled = lastEventOf(context, written)
  const explanation = explainAccount(context, { ...plain, settled })
  const {
    title,
    text,
    ground: _ground,
    timing: _timing,
    ...result
  } = explanation.steps.at(-1) as ExplanationStep
  const picture = { ...result.picture, highlight: written.highlight ?? [] }
  const last = { ...result, title: written.title, text: written.text, picture }
  const steps = explanation.steps.with(-1, last)
  return { ...explanation, title: last.title, steps, case: written, plain: { title, text } }
}

export function explainResult(context: Context, plain: Account): Explanation {
  if (isErrorFirst(context)) return explainAccount(context, plain)
  const authored = authoredResult(context, plain.verdict !== 'no effect')
  const written = caseOf(context)
  return written && !authored
    ? explainCase(context, plain, written)
    : { ...explainAccount(context, plain, authored), case: written }
}
