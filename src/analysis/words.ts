/**
 * A record as one sentence that names the thing and the number. `recordSentence` marks what counts in it with
 * **bold**, the only mark there is; `recordWords` is the same without.
 */

import { DESCRIPTIONS } from '../registry/generated/descriptions.ts'
import { EntityType } from '../trace/entities.ts'
import { CHANGE } from '../trace/fields.ts'
import {
  DamageReason,
  DestroyReason,
  EndReason,
  FrameOutcome,
  IgnoreReason,
  Kind,
  type KindName,
  LossReason,
  SendResult,
} from '../trace/kinds.ts'
import { recordName } from '../trace/named-record.ts'
import { partitionMetre } from '../trace/partition-place.ts'
import { NONE, type RecordIndex } from '../trace/record.ts'
import type { Intervention } from '../trace/run-inputs.ts'
import type { RunSetup } from '../trace/setup.ts'
import type { Trace } from '../trace/trace.ts'
import { ACTS, acting, targetName } from './act-words.ts'
import { changeWords } from './change-words.ts'
import { DISK_SENTENCES } from './disk-words.ts'
import { MOVE_SENTENCES } from './move-words.ts'
import {
  capital,
  entityTitle,
  exchangeName,
  frameName,
  hostName,
  networkName,
  processName,
  stageName,
  timerName,
} from './names.ts'
import { count, length } from './numbers.ts'
import { groupOf } from './stage/sent-to.ts'
import type { Told as Columns, Described } from './told.ts'

export interface WordsRun {
  readonly trace: Trace
  readonly setup: RunSetup
  /** All that was placed in the run, the document's own first; without it an act is told without its target. */
  readonly interventions?: readonly Intervention[]
  /** How many of them are the document's own. */
  readonly given?: number
}

/** The first words may need more of the run than the one record. */
type Told = Columns & WordsRun
type Say = (told: Told) => string

export function recordSentence(run: WordsRun, index: RecordIndex): string {
  const { trace } = run
  const kind = trace.kind(index)
  if (kind >= CHANGE) return changeWords(trace, index)
  const say = SENTENCES[recordName(kind) as KindName] as Say | undefined
  const told = { ...run, ...trace.at(index), ...trace.read(index) }
  return say
    ? capital(say(told))
    : `${capital(entityTitle(trace, told.entity))}: something happened.`
}

export function recordWords(run: WordsRun, index: RecordIndex): string {
  return recordSentence(run, index).replaceAll('**', '')
}

const at = (trace: Trace, host: number): string =>
  host < 0 ? 'the cable' : hostName(trace, host) || 'a machine'
const spanLength = ({ trace, index }: Told): string => {
  const open = trace.span(index)
  return open === NONE ? '' : length(trace.time(index) - trace.time(open))
}
const attemptOf = ({ trace, entity }: Told): number =>
  Number(/(\d+)$/.exec(trace.localName(entity))?.[1] ?? 1)
const senderOf = ({ trace, index, b }: Told): string => {
  const open = trace.kind(index) === Kind.transmitOpen ? index : trace.span(index)
  if (open === index) return at(trace, b)
  return open === NONE ? 'the sender' : at(trace, trace.b(open))
}

function checkName({ trace, setup, entity }: Told): string {
  const id = trace.localName(entity).replace(/@\d*$/, '')
  const label = setup.checks.find((check) => check.id === id)?.label
  return `the invariant “${label ?? entityTitle(trace, entity)}”`
}

