/**
 * Chooses the causes of the subject's fate: the user's entries, and a few new events that lie both in the reach and in the
 * subject's slice. For a crash of P2 before its vote, these are the crash, the PREPARE that does not reach P2, and C's
 * decision to abort. The other new decisions of the slice, such as the kernel's retransmissions, are folded.
 */

import { originOf } from '../analysis/lesson/slice.ts'
import { decisionSentence, decisionsAt } from '../analysis/lesson/work.ts'
import { length } from '../analysis/numbers.ts'
import { isCall } from '../trace/calls.ts'
import { groupBy } from '../trace/group-by.ts'
import { NONE, type RecordIndex } from '../trace/record.ts'
import type { Decision, Operation } from '../trace/work.ts'
import { rivalsOf } from './by-hand.ts'
import type { Context } from './context.ts'
import type { PictureEvent } from './events.ts'
import type { ContextLine } from './explanation.ts'
import { type Fault, hasAddedFaults } from './faults.ts'
import { isGood, type TimedOperation } from './operations.ts'
import { decisionPoint, faultPoint, lossPoint, type Point } from './points.ts'
import {
  byMachineAndRule,
  decisionsOf,
  distinct,
  groundOf,
  MOST_DECISIONS,
  type Scope,
} from './ranking.ts'
import { stoppedBy } from './reach.ts'
import { asTitle, lossSentence } from './sentences.ts'

const MOST_CALLS = 3
const MOST_SETTLING = 2
const MOST_CONTEXT = 2
const MOST_FOLDED = 20
/** The characters of about sixty words, which the panel holds. */
const ROOM = 340

export interface Question {
  readonly operation?: Operation | undefined
  /** An operation of the baseline that never begins. */
  readonly missing?: TimedOperation | undefined
  /** Further records to slice from, such as a violation. */
  readonly roots: readonly RecordIndex[]
  readonly isReached?: (record: RecordIndex) => boolean
  /** The operation goes wrong in the baseline too, so only its recovery from the fault is news. */
  readonly isOldHarm?: boolean
  /** Nothing after this record is told. */
  readonly until: RecordIndex
  /** The other text in the panel. */
  readonly text: string
}

export interface Causes {
  readonly points: readonly Point[]
  readonly folded: readonly string[]
  readonly context: readonly ContextLine[]
  /** The decision that settles the fate. It is quoted without a number if none that is new explains the fate. */
  readonly ground?: string | undefined
  /** Names the user's faults that get no number, such as a second crash that comes after the operation has ended. */
  readonly others?: string | undefined
}

/** The first message that an entry keeps from the subject, or else one that a later decision or an endless wait lacks. */
function firstLoss(
  context: Context,
  { operation, until }: Question,
  entries: readonly Fault[],
  scope: Scope,
  told: readonly Decision[],
): Point[] {
  const losses = entries
    .flatMap((fault) => stoppedBy(context, fault))
    .filter((loss) => loss.at <= until && context.difference.noveltyOf(loss) !== 'same')
    .sort((a, b) => a.at - b.at)
  const isWaiting = !!operation && operation.state === 'waiting'
  const isSole = losses.every(({ item }) => item === losses[0]?.item)
  const isMissed = ({ at, node }: PictureEvent): boolean =>
    told.some((each) => each.host === node?.host && each.at > at) ||
    (isWaiting && (isSole || (operation.host === node?.host && at > operation.start)))
  // A program that acts on its kernel's timeout rests on the same losses.
  const [ground] = told
    .flatMap((each) => [each, ...decisionsAt(context.run.model, each.at)])
    .flatMap(({ restsOn }) => losses.filter(({ at }) => restsOn.includes(at)))
  const own = losses.filter(({ at }) => scope.has(at))
  const sent = own.find(({ item }) => told.some(({ host }) => host === item?.node.host))
  const first = ground ?? sent ?? own[0] ?? losses.find(isMissed)
  const copies = losses.filter(({ item }) => item === first?.item)
  return first ? [lossPoint(context, copies)] : []
}

/** “The resent READ does not reach S” already tells a resend that no message has prompted. */
function isImplied({ events }: Point, losses: readonly Point[]): boolean {
  const lost = losses[0]?.events[0]?.item
  const isCopy = ({ item }: PictureEvent): boolean =>
    !!item?.dashed && !!lost?.dashed && item.node === lost.node && item.label === lost.label
  return events.some(isCopy) && events.every(({ type }) => type !== 'arrival')
}

