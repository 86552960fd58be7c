/** Turns faults, stopped messages and decisions into the points of an explanation, each with what shows it in the diagram. */
import { isOutage } from '../analysis/lesson/is-outage.ts'
import type { Item, LessonModel } from '../analysis/lesson/model.ts'
import type { Addition } from '../analysis/lesson/picture-mode.ts'
import { decisionsBehind } from '../analysis/lesson/slice.ts'
import { decisionSentence, decisionsAt, machineName } from '../analysis/lesson/work.ts'
import { countWhile } from '../base/search.ts'
import { Kind } from '../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Decision } from '../simulation/trace/work.ts'
import type { Context } from './context.ts'
import type { PictureEvent } from './events.ts'
import type { Cause } from './explanation.ts'
import { type Fault, faultsOf } from './faults.ts'
import { asTitle, eventSentence, lossSentence } from './sentences.ts'

export interface Point extends Omit<Cause, 'number'> {
  readonly end: RecordIndex
  readonly title: string
  /** Its own marks, if the diagram has nothing that shows it. */
  readonly additions?: readonly Addition[]
}

/** How many of the diagram's items after a decision are searched for its effect. */
const ITEMS_SEARCHED = 24
const PROCESSES_DIE = 'The processes on it die with the machine'

/** The label for a fault that has no arrow or bar of its own. An action that is missing here is labelled with its name. */
const MARKS: Readonly<Record<string, string>> = {
  ...{ isolate: 'cut off', cut: 'cut off', heal: 'healed', crash: 'crashed', halt: 'crashed' },
  ...{ reboot: 'restart', destroy: 'killed', fire: 'timer fires', tear: 'torn write' },
}

function markOf(
  { run: { model } }: Context,
  { at, node, item, intervention: { action, text = '' } }: Fault,
): Pick<Addition, 'label' | 'tone'> | undefined {
  if (action === 'type') return undefined
  if (action === 'call') return { label: text, tone: 'request' }
  // A partition may cut off no machine that is drawn, and then marks none.
  const partition = model.partitions.find((each) => each.at === at || each.end === at)
  const isStruck =
    !partition || (partition.isolated?.includes(node?.host ?? NONE) ?? !model.setup.networks)
  const tone = action === 'heal' ? 'plain' : 'loss'
  return isStruck && !item ? { label: MARKS[action] ?? action, tone } : undefined
}

/** Whether a fault strikes a message that none of the baseline's faults strikes. */
function strikesAnother({ baseline }: Context, { item, label }: Fault): boolean {
  if (!baseline || item?.type !== 'message') return false
  return !faultsOf(baseline, baseline).some((each) => each.label === label)
}

/** A crash also says what it erased, if its system states that, or else that it ends a program with work to do. */
export function faultPoint(context: Context, fault: Fault): Point {
  const { model } = context.run
  const { at, label, drawn, node, isChange } = fault
  const crash = drawn.find((record) => model.trace.kind(record) === Kind.crash)
  const partition = model.trace.kind(at) === Kind.isolated ? at : NONE
  const erased = decisionsAt(model, crash ?? partition).filter(({ host }) => host === node?.host)
  const stated = erased.find(({ isShared }) => !isShared) ?? erased[0]
  const endsWork =
    crash !== undefined &&
    context.pairs.some(({ before, after }) =>
      after
        ? after.end === crash && after.host === node?.host
        : before?.host === node?.host && !before?.isShared,
    )
  const reason = stated?.reason ?? (endsWork ? PROCESSES_DIE : undefined)
  const why = stated ? `It **${stated.act}**, because ${reason}` : reason
  const mark = markOf(context, fault)
  const isGiven = !isChange && context.subject === undefined
  // A message that a partition stops may be lost much later, and so it cannot carry the partition's number.
  const shown = model.partitions.some((each) => each.at === at) ? [at] : drawn
  return {
    kind: 'change',
    // Others may react to a crash before the restart of the same instant.
    at: crash ?? at,
    end: at,
    title: asTitle(label),
    sentence: why ? `${label} ${why}.` : label,
    reason,
    records: mark ? [at, ...shown] : crash === undefined ? drawn : [crash, ...drawn],
    label: (mark ?? fault.item)?.label,
    additions: mark && node && !isGiven ? [{ at, host: node.host, ...mark }] : [],
    machine: node && model.trace.nameOf(node.host),
    intervention: { time: fault.intervention.time, action: fault.intervention.action },
    isFault: !isGiven,
    isGiven,
    ...(isGiven && strikesAnother(context, fault) && { isRedirected: true }),
  }
}

