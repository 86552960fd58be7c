/**
 * Describes a record in one sentence. `recordSentence` marks the key words with **bold**, its only markup;
 * `recordText` returns plain text.
 */

import { DESCRIPTIONS } from '../../scenario/registry/generated/descriptions.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { CHANGE } from '../../simulation/trace/fields.ts'
import {
  type DestroyReason,
  type EndReason,
  fieldsOf,
  Kind,
  type KindName,
  type SendResult,
} from '../../simulation/trace/kinds.ts'
import { recordName } from '../../simulation/trace/named-record.ts'
import type { JoinRefusal, LeaveReason } from '../../simulation/trace/outcomes.ts'
import { partitionMetre } from '../../simulation/trace/partition-place.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { type Intervention, interventionName } from '../../simulation/trace/run-inputs.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { groupOf } from '../sent-to.ts'
import { changeWords } from './describe-change.ts'
import { DISK_SENTENCES } from './describe-disk.ts'
import { ACTS, describeAction, isolationWords, targetName } from './describe-intervention.ts'
import { MOVE_SENTENCES } from './describe-transfer.ts'
import type { Described, Wording } from './descriptions.ts'
import { DAMAGED, IGNORED, LOST } from './frame-fates.ts'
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
import { replaceTransactionIds } from './transaction-names.ts'

export interface DescribedRun {
  readonly trace: Trace
  readonly setup: RunSetup
  /** Every intervention of the run, the document's first. Without them, a sentence may not name the target. */
  readonly interventions?: readonly Intervention[]
  /** How many of the interventions come from the document. */
  readonly given?: number
  /** Those that a step or a question has added, and that are not the user's either. */
  readonly lessonFaults?: readonly Intervention[]
}

/** Some core sentences need the run's setup or interventions as well as the record. */
type InRun<K extends KindName = never> = Described<K> & DescribedRun

export const recordSentence = (run: DescribedRun, index: RecordIndex): string =>
  replaceTransactionIds(run.trace, sentenceWithIds(run, index))

function sentenceWithIds(run: DescribedRun, index: RecordIndex): string {
  const { trace } = run
  const kind = trace.kind(index)
  if (kind >= CHANGE) return changeWords(trace, index)
  const describe = SENTENCES[recordName(kind) as KindName] as
    | ((record: InRun) => string)
    | undefined
  const entity = trace.entity(index)
  const names = { who: processName(trace, entity), host: hostName(trace, entity) }
  const record = { ...run, ...names, ...trace.read(index) }
  // The sentences cover the declared words only.
  const isDeclared = fieldsOf(kind).every(
    ({ type, name, words }) =>
      type !== 'enum' || words.some((word) => word !== '' && word === Reflect.get(record, name)),
  )
  return describe && isDeclared
    ? capital(describe(record), trace)
    : `${capital(entityTitle(trace, record.entity), trace)}: something happened.`
}

export function recordText(run: DescribedRun, index: RecordIndex): string {
  return recordSentence(run, index).replaceAll('**', '')
}

const at = (trace: Trace, host: number): string =>
  host < 0 ? 'the cable' : hostName(trace, host) || 'a machine'
const spanLength = ({ trace, index }: InRun): string => {
  const open = trace.span(index)
  return open === NONE ? '' : length(trace.time(index) - trace.time(open))
}
const attemptOf = ({ trace, entity }: InRun): number =>
  Number(/(\d+)$/.exec(trace.localName(entity))?.[1] ?? 1)
const senderOf = ({ trace, index }: InRun): string => {
  const open = trace.kind(index) === Kind.transmitOpen ? index : trace.span(index)
  return open === NONE ? 'the sender' : at(trace, trace.field(open, 'transmitOpen', 'sender'))
}

function checkName({ trace, setup, entity }: InRun): string {
  const id = trace.localName(entity).replace(/@\d*$/, '')
  const label = setup.checks.find((check) => check.id === id)?.label
  return `the invariant “${label ?? entityTitle(trace, entity)}”`
}