const ENDED: Readonly<Record<number, string>> = {
  [EndReason.quiescent]: 'no events remain',
  [EndReason.time]: 'it reached its end time',
  [EndReason.eventsAtOneInstant]: 'too many events occurred at one instant',
  [EndReason.eventBudget]: 'it reached the event limit',
  [EndReason.timeBudget]: 'it reached the time limit',
  [EndReason.assertion]: 'the simulator had an internal error',
}
const RESULTS: Readonly<Record<number, string>> = {
  [SendResult.replied]: 'receives the reply',
  [SendResult.noSuchProcess]: 'gets the error **no such process**',
  [SendResult.noAnswer]: '**times out** without a reply',
  // Its own end, not the server’s: that one is told by a NACK or by silence.
  [SendResult.destroyed]: 'is **terminated** while it waits',
  [SendResult.crashed]: 'is **lost in the crash** while it waits',
  [SendResult.illegal]: 'gets the error **Send not allowed**',
  [SendResult.staleBinding]: 'gets the error **stale binding**',
  [SendResult.serverLost]: 'learns that the server **has failed** (outcome unknown)',
}
/** A group has no list: that nobody answered is all that its sender can know. */
function resultOf({ trace, entity, a }: Told): string {
  const group = groupOf(trace, entity)
  if (a === SendResult.noAnswer && group !== NONE)
    return `times out: **no member** of ${entityTitle(trace, group)} replied`
  return RESULTS[a] ?? 'continues'
}
/** Each member of a group does the work of its own; any other work is counted whoever does it. */
function timesDone({ trace, index, entity, a, b }: Told): number {
  if (groupOf(trace, entity) === NONE) return b
  const member = processName(trace, a)
  const isIts = (i: RecordIndex): boolean =>
    trace.kind(i) === Kind.executed && processName(trace, trace.a(i)) === member
  return trace.recordsOf(entity, 0, index + 1).filter(isIts).length
}
const GONE: Readonly<Record<number, string>> = {
  [DestroyReason.exit]: 'exits normally',
  [DestroyReason.destroyed]: 'is **killed**',
  [DestroyReason.crash]: 'is lost in the crash',
  [DestroyReason.failure]: 'ends: its program failed',
}
const IGNORED: Readonly<Record<number, string>> = {
  [IgnoreReason.oldSequence]: 'its sequence number is out of date',
  [IgnoreReason.nobodyWaits]: 'no process is waiting for it',
  [IgnoreReason.noSuchProcess]: 'there is no such process',
  [IgnoreReason.staleIncarnation]: 'it is from or for an earlier boot of a machine',
  [IgnoreReason.checksum]: 'it has a bad checksum',
  [IgnoreReason.notMine]: 'its destination is not on this host',
  [IgnoreReason.outOfOrder]: 'it is out of order and will be retransmitted',
  [IgnoreReason.noMember]: 'no member of the group is here',
}
const DAMAGED: Readonly<Record<number, string>> = {
  [DamageReason.collision]: 'it collided with another signal',
  [DamageReason.bitError]: 'a bit error occurred',
  [DamageReason.corrupted]: 'an injected fault corrupted it',
  [DamageReason.cutShort]: 'it was truncated',
  [DamageReason.ownTransmission]: 'the receiver was transmitting',
}
const LOST: Readonly<Record<number, string>> = {
  [LossReason.intervention]: 'an injected fault dropped it',
  [LossReason.rate]: 'random packet loss',
  [LossReason.powerOff]: 'the machine is down',
  [LossReason.cut]: 'the cable is cut',
}

const intervention: Say = ({ trace, entity, a, b, interventions, given = 0 }) => {
  const number = Number(/@(\d+)$/.exec(trace.localName(entity))?.[1] ?? 0)
  const what = interventions?.[number - 1]
  const isTarget = trace.typeOf(entity) !== EntityType.intervention
  const target = what
    ? targetName(trace, what.target)
    : isTarget
      ? entityTitle(trace, entity)
      : 'it'
  const act = ACTS[a]?.(target, what?.amount ?? b)
  const who = number > 0 && number <= given ? 'the scenario' : 'you'
  return act ? `${acting(who, act)}.` : 'you injected a fault.'
}

const LEFT: readonly string[] = ['', ': it is destroyed', ': its machine crashed']
const NOT_JOINED: readonly string[] = [
  '',
  'it belongs to another user',
  'no member replied',
  'it is already a member',
]

