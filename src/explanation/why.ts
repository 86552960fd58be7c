/** Answers “Why this event?” with the decisions in the event's backward slice. */
import { hasFailed, invariantsAt } from '../analysis/invariants.ts'
import type { LessonModel } from '../analysis/lesson/model.ts'
import {
  batchOf,
  isConcludedBefore,
  isOfEarlierFrame,
  isOfHiddenService,
  operationOf,
  reasonsOf,
  verdictsAt,
} from '../analysis/lesson/own-reasons.ts'
import { isRequest, originOf, sendsEarlierDatagram, sliceOf } from '../analysis/lesson/slice.ts'
import type { SelectedStretch } from '../analysis/lesson/why-subject.ts'
import { decisionsAt, machineName } from '../analysis/lesson/work.ts'
import { groupBy } from '../base/group-by.ts'
import { Kind } from '../simulation/trace/kinds.ts'
import type { RecordIndex } from '../simulation/trace/record.ts'
import type { Decision, Operation } from '../simulation/trace/work.ts'
import { type Context, cursorAfter } from './context.ts'
import { failureWords } from './counterexample/failure-words.ts'
import { byMachineAndRule, decisionsIn } from './decisions.ts'
import { eventsAt, triggerBehind, triggerOfEvent } from './events.ts'
import { type Explanation, fromSteps } from './explanation.ts'
import type { Fault } from './faults.ts'
import { decisionPoints, firstLoss, stoppedBy } from './list.ts'
import { statesItsWork } from './operations.ts'
import { pictureFor } from './picture.ts'
import { chainTo, withEventsBehind } from './plain-account.ts'
import { decisionPoint, eventPoint, faultPoint, numberPoints, type Point } from './points.ts'
import { asTitle } from './sentences.ts'
import { silenceBehind, silenceDuring } from './silence.ts'

/** The decision that a record carries out, or that a mark begins, as the forced write of a commit does. */
function decisionShownBy(context: Context, record: RecordIndex): Decision | undefined {
  const { model } = context.run
  // What a system says of a crash is part of that fault's line.
  if (model.trace.kind(record) === Kind.crash) return undefined
  const mark = eventsAt(context, record).find(({ type }) => type === 'mark' || type === 'span')
  const next = model
    .work()
    .decisions.find(({ at, host }) => at >= record && host === mark?.node?.host)
  const trigger = mark && triggerOfEvent(context, mark)
  const isOwn = next && !next.isTiming && originOf(model, next.at) === originOf(model, record)
  const isNext =
    isOwn &&
    !model.unfolded.all.some(
      ({ type, at, node }) =>
        type === 'message' && node.host === next.host && at > record && at < next.at,
    )
  const isBegun = isNext && trigger && triggerBehind(context, next.at)?.at === trigger.at
  return reasonsOf(model, record, record + 1).at(-1) ?? (isBegun ? next : undefined)
}

interface Scope {
  /** The start of the operation in question. Undefined for a violation or a wrong result, which come from several together. */
  readonly since: RecordIndex | undefined
  readonly until: RecordIndex
  /** The operation, if the question is about its fate. */
  readonly operation: Operation | undefined
}

/** One record may hold a decision for each of several machines. If F fails to warn W2 and W3, only the first explains W2's read. */
function isAboutAnotherMachine(model: LessonModel, decision: Decision, own: Operation): boolean {
  const isOwn = ({ about }: Decision): boolean =>
    model.work().operations.some(({ start, host }) => start === about && host === own.host)
  const alike = decisionsAt(model, decision.at).filter(({ rule }) => rule === decision.rule)
  return alike.length > 1 && !isOwn(decision) && alike.some(isOwn)
}

/** Of the decisions in a slice, the operation's own, and the earlier ones on which they say that they rest. */
function ownDecisions(context: Context, latestFirst: Decision[], scope: Scope): Decision[] {
  const { model } = context.run
  const { since, until, operation } = scope
  if (since === undefined) return latestFirst
  const carriedOut = reasonsOf(model, until, until + 1).map(({ at }) => at)
  const named = new Set([...carriedOut, ...(operation?.restsOn ?? [])])
  let first = since
  const batch = !operation && latestFirst[0] ? batchOf(model, latestFirst[0]) : []
  // A program's timer follows from whichever message it handled last, so other machines' decisions only precede it.
  const trigger = triggerOfEvent(context, { type: 'state', at: until, label: '' })
  const isOnTimer = !operation && !model.setup.protocol && trigger?.type === 'timeout'
  const isForeign = (each: Decision): boolean => {
    if (isOnTimer && each.host !== trigger.node?.host) return true
    if (!operation && isOfEarlierFrame(model, each, until)) return true
    const origin = each.about ?? originOf(model, each.at)
    const isConcurrent =
      isRequest(model, origin) && origin !== since && origin !== originOf(model, until)
    return isConcurrent || isOfHiddenService(model, each) || batch.some(({ at }) => at === each.at)
  }
  return latestFirst.filter((each) => {
    if (!operation && isConcludedBefore(model, each, until)) first = Math.max(first, each.at + 1)
    if (!named.has(each.at) && (each.at < first || isForeign(each))) return false
    for (const ground of each.restsOn) named.add(ground)
    if (!operation && each.isOnTimer) first = Math.max(first, each.at)
    // The account of a recovery, such as a new election, begins with the crash.
    for (const at of operation ? [] : silenceBehind(context, each))
      if (model.trace.kind(at) === Kind.crash) first = Math.max(first, at)
    return true
  })
}

