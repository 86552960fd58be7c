/** Answers “Why this event?” with the decisions in the event's backward slice. */
import { hasFailed, invariantsAt } from '../analysis/invariants.ts'
import { decisionsBehind, originOf, sliceOf } from '../analysis/lesson/slice.ts'
import { machineName } from '../analysis/lesson/work.ts'
import type { RecordIndex } from '../trace/record.ts'
import type { Decision, Operation } from '../trace/work.ts'
import { type Context, cursorAfter } from './context.ts'
import { failureWords } from './counterexample/failure-words.ts'
import { byMachineAndRule, decisionsIn } from './decisions.ts'
import { eventsAt, triggerBehind, triggerOfEvent } from './events.ts'
import { type Explanation, fromSteps } from './explanation.ts'
import type { Fault } from './faults.ts'
import { decisionPoints, firstLoss, stoppedBy } from './list.ts'
import { pictureFor } from './picture.ts'
import { chainTo, withEventsBehind } from './plain-account.ts'
import { eventPoint, faultPoint, numberPoints, type Point } from './points.ts'
import { asTitle } from './sentences.ts'

/** The decision that a record carries out, or that a mark begins, as the forced write of a commit does. */
function decisionShownBy(context: Context, record: RecordIndex): Decision | undefined {
  const { model } = context.run
  const mark = eventsAt(context, record).find(({ type }) => type === 'mark' || type === 'span')
  const next = model
    .work()
    .decisions.find(({ at, host }) => at >= record && host === mark?.node?.host)
  const trigger = mark && triggerOfEvent(context, mark)
  const isBegun = next && trigger && triggerBehind(context, next.at)?.at === trigger.at
  return decisionsBehind(model, record).at(-1) ?? (isBegun ? next : undefined)
}

/** The faults, stopped messages and decisions in the slice. Of one machine's decisions under one rule, the latest stands for the others. */
function pointsBehind(
  context: Context,
  until: RecordIndex,
  operation: Operation | undefined,
): Point[] {
  const { model } = context.run
  const decisions = decisionsIn(model).filter(({ at }) => at <= until)
  // An attempt that leads nowhere, such as a resend that is lost too, is in no slice but still explains the fate.
  const isAttempt = (at: RecordIndex): boolean =>
    at <= until && originOf(model, at) === operation?.start
  const attempts = decisions.map(({ at }) => at).filter(isAttempt)
  const slice = sliceOf(model, [until, ...attempts, ...(operation?.restsOn ?? [])])
  const matters = (at: RecordIndex): boolean => slice.has(at) || isAttempt(at)
  const pointsOf = (fault: Fault): Point[] => {
    const stopped = stoppedBy(context, fault).filter(({ at }) => at <= until && matters(at))
    return stopped.length > 0 || [fault.at, ...fault.drawn].some(matters)
      ? [faultPoint(context, fault), ...firstLoss(context, stopped)]
      : []
  }
  const latestFirst = decisions.filter(({ at }) => slice.has(at)).reverse()
  return [
    ...context.faults.filter(({ at }) => at <= until).flatMap(pointsOf),
    ...decisionPoints(context, latestFirst, byMachineAndRule).reverse(),
  ].sort((a, b) => a.at - b.at)
}

export function explainEvent(context: Context, subject: RecordIndex): Explanation | null {
  const { model } = context.run
  const failure = invariantsAt(model, subject + 1).find(
    (each) => hasFailed(each) && each.record === subject,
  )
  const { operations } = model.work()
  const operation =
    failure?.kind === 'liveness'
      ? (operations.find(({ state }) => state === 'waiting') ??
        operations.find(({ state }) => state === 'failed'))
      : operations.find(({ end }) => end === subject)
  const decision = decisionShownBy(context, subject)
  const until = Math.max(subject, decision?.at ?? 0)
  const stated = decision
    ? `${machineName(model, decision.host)} ${decision.act}`
    : operation?.sentence
  const failed = failure && failureWords(context, failure, failure.kind !== 'liveness')
  const behind = pointsBehind(context, until, operation)
  const hasReason = (stated || (failure && operations.length > 0)) && behind.length > 0
  const found = hasReason ? behind : withEventsBehind(context, behind, until)
  // An event that only a figure shows has the lesson's own sentence.
  const label = model.sentences.get(subject)
  const own = label ? [eventPoint(context, { type: 'state', at: subject, label })] : []
  const points = found.length > 0 ? found : own
  if (points.length === 0) return null
  const drawn = [...points, ...chainTo(context, subject)].findLast(({ at }) => at === subject)
  const words = failed ?? {
    title: asTitle(stated ?? drawn?.title ?? label ?? points.at(-1)?.title ?? ''),
    text: '',
  }
  const end = operation?.state === 'waiting' ? Math.max(...points.map(({ end }) => end)) : subject
  const to = cursorAfter(context, Math.min(end, subject))
  const picture = pictureFor(context, points, to)
  const step = { kind: 'result', ...words, picture, causes: numberPoints(context, points) } as const
  return { ...fromSteps([step], subject, null), failed: failure ? [failure.id] : [] }
}
