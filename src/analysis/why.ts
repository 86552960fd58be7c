/**
 * "Why?": back from a record by what made it decisive, else by what triggered it, to a first cause: a person, a
 * program's start, a timer that was set, or a fault that was placed. A machine without power is no first cause: who
 * cut it is.
 */
import { EntityType } from '../trace/entities.ts'
import { CHANGE, Field } from '../trace/fields.ts'
import { Kind } from '../trace/kinds.ts'
import { NONE, type RecordIndex } from '../trace/record.ts'
import type { Trace } from '../trace/trace.ts'
import { happensAt } from './happens-at.ts'

export interface Hop {
  readonly record: RecordIndex
  /** Causes of no interest between this hop and the one before. */
  readonly skipped: number
}

const ENDS: ReadonlySet<number> = new Set([
  Kind.intervention,
  Kind.processCreated,
  Kind.runStart,
  Kind.timerSet,
])

/** What only passes something on: it happened, and would tell a reader nothing. */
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
  // A kernel clears away before it begins the Send that is the reason for it.
  Kind.repliesFlushed,
  // What an observer has to know to read a block: nothing happens there.
  Kind.blockNamed,
  Kind.contentNamed,
])

/** What settles a transaction: no chain that leads through it may leave it out. */
const SETTLES: ReadonlySet<number> = new Set([Kind.voted, Kind.decided])

/** That a vote or a decision was put on a disk first goes without saying. */
const STORES: ReadonlySet<number> = new Set([
  Kind.recordOf,
  Kind.logAppended,
  Kind.logForced,
  Kind.logWritten,
  Kind.diskQueued,
  Kind.diskOpen,
  Kind.diskClose,
])

/** Hops shown at most, unless more of them settle something; of a longer chain the beginning and its first cause. */
const SHOWN_MAX = 7
/** A chain is followed so far: in lock-step it may lead back through a whole run. */
const FOLLOWED_MAX = 100_000

/**
 * The frame for want of which a timer ran out: the last of its Send that was lost while it ran. No kernel knows of
 * it, so no record can name it as the reason; the trace has both.
 */
function missedBy(trace: Trace, ranOut: RecordIndex): RecordIndex {
  const set = trace.span(ranOut)
  return set === NONE ? NONE : (lossesOf(trace, ranOut, set).at(-1) ?? NONE)
}

/**
 * The packet for want of which a move goes back: the first that was lost since it began, or last went on. Its receiver
 * says only which are missing.
 */
function missingIn(trace: Trace, resumed: RecordIndex): RecordIndex {
  // Of what a timer sends again, the timer is the reason.
  if (trace.kind(trace.cause(resumed)) === Kind.timerEnd) return NONE
  const since = trace
    .recordsOf(trace.entity(resumed), 0, resumed)
    .findLast((its) => trace.kind(its) === Kind.moveOpen || trace.kind(its) === Kind.resumed)
  const losses = lossesOf(trace, resumed, since ?? 0)
  return losses.find((loss) => isData(trace, trace.entity(loss))) ?? NONE
}

/** Packets that a move cuts its bytes into. */
function isData(trace: Trace, frame: number): boolean {
  return frame !== NONE && trace.localName(frame).startsWith('DATA.')
}

/** The frames of a record's Send that were lost between an earlier one and it, in order. */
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

/** Of what collides, its sender knows, and sends it again by itself. */
function isLoss(trace: Trace, index: RecordIndex): boolean {
  const kind = trace.kind(index)
  if (kind === Kind.damaged) return trace.field(index, 'damaged', 'reason') !== 'collision'
  return kind === Kind.lost || kind === Kind.overrun || kind === Kind.aliensFull
}

/** What made a record decisive, or NONE. On the way to a later one, a frame's collision tells nothing of the other's. */
function becauseOf(trace: Trace, index: RecordIndex, isAsked: boolean): RecordIndex {
  const kind = trace.kind(index)
  if (kind === Kind.collision && !isAsked) return NONE
  // Who waits for a lock waits for its holder, whatever made the two want it.
  if (kind === Kind.lockAwaited)
    return trace.lastChange(trace.entity(index), Field.lockHolder, index)
  let missed = NONE
  if (kind === Kind.timerEnd && trace.field(index, 'timerEnd', 'outcome') === 'fired')
    missed = missedBy(trace, index)
  else if (kind === Kind.resumed) missed = missingIn(trace, index)
  return missed === NONE ? trace.because(index) : missed
}

/** The record before this one in its chain, or NONE; of the one that is asked about, or of one on the way to it. */
export function causeOf(trace: Trace, index: RecordIndex, isAsked = false): RecordIndex {
  const because = becauseOf(trace, index, isAsked)
  if (because !== NONE && because < index) return because
  const cause = trace.cause(index)
  return cause < index ? cause : NONE
}

