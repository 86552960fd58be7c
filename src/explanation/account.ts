/** The three routes for code that states its operations: a fault, a new value, and operations by hand. */

import { decisionSentence, decisionsAt } from '../analysis/lesson/work.ts'
import { literal } from '../analysis/wording/marks.ts'
import { isCall } from '../simulation/trace/calls.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Decision, Operation } from '../simulation/trace/work.ts'
import { restsAt } from './by-hand.ts'
import type { Context } from './context.ts'
import { byEntryAndWords, byMachineAndRule, decisionsIn, isStatedIn } from './decisions.ts'
import type { ComparisonRow, Verdict } from './explanation.ts'
import { failureOf, newFailures } from './failures.ts'
import { inheritedIn } from './harms.ts'
import {
  aboutValues,
  metricHeadline,
  NO_CHANGE,
  steadyHeadline,
  violationWords,
} from './headline.ts'
import { type LineKey, listOf, stoppedBy } from './list.ts'
import { missingWork } from './missing-work.ts'
import {
  delayOf,
  differs,
  eitherOf,
  fateSentence,
  isAmount,
  isGood,
  isSlower,
  type Pair,
  type TimedOperation,
  takesOtherTime,
} from './operations.ts'
import type { Point } from './points.ts'
import type { Account } from './result.ts'
import { asTitle, paragraphs, type Words } from './sentences.ts'
import {
  failedByHand,
  struckBy,
  subjectByHand,
  subjectOfFaults,
  subjectOfValues,
} from './subject.ts'
import { delayRow, metricChanges, quantityRows, resultRows } from './table.ts'

function verdictOf({ pairs, decisions }: Context): Verdict {
  if (pairs.some(differs)) return 'changed'
  const isNoticed = decisions.length > 0 || pairs.some((each) => delayOf(each) !== 0)
  return isNoticed ? 'tolerated' : 'no effect'
}

/** What all three routes share. Without a subject, the headline only repeats the entry. */
function accountOf(
  context: Context,
  subject: Pair | undefined,
  keyOf: LineKey = byMachineAndRule,
): Account {
  const operation = subject?.after
  const entry = asTitle(context.entries[0]?.label ?? 'No operation ends in this run')
  return {
    verdict: verdictOf(context),
    words: { title: operation ? fateSentence(operation) : entry, text: '' },
    operation,
    points: listOf(context, keyOf),
    comparison: [],
    witness: operation?.end ?? NONE,
  }
}

/**
 * The list under a headline about an operation. A line quotes its first decision, so a rule that the operation follows begins a
 * line there, even if the baseline makes that decision too. Otherwise the reply to update #5 could seem to explain update #1.
 */
function listAbout(context: Context, { host, start, end }: Operation): Point[] {
  const { run, decisions, changeNs } = context
  const isOwn = (each: Decision): boolean =>
    each.host === host && start <= each.at && each.at <= end
  const rulesOf = (some: readonly Decision[]): Set<string> => new Set(some.map(byMachineAndRule))
  const [listed, quoted] = [rulesOf(decisions), rulesOf(decisions.filter(isOwn))]
  const shared = decisionsIn(run.model)
    .filter((each) => isOwn(each) && run.model.trace.time(each.at) >= changeNs)
    .filter((each) => listed.has(byMachineAndRule(each)) && !quoted.has(byMachineAndRule(each)))
  const all = [...decisions, ...shared].sort((a, b) => a.at - b.at)
  const own = rulesOf(all.filter(isOwn))
  return listOf(
    { ...context, decisions: all },
    (each) => `${byMachineAndRule(each)} ${own.has(byMachineAndRule(each)) && each.at >= start}`,
  )
}

