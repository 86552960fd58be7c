/**
 * The real dependencies between records. A record depends on its trigger, on the record that set the deciding state, on the
 * writes that a Python handler read, and on whatever a decision at it rests on. Mere order is no dependency: an operation does
 * not depend on what its program did before it, nor a request on the one that its server handled before, nor a frame or a
 * burst on others that used the same cable or processor.
 *
 * For example, P1's commit depends on the arrival of COMMIT and so on C's decision. The last vote triggered that, and the
 * decision names the other votes. The client's previous transaction is not among them.
 */

import { cached } from '../../base/cached.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { CHANGE } from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { type Decision, turnOf } from '../../simulation/trace/work.ts'
import { causeOf, isWakeUp } from '../inspector/why.ts'
import { writesReadAt } from '../protocol/dependencies.ts'
import type { LessonModel } from './model.ts'
import { decisionsAt } from './work.ts'

const isPreemption = (trace: Trace, record: RecordIndex): boolean =>
  trace.kind(record) === Kind.burstClose &&
  trace.field(record, 'burstClose', 'outcome') === 'pre-empted'

/** The record that set another one off, whatever else has delayed it. */
export function triggerOf(trace: Trace, record: RecordIndex): RecordIndex {
  const kind = trace.kind(record)
  let trigger = trace.cause(record)
  if (kind === Kind.transmitOpen)
    trigger = trace.recordsOf(trace.parentOf(trace.entity(record)))[0] ?? NONE
  else if (kind === Kind.received && trace.because(record) !== NONE) trigger = trace.because(record)
  else if (kind === Kind.burstOpen && trigger !== NONE && isPreemption(trace, trigger))
    trigger = trace.cause(trigger)
  return trigger < record ? trigger : NONE
}

/** Bounds a walk, so that an explanation costs no more than a pass over the trace. */
const RECORDS_FOLLOWED = 400
/** For these, `because` names no trigger: it is a guess, a lock's holder, or traffic that only delays a frame. */
const ONLY_DELAYED: ReadonlySet<number> = new Set([
  Kind.handlerRan,
  Kind.lockAwaited,
  Kind.transmitOpen,
])

/** The records whose work has led to a record, the latest first. From a reply, they go through the server back to the request. */
export function* workBehind(trace: Trace, record: RecordIndex): Generator<RecordIndex> {
  for (let at = record, i = 1; at !== NONE && i < RECORDS_FOLLOWED; i++) {
    const next = ONLY_DELAYED.has(trace.kind(at)) ? triggerOf(trace, at) : causeOf(trace, at)
    if (next >= at) return
    yield next
    at = next
  }
}

/** What a record depends on besides its trigger. */
function groundsOf(model: LessonModel, record: RecordIndex): RecordIndex[] {
  const { trace } = model
  const kind = trace.kind(record)
  const grounds = decisionsAt(model, record).flatMap(({ restsOn }) => restsOn)
  // A handler's effects have their own reads, which are more exact than those of the whole handler.
  if (kind === Kind.handlerRan || kind === Kind.transmitOpen) return grounds
  const deciding = causeOf(trace, record)
  if (deciding !== trace.cause(record)) grounds.push(deciding)
  for (const write of writesReadAt(model, record)) grounds.push(write.record, write.handler)
  return grounds
}

interface Lineage {
  /** Each record's trigger. A change of state triggers nothing, but one that begins an operation stands for its own trigger. */
  readonly parents: Uint32Array
  /** The start of the latest operation that has set each record off, or NONE. */
  readonly origins: Uint32Array
  /** The records at which somebody asks for an operation. A service's own aim is not asked for, but has a trigger. */
  readonly requests: ReadonlySet<RecordIndex>
}

const lineageOf = cached((model: LessonModel): Lineage => {
  const { trace } = model
  const { operations } = model.work()
  const parents = new Uint32Array(trace.length)
  const origins = new Uint32Array(trace.length).fill(NONE)
  for (const { start } of operations) origins[start] = start
  // A queued call's work is set off by the end of the call ahead of it.
  for (const each of operations) if (turnOf(each) < trace.length) origins[turnOf(each)] = each.start
  let change = NONE
  for (let at = 0; at < trace.length; at++) {
    const trigger = triggerOf(trace, at)
    const isSibling = change !== NONE && trigger === parents[change]
    parents[at] = isSibling && trace.time(at) === trace.time(change) ? change : trigger
    if (origins[at] === NONE) origins[at] = origins[parents[at] ?? NONE] ?? NONE
    else if (trace.kind(at) >= CHANGE) change = at
  }
  const requests = new Set(operations.flatMap(({ start, isShared }) => (isShared ? [] : start)))
  return { parents, origins, requests }
})

/** The start of the operation whose own work a record is, or NONE. */
export const originOf = (model: LessonModel, record: RecordIndex): RecordIndex =>
  lineageOf(model).origins[record] ?? NONE

/** The backward slice: the roots, and all that they depend on. */
export function sliceOf(model: LessonModel, roots: readonly RecordIndex[]): Set<RecordIndex> {
  const { parents, requests } = lineageOf(model)
  const [slice, starts] = [new Set(roots), new Set<RecordIndex>()]
  for (const record of slice) {
    if (record === NONE) continue
    const parent = parents[record] ?? NONE
    if (requests.has(parent)) starts.add(parent)
    else slice.add(parent)
    for (const each of groundsOf(model, record)) slice.add(each)
  }
  slice.delete(NONE)
  for (const start of starts) slice.add(start)
  return slice
}

/** Each of these begins a new piece of work, for which an earlier decision is not the reason. */
const BEGINNINGS: ReadonlySet<number> = new Set([
  Kind.accepted,
  Kind.handlerRan,
  Kind.processCreated,
  Kind.timerEnd,
  Kind.crash,
])

/** Whether somebody asks for an operation at a record. Nothing before that is its reason. */
export const isRequest = (model: LessonModel, record: RecordIndex): boolean =>
  lineageOf(model).requests.has(record)

const hasStage = (trace: Trace, burst: RecordIndex, stage: string): boolean =>
  trace.kind(burst) === Kind.burstOpen && trace.field(burst, 'burstOpen', 'stage') === stage

/** Whether a record sends the datagram that a program had handed to its kernel before it decided. One record sets both off. */
export const sendsEarlierDatagram = (
  trace: Trace,
  { at, process }: Decision,
  record: RecordIndex,
): boolean =>
  process !== undefined &&
  hasStage(trace, record, 'to interface') &&
  trace.cause(record) === at &&
  trace.kind(at) === Kind.burstClose &&
  hasStage(trace, trace.span(at), 'Transmit')

/** The decisions that a record carries out, such as the one to abort for the sending of ABORT. */
export function decisionsBehind(model: LessonModel, record: RecordIndex): readonly Decision[] {
  const { trace } = model
  // Of all that follows a Reply, only its message carries out the server's decision.
  const isMessage = trace.within(trace.entity(record), EntityType.exchange) !== NONE
  const origin = originOf(model, record)
  const first = isRequest(model, origin) ? origin : 0
  for (
    let at = record, next = record;
    at !== NONE && at >= first;
    next = at, at = triggerOf(trace, at)
  ) {
    const found = decisionsAt(model, at).filter((each) => !sendsEarlierDatagram(trace, each, next))
    // Where an operation's time went is a verdict on that operation, and no reason for what follows it.
    if (found.length > 0) return found.filter(({ isTiming }) => !isTiming)
    if (trace.kind(at) === Kind.replied && at !== record && !isMessage) break
    if (BEGINNINGS.has(trace.kind(at)) || isWakeUp(trace, at)) break
  }
  return []
}