function isDull(trace: Trace, index: RecordIndex): boolean {
  const kind = trace.kind(index)
  // A frame that has left is no news; one that was given up is.
  if (kind === Kind.frameDone && trace.field(index, 'frameDone', 'outcome') === 'abandoned')
    return false
  return (kind >= CHANGE && !isWakeUp(trace, index)) || DULL.has(kind)
}

/**
 * A process had waited for as long as it wanted: the one change of state that is the cause of anything. Of a Receive it
 * says since when; where a message ends one, there is no such reason.
 */
export function isWakeUp(trace: Trace, index: RecordIndex): boolean {
  if (trace.kind(index) !== CHANGE + Field.state) return false
  if (trace.field(index, 'change:state', 'after') !== 'ready') return false
  const before = trace.field(index, 'change:state', 'before')
  return before === 'delaying' || (before === 'receiving' && trace.because(index) !== NONE)
}

/** That a frame was sent is told by its arrival; of a move’s packets, each sent after the other, the last tells of all. */
function isToldBy(trace: Trace, sent: RecordIndex, hop: RecordIndex): boolean {
  if (trace.kind(sent) !== Kind.transmitOpen) return false
  const [frame, last] = [sent, hop].map((its) => trace.within(trace.entity(its), EntityType.frame))
  if (frame === undefined || last === undefined || last === NONE) return false
  if (frame === last) return trace.kind(hop) === Kind.accepted
  return (
    isData(trace, frame) && isData(trace, last) && trace.parentOf(frame) === trace.parentOf(last)
  )
}

/** A hop, and how many causes lie between it and the record that is asked about. */
interface Told {
  readonly record: RecordIndex
  readonly distance: number
}

export function whyChain(trace: Trace, index: RecordIndex): readonly Hop[] {
  if (index < 0 || index >= trace.length) return []
  const shown = shownOf(trace, toldBehind(trace, index))
  return shown.map(({ record, distance }, i) => {
    const before = shown[i - 1]
    return { record, skipped: before ? distance - before.distance - 1 : 0 }
  })
}

/** Not so of the last hop of a chain that was too long to be followed to its end. */
export function isFirstCause(trace: Trace, index: RecordIndex): boolean {
  return ENDS.has(trace.kind(index)) || causeOf(trace, index) === NONE
}

/** All of a chain that would tell a reader something, and where it ends. */
function toldBehind(trace: Trace, index: RecordIndex): readonly Told[] {
  const told: Told[] = [{ record: index, distance: 0 }]
  let settles = SETTLES.has(trace.kind(index))
  let at = index
  for (let distance = 1; distance <= FOLLOWED_MAX; distance++) {
    if (distance > 1 && ENDS.has(trace.kind(at))) break
    const before = causeOf(trace, at, distance === 1)
    if (before === NONE) break
    at = before
    const kind = trace.kind(at)
    settles ||= SETTLES.has(kind)
    const last = told[told.length - 1]?.record ?? NONE
    const isHolder = kind === CHANGE + Field.lockHolder
    const isTold =
      (isDull(trace, at) && !isHolder) || isToldBy(trace, at, last) || (settles && STORES.has(kind))
    if (!isTold || causeOf(trace, at) === NONE) told.push({ record: at, distance })
  }
  return told
}

/** Its beginning and its end; between them what settled the same transaction goes before what only led there. */
function shownOf(trace: Trace, told: readonly Told[]): readonly Told[] {
  if (told.length <= SHOWN_MAX) return told
  const between = told.slice(1, -1)
  const first = told.find(({ record }) => SETTLES.has(trace.kind(record)))
  const about = first && trace.localName(trace.entity(first.record))
  const settles = ({ record }: Told): boolean =>
    SETTLES.has(trace.kind(record)) && trace.localName(trace.entity(record)) === about
  let room = SHOWN_MAX - 2 - between.filter(settles).length
  const shown = between.filter((hop) => settles(hop) || room-- > 0)
  return [told[0] as Told, ...shown, told[told.length - 1] as Told]
}

/** So many records are gone through, one by one, for the last happening of a thing. */
const LOOKED_BACK = 20_000

/**
 * Of the records about a thing and its parts, or of what they did, up to a place, the one worth asking about: the last
 * that is not dull.
 */
export function askableRecord(trace: Trace, entity: number, prefix: number): RecordIndex {
  const lately = askableBefore(trace, entity, prefix)
  if (lately !== NONE || prefix <= LOOKED_BACK) return lately
  // It has long been still. What it did last is near the last record of its own or of a part.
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
