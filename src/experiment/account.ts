/** Chooses the verdict, the subject, the headline and the table of a run whose code states its operations. */

import { dependsOn } from '../analysis/lesson/slice.ts'
import { isCall } from '../trace/calls.ts'
import { NONE, type RecordIndex } from '../trace/record.ts'
import { isPartOf, restsAt, settledAt } from './by-hand.ts'
import { causesOf } from './causes.ts'
import type { Context } from './context.ts'
import type { Verdict } from './explanation.ts'
import { failureOf, newFailures } from './failures.ts'
import { AT_THE_END, failureWords, metricHeadline, parameterChanges } from './headline.ts'
import {
  CHANGES,
  delayOf,
  differs,
  eitherOf,
  fateSentence,
  isGood,
  isHarmed,
  type Pair,
  pairsOf,
  takesOtherTime,
} from './operations.ts'
import { type Reach, reachOf } from './reach.ts'
import type { Account } from './result.ts'
import { asTitle, type Words } from './sentences.ts'
import { metricChanges, operationTable, resultTable } from './table.ts'

const LONGEST_HEADLINE = 90
const OLD_HARM = 'This happens anyway, with or without the injected fault.'

const severityOf = ({ change }: Pair): number => (CHANGES as readonly string[]).indexOf(change)
const isSlower = (pair: Pair): boolean => delayOf(pair) > 0 && takesOtherTime(pair)
const isAim = (pair: Pair): number => Number(!!eitherOf(pair).isShared)

/** What a user asked for comes before the service's own aims. */
const worstFirst = (pairs: readonly Pair[]): Pair[] =>
  pairs.toSorted((a, b) => isAim(a) - isAim(b) || severityOf(a) - severityOf(b))

/** Work that succeeds comes first, because a harm that the baseline has too is no news. */
const mostDelayedFirst = (pairs: readonly Pair[], delay: (pair: Pair) => number): Pair[] =>
  pairs.toSorted(
    (a, b) => Number(isGood(eitherOf(b))) - Number(isGood(eitherOf(a))) || delay(b) - delay(a),
  )

/** The operations that faults touch, the subject first. The first of these lists that is not empty applies. */
function touchedByFaults({ faults, run }: Context, pairs: readonly Pair[], reach: Reach): Pair[] {
  const isStruck = ({ after }: Pair): boolean => !!after && reach.strikes(after)
  const isReached = ({ after }: Pair): boolean =>
    !!after && [after.end, ...(after.restsOn ?? [])].some((at) => at <= after.end && reach.has(at))
  const isPrevented = ({ before, after }: Pair): boolean =>
    !after &&
    faults.some(
      ({ isChange, node, intervention: { action } }) =>
        isChange && ['crash', 'halt', 'reboot'].includes(action) && node?.host === before?.host,
    )
  const [changed, same] = [pairs.filter(differs), pairs.filter(({ change }) => change === 'none')]
  // A harm may come from a message that is never sent, which no dependency shows.
  const touched = [isStruck, isReached, isHarmed, isPrevented].flatMap((is) => changed.filter(is))
  const struck = mostDelayedFirst(same.filter(isStruck), delayOf)
  // That a crashed machine begins nothing more is no news beside the recovery of the others.
  const isOnlyPrevented = touched.length > 0 && touched.every(({ after }) => !after)
  const suffers = dependsOn(run.model, isOnlyPrevented ? reach.setbacks : [])
  const recovered = struck.filter((each) => delayOf(each) > 0 && suffers(eitherOf(each).end))
  const lists = [
    touched[0] ? [...recovered.slice(0, 1), ...worstFirst([...new Set(touched)])] : struck,
    worstFirst(changed.filter(({ isAtEnd }) => !isAtEnd)),
    // A delay too may come from a message that is never sent, as when a worker never asks for a job.
    mostDelayedFirst(
      same.filter((each) => isReached(each) || isSlower(each)),
      delayOf,
    ),
  ]
  return lists.find((list) => list.length > 0) ?? []
}

/** A new value touches all work, unless it brings a fault. More or less of it is a matter of amounts, as its times are. */
function touchedByValues(context: Context, pairs: readonly Pair[], reach: Reach): Pair[] {
  const changed = pairs.filter((each) => differs(each) && !isAmount(each))
  const timed = pairs.filter((each) => each.change === 'none' && delayOf(each) !== 0)
  if (changed.length > 0) return worstFirst(changed)
  const struck =
    context.faults.some(({ isChange }) => isChange) && touchedByFaults(context, pairs, reach)
  if (struck && struck.length > 0) return struck
  const amounts = pairs.filter((each) => differs(each) && !each.isAtEnd)
  const kept = amounts.every(({ after }) => !after)
    ? pairs.filter(({ after }) => after).slice(-1)
    : []
  return amounts.length > 0
    ? [...kept, ...amounts]
    : mostDelayedFirst(timed, (each) => Math.abs(delayOf(each)))
}

