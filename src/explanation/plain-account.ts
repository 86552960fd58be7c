/**
 * Describes a run whose code states no operations, such as a student's protocol or a teacher's script. Its names are quoted
 * and never interpreted. The headline is an error, a failed invariant or request, or the first message that no longer arrives.
 */

import { seriesOf } from '../analysis/lesson/message-fields.ts'
import { handlerAt } from '../analysis/protocol/handlers.ts'
import { literal } from '../analysis/wording/marks.ts'
import { distinctTimes } from '../analysis/wording/numbers.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Context } from './context.ts'
import { chainOf, nearestLinks } from './counterexample/chain.ts'
import { failureWords } from './counterexample/failure-words.ts'
import { failureFrom, rootsOfFailure, writesBehindError } from './counterexample/roots.ts'
import { handlerStop } from './counterexample/stops.ts'
import { byMachineAndRule } from './decisions.ts'
import { type Difference, differenceOf } from './difference.ts'
import { type Trial, vacuousGoal } from './ending.ts'
import { eventsAt, type PictureEvent, timeOf, triggerBehind, triggerOfEvent } from './events.ts'
import { failureOf, failuresIn, isErrorFirst, newFailures } from './failures.ts'
import { goalLosses } from './goal-losses.ts'
import { listOf } from './list.ts'
import { differs, fateSentence, type TimedOperation, takesOtherTime } from './operations.ts'
import { eventPoint, lossPoint, type Point } from './points.ts'
import type { Account } from './result.ts'
import { trialOfRequests, unservedRequest } from './script-requests.ts'
import { asTitle, eventSentence, messageName, namesOf, type Words } from './sentences.ts'
import { metricChanges } from './table.ts'

const MOST_EVENTS = 3

/** The nearest handlers of the chain behind a record. */
function handlersBehind(context: Context, record: RecordIndex): Point[] {
  const { run, subject } = context
  const status =
    subject === undefined
      ? newFailures(context)[0]
      : failuresIn(run).find((each) => each.record === subject)
  const failure = status && !isErrorFirst(context) ? failureFrom(context, status) : undefined
  const last = failure ? failure.last : handlerAt(run.model.trace, record)
  const isError = last && subject === undefined && isErrorFirst(context)
  const read = isError ? writesBehindError(context, last) : []
  const roots = failure ? rootsOfFailure(context, failure) : last ? [last, ...read] : []
  return nearestLinks(chainOf(run.model, roots), MOST_EVENTS).map((link) => {
    const { at, sentence, anchors, mark, machine, reason } = handlerStop(context, link)
    return {
      ...{ at, end: at, title: asTitle(sentence), sentence, machine, reason, isFault: false },
      kind: 'decision',
      ...{ records: anchors, additions: mark ? [mark] : [] },
    }
  })
}

/** The event at a record, and the messages and the timeout that set it off. */
export function chainTo(context: Context, record: RecordIndex): Point[] {
  const chain: PictureEvent[] = []
  const isAsked = context.subject !== undefined
  const all = eventsAt(context, record).filter(
    ({ label }) => !isAsked || (label && !label.endsWith(': ')),
  )
  const selected = all.filter(({ node }) => node && node.id === context.selected)
  const own = selected.length > 0 ? selected : all
  let event = own.findLast(({ item }) => item) ?? own[0] ?? triggerBehind(context, record)
  while (event?.node && event.type !== 'fault' && chain.length < MOST_EVENTS) {
    const { type, node, label } = event
    const isRepeat = chain.some(
      (each) => each.type === type && each.node === node && each.label === label,
    )
    if (isAsked && isRepeat) break
    // A timer that has no name and is not drawn answers no question.
    if (event.label || !isAsked) chain.unshift(event)
    if (event.type === 'timeout') break
    const isArrival = event.type === 'arrival' || event.type === 'loss'
    event = isArrival
      ? triggerBehind(context, event.item?.at ?? NONE)
      : triggerOfEvent(context, event)
  }
  return chain.map((each) => eventPoint(context, each))
}

/** Adds the handlers or messages that lead to a record, for code that states no reason for it. */
export function withEventsBehind(
  context: Context,
  points: readonly Point[],
  record: RecordIndex,
): Point[] {
  const { model } = context.run
  const isCode = model.setup.protocol && model.work().operations.length === 0
  const isLoss = eventsAt(context, record).some(({ type }) => type === 'loss')
  const found = isCode && !isLoss ? handlersBehind(context, record) : chainTo(context, record)
  const added = found.filter(
    (each) =>
      !points.some(({ at, reason }) => at === each.at || (reason && reason === each.reason)),
  )
  return [...points, ...added].sort((a, b) => a.at - b.at)
}

function noFailureIn(run: Context['run']): string {
  const vacuous = vacuousGoal(run)
  if (vacuous) return literal(`${vacuous.evidence}. ${vacuous.message}`)
  return failuresIn(run).length > 0 ? 'No further invariant fails.' : 'No invariant fails.'
}