/**
 * A fault on one copy of a multicast explains nothing at the other receivers, unless the sender or that receiver reacts.
 * Where the code states its reactions, the same holds for a lost message and those that follow it.
 */
function recordsOfFault(
  { at, drawn, item }: Fault,
  decisions: readonly Decision[],
  needsReaction: boolean,
): RecordIndex[] {
  const struck = item?.arrivals.filter((each) => drawn.includes(each.at)) ?? []
  const parties = [item?.node.host, ...struck.map(({ to }) => to.host)]
  const isUnnoticed =
    struck.length > 0 &&
    (struck.length !== item?.arrivals.length ||
      (needsReaction && struck.every(({ lost }) => lost))) &&
    !decisions.some((each) => each.at > at && parties.includes(each.host))
  return isUnnoticed ? struck.map((each) => each.at) : [at, ...drawn]
}

/** A kernel's equal decisions stand at the first of them, so that a resend precedes its loss. */
const areRetries = (own: readonly Decision[]): boolean =>
  own.every(({ isShared, act }) => isShared && act === own[0]?.act)

/** The faults, stopped messages and decisions in the slice. Of one machine's decisions under one rule, the latest stands for the others. */
function pointsBehind(context: Context, scope: Scope): Point[] {
  const { model } = context.run
  const { since, until, operation } = scope
  const decisions = decisionsIn(model).filter(({ at }) => at <= until)
  // An attempt that leads nowhere, such as a resend that is lost too, is in no slice but still explains the fate.
  const isAttempt = (at: RecordIndex): boolean =>
    at <= until && originOf(model, at) === operation?.start
  const attempts = decisions.map(({ at }) => at).filter(isAttempt)
  const isMereStart = since === until && isRequest(model, until) && decisions.at(-1)?.at !== until
  const slice = isMereStart
    ? new Set([until])
    : sliceOf(model, [until, ...attempts, ...(operation?.restsOn ?? [])])
  const effects = groupBy([...slice], (at) => model.trace.cause(at))
  const isTooLate = (each: Decision): boolean =>
    !operation && !!effects.get(each.at)?.every((at) => sendsEarlierDatagram(model.trace, each, at))
  const latestFirst = ownDecisions(
    context,
    decisions
      .filter(
        (each) =>
          slice.has(each.at) &&
          !isTooLate(each) &&
          !(operation && isAboutAnotherMachine(model, each, operation)),
      )
      .reverse(),
    scope,
  )
  for (const at of latestFirst.flatMap((each) => silenceBehind(context, each))) slice.add(at)
  const matters = (at: RecordIndex): boolean => slice.has(at) || isAttempt(at)
  const needsReaction =
    !operation && since !== undefined && !model.setup.protocol && statesItsWork(context)
  const pointsOf = (fault: Fault): Point[] => {
    const stopped = stoppedBy(context, fault).filter(({ at }) => at <= until && matters(at))
    return stopped.length > 0 || recordsOfFault(fault, latestFirst, needsReaction).some(matters)
      ? [faultPoint(context, fault), ...firstLoss(context, stopped)]
      : []
  }
  const verdicts = since !== undefined ? verdictsAt(model, until) : []
  return [
    ...context.faults.filter(({ at }) => at <= until).flatMap(pointsOf),
    ...[...groupBy(latestFirst, byMachineAndRule).values()]
      .flatMap((own) =>
        decisionPoints(context, areRetries(own) ? own.toReversed() : own, byMachineAndRule),
      )
      .reverse(),
    ...verdicts.map((each) => decisionPoint(context, each)),
  ].sort((a, b) => a.at - b.at)
}