const matters = (context: Context, scope: Scope, fault: Fault): boolean =>
  [fault.at, ...fault.drawn, ...stoppedBy(context, fault).map(({ at }) => at)].some(scope.has) ||
  (isCall(fault.intervention) && scope.has(context.asked.get(fault)?.after?.start ?? NONE))

/** A partition, like a loss, acts only on the messages that it strikes. Its repair matters if the partition does. */
const actsOnMessages = ({ run }: Context, { item, at }: Fault, needed: readonly Fault[]): boolean =>
  item?.type === 'message' ||
  run.model.partitions.some(
    (each) => each.at === at || (each.end === at && needed.every((own) => own.at !== each.at)),
  )

/** The user's faults, the calls of the subject and its rivals, and the latest others that matter. “Why?” takes any fault that matters. */
function entriesOf(context: Context, { until, operation }: Question, scope: Scope): Fault[] {
  const starts = [operation, ...rivalsOf(context, operation)].map((each) => each?.start ?? NONE)
  const isWhy = context.subject !== undefined
  const all = context.faults.filter(({ at, isChange }) => at <= until && (isWhy || isChange))
  const isSubject = (call: Fault): number =>
    Number(starts.includes(context.asked.get(call)?.after?.start ?? -1))
  const calls = all
    .filter(
      (each) => isCall(each.intervention) && (isSubject(each) || matters(context, scope, each)),
    )
    .sort((a, b) => isSubject(a) - isSubject(b))
    .slice(-MOST_CALLS)
  const faults = all.filter(
    (each) => !isCall(each.intervention) && (!isWhy || matters(context, scope, each)),
  )
  // A value may bring many equal faults, of which the first is enough.
  const isValue = !hasAddedFaults(context.run, context.baseline)
  return [
    ...calls,
    ...distinct(faults, ({ label, at }) =>
      isValue ? label : `${label} ${context.run.model.trace.time(at)}`,
    ),
  ]
}

/** A lesson's delays only arrange an order, its restarts are repairs, and a loss counts once it has happened. */
function contextLines(
  context: Context,
  { operation }: Question,
  scope: Scope,
  told: readonly Point[],
): ContextLine[] {
  const { trace } = context.run.model
  const own = context.faults.filter(
    ({ isChange, intervention: { action }, record, drawn }) =>
      !isChange &&
      !['call', 'delay'].includes(action) &&
      (action !== 'reboot' || new Set(drawn).size > 1) &&
      (action !== 'lose' || drawn.some((at) => trace.because(at) === record)),
  )
  // Work may fail for want of a message that a crashed or cut-off machine never sends, which no dependency shows.
  const { outages, partitions } = context.run.model
  const since = Math.min(operation?.start ?? NONE, told[0]?.at ?? NONE)
  const isLasting = ({ drawn, at: begin }: Fault): boolean =>
    [...(operation && !isGood(operation) ? outages : []), ...partitions].some(
      ({ at, end }) =>
        (at === begin || drawn.includes(at)) && end > since && at < (operation?.end ?? 0),
    )
  const relevant = own.filter((each) => matters(context, scope, each) || isLasting(each))
  const keyOf = ({ item, node, label }: Fault): string =>
    item?.type === 'message' ? `${item.at}` : (node?.id ?? label)
  const groups = [...groupBy(context.subject === undefined ? relevant : [], keyOf).values()]
  return distinct(groups.slice(-MOST_CONTEXT), ([first]) => first?.label ?? '').map((all) => {
    const [fault] = all as [Fault]
    const copies = all.flatMap(({ drawn }) => drawn.flatMap((at) => context.graph.eventsAt(at)))
    const losses = copies.filter(({ type }) => type === 'loss')
    // Only its time tells it from a numbered fault or loss of the same name.
    const timed = (sentence: string): string =>
      told.some(
        ({ title, label }) =>
          title === asTitle(sentence) || (losses[0] && label === fault.item?.label),
      )
        ? `${sentence.slice(0, -1)} at ${length(Number(context.run.model.trace.time(fault.at).toPrecision(3)))}.`
        : sentence
    if (all.length > 1 && losses[0])
      return { sentence: timed(lossSentence(losses)), records: [fault.at] }
    const ground = fault.drawn.find((at) => operation?.restsOn?.includes(at))
    if (ground !== undefined)
      return { sentence: faultPoint(context, fault).sentence, records: [ground] }
    return { sentence: timed(fault.label), records: [fault.at] }
  })
}