const ENDED: Wording<typeof EndReason> = {
  quiescent: 'no events remain',
  time: 'it reached its end time',
  eventsAtOneInstant: 'too many events occurred at one instant',
  eventBudget: 'it reached the event limit',
  timeBudget: 'it reached the time limit',
  assertion: 'the simulator had an internal error',
}
const RESULTS: Wording<typeof SendResult> = {
  replied: 'receives the reply',
  noSuchProcess: 'gets the error **no such process**',
  noAnswer: '**times out** without a reply',
  // The client itself was destroyed. A server’s death is reported by a NACK or a timeout.
  destroyed: 'is **terminated** while it waits',
  crashed: 'is **lost in the crash** while it waits',
  illegal: 'gets the error **Send not allowed**',
  staleBinding: 'gets the error **stale binding**',
  serverLost: 'learns that the server **has failed** (outcome unknown)',
}
/** A group has no membership list, so the sender knows only that no member replied. */
function resultOf({ trace, entity, result }: Described<'sendClose'>): string {
  const group = groupOf(trace, entity)
  if (result === 'noAnswer' && group !== NONE)
    return `times out: **no member** of ${entityTitle(trace, group)} replied`
  return RESULTS[result] ?? 'continues'
}
/** Executions of a group request are counted per member; all others are counted per exchange. */
function timesDone({ trace, index, entity, server, executions }: Described<'executed'>): number {
  if (groupOf(trace, entity) === NONE) return executions
  const member = processName(trace, server)
  const isIts = (i: RecordIndex): boolean =>
    trace.kind(i) === Kind.executed &&
    processName(trace, trace.field(i, 'executed', 'server')) === member
  return trace.recordsOf(entity, 0, index + 1).filter(isIts).length
}
const GONE: Wording<typeof DestroyReason> = {
  exit: 'exits normally',
  destroyed: 'is **killed**',
  crash: 'is lost in the crash',
  failure: 'ends: its program failed',
}

function intervention({
  trace,
  entity,
  action,
  amount,
  interventions,
  given = 0,
  lessonFaults = [],
}: InRun<'intervention'>): string {
  const number = Number(/@(\d+)$/.exec(trace.localName(entity))?.[1] ?? 0)
  const what = interventions?.[number - 1]
  const isTarget = trace.typeOf(entity) !== EntityType.intervention
  const target = what ? targetName(trace, what) : isTarget ? entityTitle(trace, entity) : 'it'
  const act = ACTS[action]?.(target, what?.amount ?? amount)
  const isOfLesson = what && lessonFaults.map(interventionName).includes(interventionName(what))
  const who = isOfLesson || (number > 0 && number <= given) ? 'the scenario' : 'you'
  return act ? `${describeAction(who, act)}.` : 'you injected a fault.'
}

const LEFT: Wording<typeof LeaveReason> = {
  destroyed: ': it is destroyed',
  crash: ': its machine crashed',
}
const NOT_JOINED: Wording<typeof JoinRefusal> = {
  anotherUser: 'it belongs to another user',
  noSuchGroup: 'no member replied',
  alreadyMember: 'it is already a member',
}
const BURST_ENDS = { done: 'finishes', 'pre-empted': 'is preempted', lost: 'is stopped' }
const FRAME_ENDS = {
  sent: 'has left its interface',
  abandoned: 'is **abandoned** after 16 attempts',
  powerLost: 'is lost in the crash',
}
const TRANSMISSION_ENDS = {
  whole: '',
  jammed: ', jammed',
  'cut off': ', **truncated** by the crash',
}

