/** Finds a record's deciding cause, and the record that a question about an entity refers to. */

import { EntityType } from '../../simulation/trace/entities.ts'
import { CHANGE, Field } from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { MAIN_NETWORK } from '../../simulation/trace/networks.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { happensAt } from '../happens-at.ts'
import { indexesOf } from '../lesson/records.ts'

/** Intermediate records that explain nothing to the user. */
const DULL: ReadonlySet<number> = new Set([
  Kind.burstOpen,
  Kind.burstClose,
  Kind.handed,
  Kind.tally,
  Kind.deferClose,
  Kind.backoffClose,
  Kind.jamClose,
  Kind.frameQueued,
  Kind.frameDone,
  Kind.packetOut,
  Kind.packetIn,
  Kind.transmitClose,
  Kind.queued,
  Kind.exercised,
  Kind.granted,
  Kind.carried,
  Kind.placed,
  Kind.content,
  Kind.moveRange,
  Kind.segmentWritten,
  // The kernel flushes old replies before it records the Send that causes the flush.
  Kind.repliesFlushed,
  // These only label blocks for the observer and are not events.
  Kind.blockNamed,
  Kind.contentNamed,
])

/**
 * Finds the loss that made a timer expire: the last frame of its Send that was lost while it ran. No kernel knows about
 * the loss, so no record names it as the reason.
 */
function missedBy(trace: Trace, ranOut: RecordIndex): RecordIndex {
  const set = trace.span(ranOut)
  return set === NONE ? NONE : (lossesOf(trace, ranOut, set).at(-1) ?? NONE)
}

/**
 * Finds the loss that made a move retransmit: the first data packet lost since the move began or last resumed. The
 * receiver reports only which packets are missing.
 */
function missingIn(trace: Trace, resumed: RecordIndex): RecordIndex {
  // If a timer triggered the retransmission, the timer is the reason.
  if (trace.kind(trace.cause(resumed)) === Kind.timerEnd) return NONE
  const since = trace
    .recordsOf(trace.entity(resumed), 0, resumed)
    .findLast((its) => trace.kind(its) === Kind.moveOpen || trace.kind(its) === Kind.resumed)
  const losses = lossesOf(trace, resumed, since ?? 0)
  return losses.find((loss) => isData(trace, trace.entity(loss))) ?? NONE
}

/** Whether a frame is one of a move's data packets. */
function isData(trace: Trace, frame: number): boolean {
  return frame !== NONE && trace.localName(frame).startsWith('DATA.')
}

/** Returns the losses of frames of a record's Send between `since` and that record, in order. */
function lossesOf(trace: Trace, record: RecordIndex, since: RecordIndex): readonly RecordIndex[] {
  const exchange = trace.within(trace.entity(record), EntityType.exchange)
  if (exchange === NONE) return []
  const losses: RecordIndex[] = []
  for (const frame of trace.childrenOf(exchange))
    if (trace.typeOf(frame) === EntityType.frame)
      for (const its of trace.recordsOf(frame, since, record))
        if (isLoss(trace, its)) losses.push(its)
  return losses.sort((one, other) => one - other)
}

/** A collision is not a loss, because the sender detects it and retransmits. */
export function isLoss(trace: Trace, index: RecordIndex): boolean {
  const kind = trace.kind(index)
  if (kind === Kind.damaged) return trace.field(index, 'damaged', 'reason') !== 'collision'
  return kind === Kind.lost || kind === Kind.overrun || kind === Kind.aliensFull
}

/** Finds the crash or the cut that a frame was lost to. The loss itself records only which of the two it was. */
function outageBehind(trace: Trace, lost: RecordIndex): RecordIndex {
  const { reason, receiver } = trace.read(lost, 'lost')
  const last = (kind: 'crash' | 'cableCut', entity: number): RecordIndex =>
    indexesOf(trace, kind).findLast((i) => i < lost && trace.entity(i) === entity) ?? NONE
  if (reason === 'powerOff') return last('crash', receiver)
  if (reason !== 'cut') return NONE
  const hop = trace
    .recordsOf(trace.entity(lost), 0, lost)
    .findLast((i) => trace.kind(i) === Kind.onNetwork)
  const network =
    hop === undefined ? trace.find(MAIN_NETWORK) : trace.field(hop, 'onNetwork', 'network')
  return last('cableCut', network)
}