/** A new violation comes first. It is told by the operation that it harms, or else by its check. */
function withViolation(context: Context, account: Account): Account {
  const failure = newFailures(context).find(({ state }) => state === 'violated')
  if (!failure) return account
  const harm = failure.kind === 'liveness' ? 'unfinished' : 'wrong'
  const harmed = context.pairs.filter(({ change }) => change === harm).map(eitherOf)
  // An operation that fails in the baseline is harmed too, if it now never ends.
  const stuck = context.pairs.find(
    (each) => failure.kind === 'liveness' && differs(each) && each.after?.state === 'waiting',
  )
  const operation =
    harmed.find(({ index }) => index === account.operation?.index) ?? harmed[0] ?? stuck?.after
  const record = failureOf(context, [failure])
  const end = operation?.end ?? record
  const witness = record === NONE ? end : Math.max(record, end)
  const words = operation
    ? { title: fateSentence(operation), text: '' }
    : violationWords(context, failure)
  const isPast = failure.kind !== 'liveness' && witness < (context.entries.at(-1)?.record ?? 0)
  const when = isPast ? 'This happened earlier.' : ''
  return {
    ...account,
    verdict: 'violation',
    operation,
    isPast,
    words: { ...words, text: paragraphs(words.text, when) },
    // By hand, each call already has its own lines.
    points:
      operation?.isWrong && context.baseline && context.asked.size === 0
        ? listAbout(context, operation)
        : account.points,
    comparison: account.comparison.filter(({ before }) => before === ''),
    witness,
  }
}

/** Without a subject, the headline names the work that the fault prevents, or else the fault itself. */
function wordsWithoutSubject(context: Context): Words {
  const missing = missingWork(context)
  if (missing) return { title: asTitle(missing), text: '' }
  const title = asTitle(context.entries[0]?.label ?? 'The fault has nothing to act on')
  return { title, text: '' }
}

/** Whether a pair ends alike in both runs, also if their ends leave it open. */
const endsAlike = ({ change, before, after }: Pair): boolean =>
  change === 'none' || (change === 'cut short' && before?.state === after?.state)

/** The headline over a fate or a violation that the baseline has too. It says what has changed, or that nothing has. */
const changeHeadline = (context: Context): string =>
  context.entries[0] && context.pairs.every(endsAlike)
    ? NO_CHANGE
    : wordsWithoutSubject(context).title

/** A fate that the baseline shares is news only if it is a success, and the fault has struck or delayed the operation. */
function happensAnyway(context: Context, subject: Pair): boolean {
  const { before, after, change } = subject
  if (change !== 'none' || !before || !after) return false
  const isStruck = context.entries.some((fault) => struckBy(context, fault).includes(subject))
  const isTouched = isStruck || isSlower(subject) || fateSentence(before) !== fateSentence(after)
  return !isGood(after) || !isTouched
}

/** The subject's own sentence knows only one run, and these words add what the baseline shows. */
function wordsOfSubject(context: Context, subject: Pair): Words {
  const [entry] = context.entries
  const { before, change } = subject
  const after = eitherOf(subject)
  const title = fateSentence(after)
  if (happensAnyway(context, subject)) {
    const isEarlier = entry && after.end < entry.record
    // An equal result may come about in another way, as when another general disobeys.
    const usual = fateSentence(before ?? after)
    const same =
      usual === title
        ? 'also happens without your change'
        : `also goes wrong without your change: ${literal(usual)}`
    const when = isEarlier ? 'comes before your change' : same
    return { title: changeHeadline(context), text: `${literal(`${title}.`)} This ${when}.` }
  }
  if (!entry) return { title, text: 'From this instant on, the fault has nothing to act on.' }
  if (change === 'none') {
    const isSame = before?.endNs === after.endNs && fateSentence(before) === title
    const remark = isSame ? 'This also happens without your change.' : ''
    return { title, text: paragraphs(remark, missingWork(context)) }
  }
  // Work that goes wrong in both runs may even fare better with the fault.
  if (
    before &&
    !isGood(before) &&
    !isGood(after) &&
    change === 'result' &&
    fateSentence(before) !== title
  )
    return { title, text: literal(`Without your change: ${fateSentence(before)}.`) }
  const hidesResult =
    before && change === 'result' && isGood(after) && fateSentence(before) === title
  return { title, text: hidesResult ? literal(`Its result is “${after.result}”.`) : '' }
}