/** One more decision, which settles a rival's fate, unless that is told already. */
function withRival(
  context: Context,
  question: Question,
  told: Decision[],
  most: number,
): Decision[] {
  const rivals = rivalsOf(context, question.operation)
  const ends = [question.operation, ...rivals].map((each) => each?.end ?? NONE)
  const until = Math.max(...ends.filter((end) => end !== NONE), ...told.map(({ at }) => at))
  const settled = rivals.flatMap((operation) => {
    const { settling } = decisionsOf(context, { operation, roots: [], until, text: '' }, false)
    const own = settling.filter(({ at, isShared }) => at >= operation.start && !isShared)
    return own.some((each) => told.includes(each)) ? [] : own.slice(-1)
  })
  return settled[0] ? [...told.slice(0, most - 1), settled[0]] : told
}

export function causesOf(context: Context, question: Question): Causes {
  const { operation } = question
  const isCompared = context.subject === undefined && !!context.baseline
  const isRecovery = isCompared && !!operation && (isGood(operation) || !!question.isOldHarm)
  const { scope, candidates, news, settling } = decisionsOf(context, question, isRecovery)
  const sentenceOf = (decision: Decision): string => decisionSentence(context.run.model, decision)
  const entries = entriesOf(context, question, scope)
  const losses = firstLoss(context, question, entries, scope, candidates.slice(0, MOST_SETTLING))
  // Beside a fault that the subject depends on, what another one erases is a distraction.
  const needed = entries.filter((each) => matters(context, scope, each))
  const { trace } = context.run.model
  const isLate = ({ at }: Fault): boolean =>
    !!operation && operation.end !== NONE && trace.time(at) >= trace.time(operation.end)
  const isBeside = (fault: Fault): boolean =>
    isCompared &&
    (!needed.includes(fault) || (!!operation && isGood(operation) && fault.at > operation.end)) &&
    question.roots.length === 0 &&
    (isLate(fault)
      ? entries.some((each) => each !== fault && (!isLate(each) || needed.includes(each)))
      : needed.length > 0 && actsOnMessages(context, fault, needed))
  const points = entries
    .filter((each) => !isBeside(each))
    .map((fault) => {
      const point = faultPoint(context, fault, question)
      const isIdle =
        needed.length > 0 && !needed.includes(fault) && fault.node?.host !== operation?.host
      return isIdle && operation ? { ...point, sentence: fault.label, reason: undefined } : point
    })
  const lines = contextLines(context, question, scope, [...points, ...losses])
  const said = [points.slice(0, 1), losses, lines].flat().map(({ sentence }) => sentence)
  let room = ROOM - [question.text, ...said].join('').length
  // A crash may already have given the reason for what follows the restart.
  const unsaid = candidates.filter(({ reason }) => points.every((each) => each.reason !== reason))
  const own = unsaid.slice(0, MOST_DECISIONS).filter((each, i) => {
    room -= sentenceOf(each).length
    return room >= 0 || i < MOST_SETTLING || !isCompared
  })
  const all = context.run.model.work().decisions
  const told = withRival(context, question, own, MOST_DECISIONS + 1 - losses.length)
  told.sort((a, b) => all.indexOf(a) - all.indexOf(b))
  // A number before decisions that have nothing to do with a loss would pass for their cause.
  const leadsOn = ({ at, events }: Point): boolean => {
    const later = told.filter((each) => each.at > at)
    const hosts = events.flatMap(({ node, item }) => [node?.host, item?.node.host])
    return (
      later.length === 0 ||
      (!operation?.isShared && originOf(context.run.model, at) === operation?.start) ||
      later.some(({ host, restsOn }) => hosts.includes(host) || restsOn.includes(at))
    )
  }
  const decided = told.map((each) => decisionPoint(context, each))
  const folded = distinct([...told, ...news], byMachineAndRule)
  const unnumbered = told[0] ? settling.filter((each) => !news.includes(each)) : settling
  const ground = groundOf(question, unnumbered, told, [...points, ...losses], isRecovery)
  return {
    points: [
      ...points,
      ...losses.filter(leadsOn),
      ...decided.filter((each) => isRecovery || decided.length === 1 || !isImplied(each, losses)),
    ].sort((a, b) => a.at - b.at),
    folded: [...new Set(folded.slice(told.length).map(sentenceOf))].slice(-MOST_FOLDED),
    context: lines,
    others: entries.flatMap((each) => (isBeside(each) ? each.label : [])).join(' '),
    ground: ground && sentenceOf(ground),
  }
}