/** Returns the deciding record, or NONE. A collision leads to the other frame only if the question is about it. */
function becauseOf(trace: Trace, index: RecordIndex, isAsked: boolean): RecordIndex {
  const kind = trace.kind(index)
  if (kind === Kind.collision && !isAsked) return NONE
  // A lock wait is explained by the lock's holder, whatever made the two request it.
  if (kind === Kind.lockAwaited)
    return trace.lastChange(trace.entity(index), Field.lockHolder, index)
  let missed = NONE
  if (kind === Kind.timerEnd && trace.field(index, 'timerEnd', 'outcome') === 'fired')
    missed = missedBy(trace, index)
  else if (kind === Kind.resumed) missed = missingIn(trace, index)
  else if (kind === Kind.lost && trace.because(index) === NONE) missed = outageBehind(trace, index)
  return missed === NONE ? trace.because(index) : missed
}

/** Returns the previous record in the chain, or NONE. `isAsked` marks the record that the question is about. */
export function causeOf(trace: Trace, index: RecordIndex, isAsked = false): RecordIndex {
  const because = becauseOf(trace, index, isAsked)
  if (because !== NONE && because < index) return because
  const cause = trace.cause(index)
  return cause < index ? cause : NONE
}

function isDull(trace: Trace, index: RecordIndex): boolean {
  const kind = trace.kind(index)
  // A sent frame is routine, but an abandoned one is worth showing.
  if (kind === Kind.frameDone && trace.field(index, 'frameDone', 'outcome') === 'abandoned')
    return false
  return (kind >= CHANGE && !isWakeUp(trace, index)) || DULL.has(kind)
}

/**
 * Whether a process woke because its waiting time ended, the only state change that acts as a cause. A Receive that
 * timed out has a `because` that gives the start of the wait, while one ended by a message has none.
 */
export function isWakeUp(trace: Trace, index: RecordIndex): boolean {
  if (trace.kind(index) !== CHANGE + Field.state) return false
  if (trace.field(index, 'change:state', 'after') !== 'ready') return false
  const before = trace.field(index, 'change:state', 'before')
  return before === 'delaying' || (before === 'receiving' && trace.because(index) !== NONE)
}

/** The number of records scanned backwards for an entity's last event. */
const LOOKED_BACK = 20_000

/**
 * Returns the record to explain for an entity: the last notable one before `prefix` that is about the entity or its
 * parts, or that happened at them.
 */
export function askableRecord(trace: Trace, entity: number, prefix: number): RecordIndex {
  const lately = askableBefore(trace, entity, prefix)
  if (lately !== NONE || prefix <= LOOKED_BACK) return lately
  // The entity has long been idle. Its last action is near the last record about it or one of its parts.
  let last = -1
  for (const part of [entity, ...trace.childrenOf(entity)])
    last = trace.recordsOf(part, last + 1, prefix).at(-1) ?? last
  return askableBefore(trace, entity, Math.min(prefix, last + LOOKED_BACK / 2))
}

function askableBefore(trace: Trace, entity: number, prefix: number): RecordIndex {
  let dull = NONE
  for (let i = prefix - 1; i >= 0 && i >= prefix - LOOKED_BACK; i--) {
    if (!isPartOf(trace, trace.entity(i), entity) && !isPartOf(trace, happensAt(trace, i), entity))
      continue
    if (!isDull(trace, i)) return i
    if (dull === NONE) dull = i
  }
  return dull
}

function isPartOf(trace: Trace, part: number, whole: number): boolean {
  for (let at = part; at !== NONE; at = trace.parentOf(at)) if (at === whole) return true
  return false
}