/** Whether a fault strikes, or stops a message, while an operation is open. Otherwise its delay may be mere chance. */
const meetsFault = (context: Context, { start, end }: Operation): boolean =>
  context.entries
    .flatMap((fault) => [fault, ...stoppedBy(context, fault)])
    .some(({ at }) => start <= at && at <= end)

/** An operation that a crash interrupts is only half the story if its machine then does it again. */
function withSecondAttempt({ pairs }: Context, account: Account): Account {
  const first = account.operation
  if (!first?.isInterrupted || account.verdict === 'violation') return account
  const again = pairs.find(
    ({ after }) =>
      after?.host === first.host && after.label === first.label && after.start > first.end,
  )?.after
  if (!again || again.state === 'waiting') return account
  const second = literal(`After the restart: ${fateSentence(again)}.`)
  const text =
    account.words.title === fateSentence(first) ? second : `${account.words.text} ${second}`
  return { ...account, words: { ...account.words, text }, settled: again.end }
}

/** The decision in the handler that violates an invariant. If the baseline makes it too, the list lacks it. */
function violatingDecision({ run: { model }, decisions }: Context, violation: RecordIndex): string {
  const { trace } = model
  const decision = decisionsIn(model).findLast(
    ({ at }) =>
      at <= violation &&
      trace.time(at) === trace.time(violation) &&
      [at, trace.cause(at)].includes(trace.cause(violation)),
  )
  return decision && !decisions.includes(decision) ? decisionSentence(model, decision) : ''
}

/** If a fault changes no fate and a violation still follows it, a good fate in the headline would make the run seem correct. The harms name the violation. */
function withInheritedViolation(context: Context, account: Account): Account {
  const { operation, verdict } = account
  const [entry] = context.entries
  if (!entry || !operation || !isGood(operation)) return account
  if (verdict === 'violation' || verdict === 'changed') return account
  const failure = inheritedIn(context).find(({ record }) => (record ?? 0) > entry.record)
  if (!failure) return account
  const title = changeHeadline(context)
  const fate = literal(`${fateSentence(operation)}.`)
  const cause = violatingDecision(context, failure.record ?? 0)
  const isAfter = operation.end <= (failure.record ?? 0)
  return {
    ...account,
    operation: undefined,
    isInherited: true,
    words: { title, text: (isAfter ? [fate, cause] : [cause, fate]).join(' ').trim() },
    witness: Math.max(operation.end, failure.record ?? 0),
  }
}

export function faultAccount(context: Context): Account {
  const subject = subjectOfFaults(context)
  const account = accountOf(context, subject)
  const isLater =
    subject?.change === 'none' && isSlower(subject) && meetsFault(context, eitherOf(subject))
  const told = withViolation(context, {
    ...account,
    ...(subject?.after && differs(subject) && { points: listAbout(context, subject.after) }),
    words: subject ? wordsOfSubject(context, subject) : wordsWithoutSubject(context),
    comparison: isLater && !eitherOf(subject).endsAfterAnswer ? [delayRow(subject)] : [],
  })
  return withSecondAttempt(context, withInheritedViolation(context, told))
}

/** The rule that sets an operation's duration, if its system states one. */
const timingOf = (
  { run: { model } }: Context,
  { restsOn = [], end }: Operation,
): Decision | undefined =>
  [...restsOn, end].flatMap((at) => decisionsAt(model, at)).findLast(({ isTiming }) => isTiming)

/**
 * The operation whose rule stands under a metric. If operations of several kinds have rules, it must be one that the metric
 * measures. Otherwise a write would explain the mean read time.
 */
function measuredBy(
  context: Context,
  { metric }: ComparisonRow,
  subject: TimedOperation | undefined,
): TimedOperation | undefined {
  const timed = context.pairs.filter(({ after }) => after && timingOf(context, after))
  if (new Set(timed.map((each) => eitherOf(each).plural)).size <= 1) return subject
  const own = timed.filter((each) => timingOf(context, eitherOf(each))?.metric === metric)
  return (own.find(takesOtherTime) ?? own[0])?.after
}