/** Keyed by kind name, so that the compiler reports a kind without a sentence. */
const SENTENCES: { readonly [K in KindName]: (record: InRun<K>) => string } = {
  // run
  runStart: () => 'the run begins.',
  runEnd: ({ reason }) => `the run ends: ${ENDED[reason] ?? 'it was stopped'}.`,
  limit: (record) =>
    `**an assumption of ${checkName(record)} failed**: ${record.explanation.replace(/\.$/, '')}.`,
  violation: (record) =>
    `**${checkName(record)} is violated**: ${record.explanation.replace(/\.$/, '')}.`,
  intervention,
  exercised: (record) => `${checkName(record)} is exercised.`,
  // host
  crash: ({ host, failure }) =>
    `${host}${failure === 'processor' ? '’s **processor fails**' : ' **crashes**'}: its processes and volatile memory are lost.`,
  reboot: ({ host, incarnation }) => `${host} **restarts** (boot ${incarnation}).`,
  slow: ({ host, percent }) => `${host} now runs at **${percent} %** of its speed.`,
  cableCut: (partition) =>
    `${networkName(partition.trace, partition.entity)} is **cut** at ${partitionMetre(partition)} m.`,
  isolated: ({ machines }) => isolationWords(machines),
  isolationEnded: () => 'The partition **heals**.',
  cableHealed: (partition) =>
    `${networkName(partition.trace, partition.entity)} is **reconnected** at ${partitionMetre(partition)} m.`,
  onNetwork: ({ trace, entity, network }) =>
    `${trace.localName(entity)} goes out on ${trace.localName(network)}.`,
  frameAddressed: ({ trace, sender, receiver }) =>
    `${at(trace, sender)} sends a frame${receiver < 0 ? '' : ` to ${at(trace, receiver)}`}.`,
  tokenCaptured: ({ trace, host, ring }) =>
    `${host} **captures the token** of ${trace.localName(ring)}.`,
  frameDropped: ({ trace, entity, receiver, reason }) =>
    `frame ${trace.localName(entity)} is **dropped** at ${hostName(trace, receiver)}: ${reason}.`,
  // process
  blockedOn: ({ who, awaited }) => `${who} **waits** for ${awaited}.`,
  processCreated: ({ who, program }) => `${who} starts running the program ${program}.`,
  processDestroyed: ({ who, reason }) => `${who} ${GONE[reason] ?? 'ends'}.`,
  note: ({ who, line }) => `${who} logs: ${ended(line)}`,
  executed: (record) => {
    const times = timesDone(record)
    const often = times > 1 ? `**${ordinal(times)} time**` : 'first time'
    return `${processName(record.trace, record.server)} executes ${exchangeName(record.trace, record.entity)} for the ${often}.`
  },
  registered: ({ who, logicalId }) => `${who} registers as **service ${logicalId}**.`,
  // message transaction
  sendOpen: ({ trace, who, destination }) =>
    `${who} **sends**${destination < 0 ? '' : ` to ${entityTitle(trace, destination)}`}.`,
  sendClose: (record) =>
    `${processName(record.trace, record.entity)} ${resultOf(record)}${spanLength(record) === '' ? '' : `, ${spanLength(record)} after its Send`}.`,
  queued: ({ trace, entity, receiver }) =>
    `${exchangeName(trace, entity)} is queued until ${processName(trace, receiver)} calls **Receive**.`,
  received: ({ trace, entity, receiver }) =>
    `${processName(trace, receiver)} **receives** ${exchangeName(trace, entity)}.`,
  replied: ({ trace, entity, replier }) =>
    `${processName(trace, replier)} **replies** to ${exchangeName(trace, entity)}.`,
  // timers
  timerSet: ({ trace, entity, durationUs }) =>
    `${timerName(trace, entity)} is **set to ${length(durationUs * 1000)}**.`,
  timerEnd: ({ trace, entity, outcome }) =>
    outcome === 'fired'
      ? `${timerName(trace, entity)} **expires**.`
      : `${timerName(trace, entity)} is cancelled.`,
  // packets
  packetOut: ({ trace, entity }) => `${frameName(trace, entity)} goes to the interface.`,
  packetIn: ({ trace, entity, receiver }) =>
    `${at(trace, receiver)}’s kernel processes ${frameName(trace, entity)}.`,
  duplicate: ({ trace, entity, receiver }) =>
    `${at(trace, receiver)}’s kernel **detects ${frameName(trace, entity)} as a duplicate** and does not deliver it again.`,
  ignored: ({ trace, entity, receiver, reason }) =>
    `${at(trace, receiver)}’s kernel **ignores** ${frameName(trace, entity)}: ${IGNORED[reason] ?? 'it is not needed'}.`,
  aliensFull: ({ trace, entity, receiver }) =>
    `${at(trace, receiver)}’s kernel had **no free duplicate-filter entry** (alien) for ${frameName(trace, entity)}.`,
  // processor
  burstOpen: ({ trace, host, owner, stage }) =>
    `${host}’s processor starts “${stageName(stage)}” for ${owner < 0 ? 'the kernel' : processName(trace, owner)}.`,
  burstClose: (record) =>
    `${hostName(record.trace, record.entity)}’s processor ${BURST_ENDS[record.outcome]} after ${spanLength(record)}.`,
  // frames
  frameQueued: ({ trace, entity, bytes }) =>
    `${frameName(trace, entity)} is queued at its interface (${bytes} bytes).`,
  frameDone: ({ trace, entity, outcome }) => `${frameName(trace, entity)} ${FRAME_ENDS[outcome]}.`,
  deferOpen: ({ trace, entity }) => `${frameName(trace, entity)} **defers**: the cable is busy.`,
  deferClose: (record) =>
    `${frameName(record.trace, record.entity)} stops deferring after ${spanLength(record)}.`,
  transmitOpen: (record) => {
    const sender = senderOf(record)
    const frame = frameName(record.trace, record.entity)
    const own = frame.startsWith(`${sender}’s `) ? `its${frame.slice(sender.length + 2)}` : frame
    return `${sender} begins to **transmit** ${own}, ${count(record.bits, 'bit')}${attemptOf(record) > 1 ? `, attempt ${attemptOf(record)}` : ''}.`
  },
  transmitClose: (record) =>
    `the last bit of ${frameName(record.trace, record.entity)} leaves ${senderOf(record)}${TRANSMISSION_ENDS[record.outcome]}.`,
  collision: ({ trace, entity, attempt }) =>
    `${frameName(trace, entity)} **collides** on attempt ${attempt}: another signal is on the cable.`,
  jamOpen: ({ trace, entity }) =>
    `the sender of ${frameName(trace, entity)} **jams**, so that every station detects the collision.`,
  jamClose: ({ trace, entity }) => `the jam of ${frameName(trace, entity)} ends.`,
  backoffOpen: ({ trace, index, entity, slots, window }) =>
    `${frameName(trace, entity)} **backs off** ${count(slots, 'slot')}, ${trace.because(index) === NONE ? (window > 1 ? `drawn from 0–${window - 1}` : 'a fixed delay') : 'set by an injected fault'}.`,
  backoffClose: ({ trace, entity }) => `${frameName(trace, entity)} ends its backoff.`,
  accepted: ({ trace, entity, receiver, buffers }) =>
    `${at(trace, receiver)}’s interface has received ${frameName(trace, entity)}; ${count(buffers, 'buffer')} in use.`,
  overrun: ({ trace, entity, receiver }) =>
    `${at(trace, receiver)}’s interface had **no free buffer** when ${frameName(trace, entity)} arrived.`,
  damaged: ({ trace, entity, receiver, reason }) =>
    `${frameName(trace, entity)} is **damaged** at ${at(trace, receiver)}: ${DAMAGED[reason] ?? 'it has a bad checksum'}.`,
  lost: ({ trace, entity, receiver, reason }) =>
    `${frameName(trace, entity)} is **lost** ${receiver < 0 ? 'on the cable' : `at ${at(trace, receiver)}`}: ${LOST[reason] ?? 'it never arrived'}.`,
  frameHeld: ({ trace, entity, receiver }) =>
    `${frameName(trace, entity)} is **held back** on its way to ${at(trace, receiver)}.`,
  tally: ({ trace, entity, taps }) =>
    `${frameName(trace, entity)} has passed ${count(taps, 'other tap')}.`,
  queueFull: ({ host, queueLength }) =>
    `${host}’s interface **drops a frame**: its queue is full (${queueLength}).`,
  handed: ({ trace, entity, receiver }) =>
    `${at(trace, receiver)}’s kernel is notified of ${frameName(trace, entity)}.`,
  // moving data
  ...MOVE_SENTENCES,
  // groups
  groupCreated: ({ trace, entity, creator }) =>
    `${processName(trace, creator)} **creates ${entityTitle(trace, entity)}**.`,
  joined: ({ trace, entity, member }) =>
    `${processName(trace, member)} **joins** ${entityTitle(trace, entity)}; only ${at(trace, member)}’s kernel knows.`,
  left: ({ trace, entity, member, reason }) =>
    `${processName(trace, member)} **leaves** ${entityTitle(trace, entity)}${LEFT[reason] ?? ''}.`,
  joinRefused: ({ trace, entity, member, reason }) =>
    `${processName(trace, member)} **may not join** ${entityTitle(trace, entity)}: ${NOT_JOINED[reason] ?? 'it was refused'}.`,
  replyQueued: ({ trace, entity, replier, rank }) =>
    `${replier < 0 ? 'a member' : processName(trace, replier)} is the **${ordinal(rank)} to reply** to ${exchangeName(trace, entity)}.`,
  gotReply: ({ trace, who, replier, rank }) =>
    replier < 0
      ? `${who} **got no further reply** in time.`
      : `${who} **gets reply ${rank}**, from ${processName(trace, replier)}.`,
  repliesFlushed: ({ who, replies }) =>
    `${who}’s next Send **discards ${count(replies, 'reply', 'replies')}** left unread.`,
  duplicateReply: ({ trace, entity, receiver }) =>
    `${at(trace, receiver)}’s kernel **detects a duplicate reply** and drops ${frameName(trace, entity)}.`,
  logged: ({ who, position, message }) =>
    `${who} **delivers ${message}** at position ${position} of its log.`,
  // systems
  ...DESCRIPTIONS,
  // disk
  ...DISK_SENTENCES,
  // orphans
  orphanEnded: ({ trace, entity, server }) =>
    `${server < 0 ? 'the kernel' : `${processName(trace, server)}’s kernel`} **drops ${exchangeName(trace, entity)}**: it is an orphan, whose client has failed.`,
}

/** A program's output may already end with punctuation. */
function ended(line: string): string {
  return /[.!?…]$/.test(line) ? line : `${line}.`
}

function ordinal(n: number): string {
  return ['', 'first', 'second', 'third', 'fourth', 'fifth'][n] ?? `${n}th`
}