const isAmount = ({ change }: Pair): boolean => change === 'added' || change === 'missing'

/** The last call's operation, unless the last entry harms or is a fault during an earlier one, or comes after all and sets off an aim of the service. */
function subjectByHand({ faults }: Context, asked: readonly Pair[], all: readonly Pair[]): Pair {
  const entry = faults.findLast(({ isChange }) => isChange)
  const latest = entry?.at ?? 0
  const open = asked.filter((each) => eitherOf(each).end >= latest)
  const isFault = entry && !isCall(entry.intervention)
  const harmed = open.filter((each) => isHarmed(each) && (isFault || eitherOf(each).end !== NONE))
  const aim = all.find(({ after }) => after?.isShared && isGood(after) && after.start > latest)
  const other = open.length > 0 ? worstFirst(harmed.toReversed())[0] : aim
  return other ?? ((isFault && open.at(-1)) || (asked.at(-1) as Pair))
}

/** A violation is told by the operation that it harms, or else by its check. */
function violationWords(context: Context, subject: Pair | undefined): Words | undefined {
  const failure = newFailures(context).find(({ state }) => state === 'violated')
  const isLiveness = failure?.kind === 'liveness'
  if (!failure || subject?.change === 'wrong') return undefined
  // The table shows which of the user's other calls still waits.
  const waits = [...context.asked.values()].some(({ after }) => after?.state === 'waiting')
  const isStuck = subject?.after && !isGood(subject.after) && !subject.after.isInterrupted
  if (isLiveness && (isStuck || waits)) return undefined
  const words = failureWords(context, failure, !isLiveness)
  const isShort = words.text !== '' && words.text.length <= LONGEST_HEADLINE
  const sentence = words.text.replace(AT_THE_END, '')
  const text = sentence === words.text ? '' : 'The run ends in this state.'
  return isShort ? { title: asTitle(sentence), text } : words
}

const lastEnd = (pairs: readonly Pair[]): RecordIndex =>
  pairs.reduce((last, { after }) => Math.max(last, after?.end === NONE ? 0 : (after?.end ?? 0)), 0)

export function workAccount(context: Context): Account {
  const pairs = pairsOf(context.run, context.baseline)
  const reach = reachOf(context)
  const asked = [...context.asked.values()]
  const isValue = parameterChanges(context).length > 0
  const touchedBy = isValue ? touchedByValues : touchedByFaults
  const touched = asked[0]
    ? [subjectByHand(context, asked, pairs)]
    : touchedBy(context, pairs, reach)
  const [first] = touched
  const violated = newFailures(context).filter(({ state }) => state === 'violated')
  const violation = failureOf(context, violated)
  const ofCheck = violationWords(context, first)
  const isQuantitative =
    isValue &&
    context.faults.every(({ isChange }) => !isChange) &&
    violated.length + asked.length === 0 &&
    touched.every((each) => !differs(each) || isAmount(each))
  const metrics = isQuantitative ? metricChanges(context) : []
  const subject = ofCheck && violation !== NONE && !(first && isHarmed(first)) ? undefined : first
  const verdict: Verdict =
    violated.length > 0
      ? 'violation'
      : touched.some(differs)
        ? 'changed'
        : metrics[0] || (isQuantitative ? touched.some(takesOtherTime) : first)
          ? 'tolerated'
          : 'no effect'
  const fate = subject ? fateSentence(subject, pairs) : ''
  const title = metrics[0] ? metricHeadline(metrics[0]) : fate
  const isGoodSubject = !!subject && isGood(eitherOf(subject))
  const isOldHarm = verdict === 'tolerated' && !isValue && !asked[0] && !isGoodSubject
  const listed = touched.filter((each) => differs(each) || (!ofCheck && isSlower(each)))
  const table =
    first && asked.length > 0
      ? resultTable(asked, first)
      : metrics[0]
        ? { comparison: metrics.slice(1), more: 0 }
        : operationTable([...new Set([subject ?? [], listed].flat())], pairs, isValue)
  // The last arrival belongs to the operation that ends last, if it is part of that.
  const isLast = (pair: Pair): boolean =>
    lastEnd([pair]) >= lastEnd(asked) && isPartOf(context, settledAt(context), eitherOf(pair))
  return {
    verdict,
    words: ofCheck ?? { title, text: isOldHarm ? OLD_HARM : '' },
    question: {
      operation: subject?.after,
      missing: subject?.after ? undefined : subject?.before,
      roots: [violation, (isGoodSubject && isLast(subject) && settledAt(context)) || NONE].filter(
        (each) => each !== NONE,
      ),
      isReached: reach.has,
      isOldHarm,
    },
    causes: causesOf,
    table,
    violation,
    earliest: Math.max(lastEnd(asked), restsAt(context)),
    lastDifference: lastEnd(pairs.filter((each) => differs(each) || delayOf(each) !== 0)),
    isQuantitative,
  }
}