/** One point for a message, whose `losses` are those at each receiver that it misses. */
export function lossPoint(context: Context, losses: readonly PictureEvent[]): Point {
  const sentence = lossSentence(losses)
  return {
    ...eventPoint(context, losses.at(-1) as PictureEvent),
    ...{ title: asTitle(sentence), sentence },
    records: losses.flatMap((each) => [each.at, each.item?.at ?? each.at]),
  }
}

/** An event for which no reason is stated. */
export function eventPoint({ run }: Context, event: PictureEvent): Point {
  const { at, node, item } = event
  const sentence = node ? eventSentence(event) : event.label
  const machine = node && run.model.trace.nameOf(node.host)
  const records = [at, item?.at ?? at]
  return {
    kind: 'effect',
    at,
    end: at,
    title: asTitle(sentence),
    sentence,
    records,
    label: item?.label,
    machine,
    isFault: false,
  }
}

/** What shows a decision in the history: a mark or a bar of its instant, or else the message that it sends. */
function effectOf(
  { run: { model }, faults }: Context,
  { at, host, isShared }: Decision,
): Item | undefined {
  const { trace, unfolded } = model
  const time = trace.time(at)
  // What precedes a fault of the same instant cannot show a decision that follows the fault.
  const since = faults.findLast((fault) => fault.record < at)?.record ?? 0
  const first = countWhile(unfolded.all, (item) => trace.time(item.at) < time || item.at < since)
  const near = unfolded.all
    .slice(first, first + ITEMS_SEARCHED)
    .filter((item) => item.node.host === host && !isOutage(trace, item))
  // What a machine begins after its operation has ended belongs to the next one.
  const ended = model
    .work()
    .operations.find((each) => each.host === host && each.end >= at && each.start < at)
  const own = near.filter((item) => item.type === 'mark' || item.at <= (ended?.end ?? NONE))
  const now = own.filter((item) => trace.time(item.at) === time)
  // The kernel's decisions send only retransmissions, so a first transmission shows a decision of the program.
  const sent = own.filter((item) => item.dashed || (!isShared && now.includes(item)))
  return (
    near.find((item) => item.at === at) ??
    now.find((item) => item.type !== 'message') ??
    sent.find((item) => item.type === 'message' && decisionsBehind(model, item.at)[0]?.at === at)
  )
}

/** The message that carries a decision out. */
function sendingOf(model: LessonModel, { at, host }: Decision): RecordIndex | undefined {
  const first = countWhile(model.unfolded.all, (item) => item.at < at)
  const sent = model.unfolded.all
    .slice(first, first + ITEMS_SEARCHED)
    .find(({ type, node }) => type === 'message' && node.host === host)
  return sent && decisionsBehind(model, sent.at)[0]?.at === at ? sent.at : undefined
}

export function decisionPoint(context: Context, decision: Decision): Point {
  const { model } = context.run
  const { at, host, process, act, reason, isShared } = decision
  const effect = effectOf(context, decision)
  return {
    kind: 'decision',
    at,
    end: Math.max(at, effect?.type === 'message' ? effect.end : at),
    title: `${machineName(model, host)} ${act}`,
    sentence: decisionSentence(model, decision),
    reason,
    records: effect ? [effect.at, at] : [at],
    sending: effect ? undefined : sendingOf(model, decision),
    label: effect?.label ?? act,
    machine: model.trace.nameOf(host),
    isFault: false,
    isQuiet: isShared,
    additions: effect ? [] : [{ at, host, process, label: act, tone: 'plain' }],
  }
}

export const numberPoints = ({ run }: Context, points: readonly Point[]): Cause[] =>
  points.map(({ title: _title, additions: _additions, ...cause }, i) => ({
    ...cause,
    number: i + 1,
    atNs: run.model.trace.time(cause.at),
  }))