/** Where the work for a record began: with its operation, or with its timer if it is background traffic, such as a heartbeat. */
function startOfWork(context: Context, record: RecordIndex): RecordIndex {
  const { model } = context.run
  const { start = 0, end = 0 } = operationOf(model, record) ?? {}
  let event = triggerOfEvent(context, { type: 'state', at: record, label: '' })
  while (event && event.at > end) {
    if (event.type === 'timeout') return event.at
    const before = triggerBehind(context, event.item?.at ?? event.at)
    event = before && before.at < event.at ? before : undefined
  }
  return start
}

/** Whether a question about a record, which shows this decision, is about the fate of an operation. */
function isFateAt(
  record: RecordIndex,
  operation: Operation,
  decision: Decision | undefined,
): boolean {
  const { start, end, host, state, isShared, isWrong } = operation
  if (end !== record) return false
  // What dooms a service's aim from its start, such as a viewer's crash, is not why it starts.
  if (!decision) return !isShared || start < end
  // The last delivery of a multicast ends its sender's operation, but owes nothing to the other deliveries.
  return decision.host === host || state !== 'done' || !!isWrong
}

/** A bar's words tell several records, so this joins their explanations, and adds the faults that keep the bar waiting. */
function explainStretch(context: Context, stretch: SelectedStretch): Explanation | null {
  const { model } = context.run
  const { at, restsOn = [] } = stretch
  const silence = silenceDuring(model, stretch)
  const ofFaults = context.faults.flatMap((fault) => {
    const stopped = stoppedBy(context, fault).filter((each) => silence.includes(each.at))
    const isNamed = [fault.at, ...fault.drawn].some((each) => silence.includes(each))
    return isNamed || stopped.length > 0
      ? [faultPoint(context, fault), ...firstLoss(context, stopped)]
      : []
  })
  const told = [...restsOn, at].flatMap((until) =>
    pointsBehind(context, { since: startOfWork(context, until), until, operation: undefined }),
  )
  const bySentence = new Map([...told, ...ofFaults].map((point) => [point.sentence, point]))
  const points = [...bySentence.values()].sort((a, b) => a.at - b.at)
  const last = points.at(-1)
  if (!last) return null
  const picture = pictureFor(context, points, cursorAfter(context, Math.max(at, last.at)))
  const causes = numberPoints(context, points)
  return fromSteps([{ kind: 'result', title: last.title, text: '', picture, causes }], at, null)
}

const faultsWithLosses = (context: Context): Point[] =>
  context.faults
    .flatMap((fault) => [
      faultPoint(context, fault),
      ...firstLoss(context, stoppedBy(context, fault)),
    ])
    .sort((a, b) => a.at - b.at)

export function explainEvent(context: Context, subject: RecordIndex): Explanation | null {
  const { model } = context.run
  const ofStretch = context.stretch && explainStretch(context, context.stretch)
  if (ofStretch) return ofStretch
  const failure = invariantsAt(model, subject + 1).find(
    (each) => hasFailed(each) && each.record === subject,
  )
  const { operations } = model.work()
  const decision = decisionShownBy(context, subject)
  const operation =
    failure?.kind === 'liveness'
      ? (operations.find(({ state }) => state === 'waiting') ??
        operations.find(({ state }) => state === 'failed'))
      : operations.find((each) => isFateAt(subject, each, decision))
  const until = Math.max(subject, decision?.at ?? 0)
  const stated = decision
    ? `${machineName(model, decision.host)} ${decision.act}`
    : operation?.sentence
  const failed = failure && failureWords(context, failure, failure.kind !== 'liveness')
  const start = operation?.start ?? startOfWork(context, subject)
  const since = failure || operation?.isWrong ? undefined : start
  const behind = pointsBehind(context, { since, until, operation })
  const hasReason = (stated || (failure && operations.length > 0)) && behind.length > 0
  const isOwn = (point: Point): boolean => {
    if (behind.includes(point) || point.at >= subject || !since || !isRequest(model, since))
      return true
    const origin = originOf(model, point.at)
    return point.at >= since && (origin === since || !isRequest(model, origin))
  }
  // A decision that rests on several grounds, such as votes, does not follow from the one that happened to set it off.
  const joint = decisionsIn(model).findLast(
    ({ at, restsOn }) => restsOn.length > 1 && behind.some((point) => point.at === at),
  )
  const isTold = (point: Point): boolean =>
    isOwn(point) && (behind.includes(point) || point.at >= (joint?.at ?? 0))
  const found = hasReason ? behind : withEventsBehind(context, behind, until).filter(isTold)
  // An event that only a figure shows has the lesson's own sentence.
  const label = model.sentences.get(subject)
  const own = label ? [eventPoint(context, { type: 'state', at: subject, label })] : []
  // A script's goal names no records on which it rests, so only the faults can stand for its failure.
  const fallback = failure?.kind === 'liveness' ? faultsWithLosses(context) : own
  const points = found.length > 0 ? found : fallback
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