/** By a kind's name, so that the compiler says when one has no words. */
const SENTENCES: { readonly [K in KindName]: (record: Described<K> & WordsRun) => string } = {
  // run
  runStart: () => 'the run begins.',
  runEnd: ({ a }) => `the run ends: ${ENDED[a] ?? 'it was stopped'}.`,
  limit: (told) =>
    `**an assumption of ${checkName(told)} failed**: ${told.trace.string(told.b).replace(/\.$/, '')}.`,
  violation: (told) =>
    `**${checkName(told)} is violated**: ${told.trace.string(told.b).replace(/\.$/, '')}.`,
  intervention,
  exercised: (told) => `${checkName(told)} is exercised.`,
  // host
  crash: ({ trace, entity, b }) =>
    `${hostName(trace, entity)}${b === 1 ? '’s **processor fails**' : ' **crashes**'}: its processes and volatile memory are lost.`,
  reboot: ({ trace, entity, a }) => `${hostName(trace, entity)} **restarts** (boot ${a}).`,
  slow: ({ trace, entity, a }) => `${hostName(trace, entity)} now runs at **${a} %** of its speed.`,
  cableCut: (partition) =>
    `${networkName(partition.trace, partition.entity)} is **cut** at ${partitionMetre(partition)} m.`,
  cableHealed: (partition) =>
    `${networkName(partition.trace, partition.entity)} is **reconnected** at ${partitionMetre(partition)} m.`,
  onNetwork: ({ trace, entity, a }) =>
    `${trace.localName(entity)} goes out on ${trace.localName(a)}.`,
  frameAddressed: ({ trace, a, b }) =>
    `${at(trace, a)} sends a frame${b < 0 ? '' : ` to ${at(trace, b)}`}.`,
  tokenCaptured: ({ trace, entity, a }) =>
    `${hostName(trace, entity)} **captures the token** of ${trace.localName(a)}.`,
  frameDropped: ({ trace, entity, a, b }) =>
    `frame ${trace.localName(entity)} is **dropped** at ${hostName(trace, a)}: ${trace.string(b)}.`,
  // process
  blockedOn: ({ trace, entity, b }) =>
    `${processName(trace, entity)} **waits** for ${trace.string(b)}.`,
  processCreated: ({ trace, entity, b }) =>
    `${processName(trace, entity)} starts running the program ${trace.string(b)}.`,
  processDestroyed: ({ trace, entity, a }) => `${processName(trace, entity)} ${GONE[a] ?? 'ends'}.`,
  note: ({ trace, entity, b }) => `${processName(trace, entity)} logs: ${ended(trace.string(b))}`,
  executed: (told) => {
    const times = timesDone(told)
    const often = times > 1 ? `**${ordinal(times)} time**` : 'first time'
    return `${processName(told.trace, told.a)} executes ${exchangeName(told.trace, told.entity)} for the ${often}.`
  },
  registered: ({ trace, entity, a }) =>
    `${processName(trace, entity)} registers as **service ${a}**.`,
  // message transaction
  sendOpen: ({ trace, entity, a }) =>
    `${processName(trace, entity)} **sends**${a < 0 ? '' : ` to ${entityTitle(trace, a)}`}.`,
  sendClose: (told) =>
    `${processName(told.trace, told.entity)} ${resultOf(told)}${spanLength(told) === '' ? '' : `, ${spanLength(told)} after its Send`}.`,
  queued: ({ trace, entity, a }) =>
    `${exchangeName(trace, entity)} is queued until ${processName(trace, a)} calls **Receive**.`,
  received: ({ trace, entity, a }) =>
    `${processName(trace, a)} **receives** ${exchangeName(trace, entity)}.`,
  replied: ({ trace, entity, a }) =>
    `${processName(trace, a)} **replies** to ${exchangeName(trace, entity)}.`,
  // timers
  timerSet: ({ trace, entity, a }) =>
    `${timerName(trace, entity)} is **set to ${length(a * 1000)}**.`,
  timerEnd: ({ trace, entity, a }) =>
    a === 1
      ? `${timerName(trace, entity)} **expires**.`
      : `${timerName(trace, entity)} is cancelled.`,
  // packets
  packetOut: ({ trace, entity }) => `${frameName(trace, entity)} goes to the interface.`,
  packetIn: ({ trace, entity, a }) =>
    `${at(trace, a)}’s kernel processes ${frameName(trace, entity)}.`,
  duplicate: ({ trace, entity, a }) =>
    `${at(trace, a)}’s kernel **detects ${frameName(trace, entity)} as a duplicate** and does not deliver it again.`,
  ignored: ({ trace, entity, a, b }) =>
    `${at(trace, a)}’s kernel **ignores** ${frameName(trace, entity)}: ${IGNORED[b] ?? 'it is not needed'}.`,
  aliensFull: ({ trace, entity, a }) =>
    `${at(trace, a)}’s kernel had **no free duplicate-filter entry** (alien) for ${frameName(trace, entity)}.`,
  // processor
  burstOpen: ({ trace, entity, a, b }) =>
    `${hostName(trace, entity)}’s processor starts “${stageName(trace.string(b))}” for ${a < 0 ? 'the kernel' : processName(trace, a)}.`,
  burstClose: (told) =>
    `${hostName(told.trace, told.entity)}’s processor ${['finishes', 'is preempted', 'is stopped'][told.a] ?? 'finishes'} after ${spanLength(told)}.`,
  // frames
  frameQueued: ({ trace, entity, a }) =>
    `${frameName(trace, entity)} is queued at its interface (${a} bytes).`,
  frameDone: ({ trace, entity, a }) =>
    `${frameName(trace, entity)} ${a === FrameOutcome.sent ? 'has left its interface' : a === FrameOutcome.abandoned ? 'is **abandoned** after 16 attempts' : 'is lost in the crash'}.`,
  deferOpen: ({ trace, entity }) => `${frameName(trace, entity)} **defers**: the cable is busy.`,
  deferClose: (told) =>
    `${frameName(told.trace, told.entity)} stops deferring after ${spanLength(told)}.`,
  transmitOpen: (told) => {
    const sender = senderOf(told)
    const frame = frameName(told.trace, told.entity)
    const own = frame.startsWith(`${sender}’s `) ? `its${frame.slice(sender.length + 2)}` : frame
    return `${sender} begins to **transmit** ${own}, ${count(told.a, 'bit')}${attemptOf(told) > 1 ? `, attempt ${attemptOf(told)}` : ''}.`
  },
  transmitClose: (told) =>
    `the last bit of ${frameName(told.trace, told.entity)} leaves ${senderOf(told)}${told.b === 1 ? ', jammed' : told.b === 2 ? ', **truncated** by the crash' : ''}.`,
  collision: ({ trace, entity, a }) =>
    `${frameName(trace, entity)} **collides** on attempt ${a}: another signal is on the cable.`,
  jamOpen: ({ trace, entity }) =>
    `the sender of ${frameName(trace, entity)} **jams**, so that every station detects the collision.`,
  jamClose: ({ trace, entity }) => `the jam of ${frameName(trace, entity)} ends.`,
  backoffOpen: ({ trace, index, entity, a, b }) =>
    `${frameName(trace, entity)} **backs off** ${count(a, 'slot')}, ${trace.because(index) === NONE ? (b > 1 ? `drawn from 0–${b - 1}` : 'a fixed delay') : 'set by an injected fault'}.`,
  backoffClose: ({ trace, entity }) => `${frameName(trace, entity)} ends its backoff.`,
  accepted: ({ trace, entity, a, b }) =>
    `${at(trace, a)}’s interface has received ${frameName(trace, entity)}; ${count(b, 'buffer')} in use.`,
  overrun: ({ trace, entity, a }) =>
    `${at(trace, a)}’s interface had **no free buffer** when ${frameName(trace, entity)} arrived.`,
  damaged: ({ trace, entity, a, b }) =>
    `${frameName(trace, entity)} is **damaged** at ${at(trace, a)}: ${DAMAGED[b] ?? 'it has a bad checksum'}.`,
  lost: ({ trace, entity, a, b }) =>
    `${frameName(trace, entity)} is **lost** ${a < 0 ? 'on the cable' : `at ${at(trace, a)}`}: ${LOST[b] ?? 'it never arrived'}.`,
  tally: ({ trace, entity, a }) =>
    `${frameName(trace, entity)} has passed ${count(a, 'other tap')}.`,
  queueFull: ({ trace, entity, a }) =>
    `${hostName(trace, entity)}’s interface **drops a frame**: its queue is full (${a}).`,
  handed: ({ trace, entity, a }) =>
    `${at(trace, a)}’s kernel is notified of ${frameName(trace, entity)}.`,
  // moving data
  ...MOVE_SENTENCES,
  // groups
  groupCreated: ({ trace, entity, a }) =>
    `${processName(trace, a)} **creates ${entityTitle(trace, entity)}**.`,
  joined: ({ trace, entity, a }) =>
    `${processName(trace, a)} **joins** ${entityTitle(trace, entity)}; only ${at(trace, a)}’s kernel knows.`,
  left: ({ trace, entity, a, b }) =>
    `${processName(trace, a)} **leaves** ${entityTitle(trace, entity)}${LEFT[b] ?? ''}.`,
  joinRefused: ({ trace, entity, a, b }) =>
    `${processName(trace, a)} **may not join** ${entityTitle(trace, entity)}: ${NOT_JOINED[b] ?? 'it was refused'}.`,
  replyQueued: ({ trace, entity, a, b }) =>
    `${a < 0 ? 'a member' : processName(trace, a)} is the **${ordinal(b)} to reply** to ${exchangeName(trace, entity)}.`,
  gotReply: ({ trace, entity, a, b }) =>
    a < 0
      ? `${processName(trace, entity)} **got no further reply** in time.`
      : `${processName(trace, entity)} **gets reply ${b}**, from ${processName(trace, a)}.`,
  repliesFlushed: ({ trace, entity, a }) =>
    `${processName(trace, entity)}’s next Send **discards ${count(a, 'reply', 'replies')}** left unread.`,
  duplicateReply: ({ trace, entity, a }) =>
    `${at(trace, a)}’s kernel **detects a duplicate reply** and drops ${frameName(trace, entity)}.`,
  logged: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **delivers ${trace.string(b)}** at position ${a} of its log.`,
  // systems
  ...DESCRIPTIONS,
  // disk
  ...DISK_SENTENCES,
  // orphans
  orphanEnded: ({ trace, entity, a }) =>
    `${a < 0 ? 'the kernel' : `${processName(trace, a)}’s kernel`} **drops ${exchangeName(trace, entity)}**: it is an orphan, whose client has failed.`,
}

/** What a program wrote may have a full stop of its own. */
function ended(line: string): string {
  return /[.!?…]$/.test(line) ? line : `${line}.`
}

function ordinal(n: number): string {
  return ['', 'first', 'second', 'third', 'fourth', 'fifth'][n] ?? `${n}th`
}