/**
 * Gives an account the text under its headline: a rule that its system has tied to the headline's metric, or else the parameter's
 * description. Any other rule may measure something else, and is kept for the command line. Under a metric that moves,
 * a rule explains nothing if both its words and its operation's duration are as in the baseline.
 */
function withReason(context: Context, account: Account, metric?: string): Account {
  const { run, baseline, pairs } = context
  const { operation, words } = account
  const rule = operation && timingOf(context, operation)
  const hasMoved = pairs.some((each) => each.after === operation && takesOtherTime(each))
  const isRelated = rule && (!metric || hasMoved || !isStatedIn(baseline?.model, rule))
  const timing = isRelated ? decisionSentence(run.model, rule) : undefined
  return timing && metric && rule?.metric === metric
    ? { ...account, words: { ...words, text: timing } }
    : { ...account, words: { ...words, text: aboutValues(context) }, timing }
}

/** Whether the new decisions only repeat the baseline's rules. Under a metric, a busier transport is an amount too. */
function hasNoNewRule({ baseline, decisions }: Context, isMeasured: boolean): boolean {
  const rules = new Set(baseline?.model.work().decisions.map(({ rule }) => rule))
  return decisions.every(({ rule, isShared }) => rules.has(rule) || (isMeasured && isShared))
}

export function valueAccount(context: Context): Account {
  const { pairs, decisions } = context
  const subject = subjectOfValues(context)
  const account = withViolation(context, accountOf(context, subject))
  if (account.verdict === 'violation') return account
  const [metric, ...others] = metricChanges(context)
  const otherFates = pairs.filter((each) => differs(each) && !isAmount(each))
  if (otherFates.length > 0) {
    // The service's own aim is met in both runs, and its result is a figure such as a throughput.
    const isFigure = ({ before, after }: Pair): boolean =>
      [before, after].every((each) => each?.isShared && isGood(each))
    const isQuantitative = metric && otherFates.every(isFigure) && hasNoNewRule(context, true)
    return {
      ...(decisions[0] && !isQuantitative ? account : withReason(context, account)),
      points: isQuantitative ? [] : account.points,
      comparison: metric ? [metric] : [],
    }
  }
  const points = hasNoNewRule(context, metric !== undefined) ? [] : account.points
  if (metric) {
    const operation = measuredBy(context, metric, account.operation)
    const words = { title: metricHeadline(metric), text: '' }
    return {
      ...withReason(context, { ...account, operation, words }, metric.metric),
      verdict: account.verdict === 'no effect' ? 'tolerated' : account.verdict,
      points,
      comparison: others,
      isMeasured: true,
      headlineRow: metric,
    }
  }
  const isTimed = subject?.change === 'none' && takesOtherTime(subject)
  // With nothing new to list, an operation's fate would not say that the value makes no difference.
  const steady = points.length === 0 && !pairs.some(differs) && quantityRows(context)[0]
  const words = steady ? { title: steadyHeadline(steady), text: '' } : account.words
  return {
    ...withReason(context, { ...account, words }),
    ...(steady && { isMeasured: true }),
    points,
    comparison: isTimed ? [delayRow(subject)] : [],
  }
}

/** A decision shares its line only with exact repeats before the next entry, because the user asks about each one. */
export function accountByHand(context: Context): Account {
  const asked = [...context.asked.values()].map(eitherOf)
  const ends = asked.flatMap(({ end }) => (end === NONE ? [] : end))
  const entry = context.entries.at(-1)
  const latest = accountOf(context, subjectByHand(context), byEntryAndWords)
  const failed = latest.operation && isGood(latest.operation) && failedByHand(context)?.after
  return withViolation(context, {
    ...latest,
    ...(failed && {
      operation: failed,
      words: {
        title: fateSentence(failed),
        text:
          asked.length > 1
            ? `This is operation ${asked.indexOf(failed) + 1} of ${asked.length}.`
            : '',
      },
    }),
    comparison: resultRows(asked),
    // If playback went on, a timeout could abort the open transaction before the user asks for its next write.
    awaitsUser: !context.baseline && !!entry && isCall(entry.intervention),
    settled: Math.max(restsAt(context), ...ends),
  })
}