/** What differs first among the messages that arrive, and the record that shows it. */
function differenceIn(
  context: Context,
  difference: Difference,
): Words & { readonly record: RecordIndex } {
  const { run, events, faults } = context
  const { trace } = run.model
  const keyOf = ({ node, item }: PictureEvent): string =>
    `${node?.id} ${item?.node.id} ${item && seriesOf(item)}`
  const arrivals = events.filter(({ type }) => type === 'arrival')
  const latest = new Map(arrivals.map((each) => [keyOf(each), timeOf(run.model, each)]))
  const fault = faults.find(({ isChange }) => isChange)
  const ceased = difference.missing.filter(
    (each) =>
      each.type === 'arrival' &&
      (latest.get(keyOf(each)) ?? -1) <= (fault ? trace.time(fault.at) : -1),
  )
  const isStruck = ({ node }: PictureEvent): boolean => node?.host === fault?.node?.host
  const absent = ceased.find((each) => !isStruck(each)) ?? ceased[0]
  const text = noFailureIn(run)
  if (absent) {
    const hasCome = (missed: PictureEvent): boolean =>
      arrivals.some(
        (each) => keyOf(each) === keyOf(missed) && messageName(each) === messageName(missed),
      )
    const alike = ceased.filter(
      (each) =>
        each.item?.node === absent.item?.node &&
        messageName(each) === messageName(absent) &&
        hasCome(each) === hasCome(absent),
    )
    const names = namesOf(alike.map(({ node }) => node))
    const verb = `${hasCome(absent) ? 'no longer' : 'never'} ${names === absent.node?.name ? 'receives' : 'receive'}`
    const title = `${names} ${verb} ${messageName(absent)} from ${absent.item?.node.name}`
    return { title: asTitle(title), text, record: NONE }
  }
  const changed = arrivals.filter((each) => difference.noveltyOf(each) !== 'same')
  const lost = events.find(({ type, at }) => type === 'loss' && at >= (fault?.record ?? NONE))
  const again = lost && arrivals.find((each) => each.at > lost.at && keyOf(each) === keyOf(lost))
  const event = again ?? changed.find((each) => difference.noveltyOf(each) === 'new') ?? changed[0]
  if (!event) {
    const count = difference.missing.some(({ type }) => type === 'arrival')
      ? 'Fewer messages arrive than'
      : 'The same messages arrive as'
    return { title: `${count} before`, text, record: NONE }
  }
  const [atNs, usualNs] = [timeOf(run.model, event), difference.usualTimeOf(event)]
  const told = (how: string): string => `${asTitle(eventSentence(event))} ${how}`
  if (again || usualNs === undefined)
    return {
      title: told(again ? 'after the loss' : 'more often than before'),
      text,
      record: event.at,
    }
  // A title holds for a whole window of the map, and so the times stand under it.
  const title = told(`${atNs > usualNs ? 'later' : 'earlier'} than before`)
  const times = `It arrives at ${distinctTimes(atNs, usualNs).join(' instead of ')}.`
  return { title, text: `${times} ${text}`, record: event.at }
}

/** A reply that reaches a restarted machine arrives as before, but its request has failed. */
const failedRequest = ({ pairs }: Trial): TimedOperation | undefined =>
  pairs.find((each) => differs(each) && each.after?.state === 'failed')?.after

export function plainAccount(context: Context): Account {
  const { run, events, baseline } = context
  const difference = differenceOf(run.model, baseline?.model)
  const { error } = run.summary
  const failures = newFailures(context)
  const violation = failureOf(context, failures)
  const { record, ...different } = differenceIn(context, difference)
  const failed =
    error && isErrorFirst(context)
      ? { title: `The code has an error in line ${error.line}`, text: error.message }
      : failures[0] && failureWords(context, failures[0], violation !== NONE)
  const changed = events.filter(
    (each) => each.item && each.type !== 'fault' && difference.noveltyOf(each) !== 'same',
  )
  const isMissing = difference.missing.some(({ item }) => item)
  const isIdle = changed.length === 0 && !isMissing
  const losses = isErrorFirst(context) ? undefined : goalLosses(context)
  const points = listOf(
    context,
    byMachineAndRule,
    losses?.map((each) => lossPoint(context, each)),
  )
  const requests = failed || !baseline ? null : trialOfRequests(run, baseline)
  const unanswered =
    requests && (unservedRequest(requests) ?? (isIdle ? failedRequest(requests) : undefined))
  const words = unanswered
    ? { title: asTitle(fateSentence(unanswered)), text: noFailureIn(run) }
    : different
  const verdict = isIdle ? 'no effect' : record === NONE && isMissing ? 'changed' : 'tolerated'
  return {
    verdict:
      failures[0]?.state === 'violated' ? 'violation' : failed || unanswered ? 'changed' : verdict,
    words: failed ?? words,
    operation: undefined,
    points: failed ? withEventsBehind(context, points, violation) : points,
    comparison: failed ? [] : metricChanges(context),
    witness: failed ? violation : (unanswered?.end ?? record),
    // The request that the fault delays is played until its reply.
    settled: requests?.pairs.find(takesOtherTime)?.after?.end ?? 0,
  }
}
