/** Entity names for use in sentences: `A’s client`, `Send 3 of A’s client`, `REPLY 3 to A’s client`. */

import { cached } from '../../base/cached.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { DATAGRAM_TYPES, Kind, PACKET_NAMES, PacketType } from '../../simulation/trace/kinds.ts'
import { MAIN_NETWORK, networkOf } from '../../simulation/trace/networks.ts'
import { type EntityId, NONE } from '../../simulation/trace/record.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { groupOf } from '../sent-to.ts'
import { messageLabel } from './message-labels.ts'

export function hostName(trace: Trace, entity: EntityId): string {
  const host = entity < 0 ? NONE : trace.within(entity, EntityType.host)
  return host === NONE ? '' : trace.localName(host)
}

/** Names that read as a noun by themselves. Others, such as "far" or "files", need the word "process". */
const AGENT_NOUN = /((?<!oth)er|or|ent|ant|replica|shell|guest|process|thread)\d*$/

/** `A’s client`, `B’s far process`; the same after a restart. An entity outside any process belongs to the kernel. */
export function processName(trace: Trace, entity: EntityId): string {
  const process = entity < 0 ? NONE : trace.within(entity, EntityType.process)
  const machine = entity < 0 ? NONE : trace.within(entity, EntityType.host)
  if (process === NONE && machine !== NONE) return `${trace.localName(machine)}’s kernel`
  if (process === NONE) return 'an unknown process'
  const host = hostName(trace, process)
  const name = trace.localName(process).replace(/#\d+$/, '')
  return host === '' ? name : `${host}’s ${name}${AGENT_NOUN.test(name) ? '' : ' process'}`
}

/** A group created by a program is named by its number, which avoids “the group group10202”. */
export function groupName(trace: Trace, group: EntityId): string {
  return trace.localName(group).replace(/^group(-|(?=\d))/, '')
}

/** The 3 of `Send 3`. The exchange's packets have the same number. */
function exchangeNumber(trace: Trace, entity: EntityId): string {
  const exchange = trace.within(entity, EntityType.exchange)
  return exchange === NONE ? '' : (/(\d+)$/.exec(trace.localName(exchange))?.[1] ?? '')
}

const WORDS: Readonly<Record<string, string>> = {
  letter: 'Multicast',
  send: 'Send',
  getpid: 'GetPid',
  end: 'Destroy',
  'query-process': 'QueryProcess',
}

export function exchangeName(trace: Trace, entity: EntityId): string {
  const exchange = trace.within(entity, EntityType.exchange)
  if (exchange === NONE) return 'a transaction'
  const local = trace.localName(exchange)
  const number = exchangeNumber(trace, exchange)
  const word = local.replace(/\d+$/, '')
  const what = messageLabel(trace, exchange) ?? `${WORDS[word] ?? capital(word)} ${number}`.trim()
  return `${what} of ${processName(trace, exchange)}`
}

export function packetType(trace: Trace, frame: EntityId): number {
  for (const record of trace.recordsOf(frame))
    if (trace.kind(record) === Kind.packetOut)
      return PACKET_NAMES.indexOf(trace.field(record, 'packetOut', 'packetType'))
  return PACKET_NAMES.indexOf(trace.localName(frame).replace(/\.\d+$/, ''))
}

/** Packet types that travel back to the sending process. */
const ANSWERS: readonly number[] = [
  PacketType.REPLY,
  PacketType.REPLY_PENDING,
  PacketType.NACK,
  PacketType.GETPID_REPLY,
  PacketType.ALIVE,
  PacketType.DESTROYED,
  PacketType.MOVE_FROM,
  PacketType.FORWARD,
  PacketType.GROUP_HERE,
]
export function isAnswer(type: number): boolean {
  return ANSWERS.includes(type)
}

const DATAGRAMS: ReadonlySet<number> = new Set(DATAGRAM_TYPES.map((type) => PacketType[type]))

export interface Copy {
  /** The sending machine if several machines may send such a frame, otherwise NONE. */
  readonly sender: EntityId
  /** The copy's number at that sender, from 1. */
  readonly copy: number
}

const copies = cached((_: Trace) => new Map<EntityId, Copy>())

/** Many machines may answer a GetPid or a group Send, so copies are numbered per machine. */
export function copyOf(trace: Trace, frame: EntityId): Copy {
  const known = copies(trace).get(frame)
  if (known) return known
  const [, kind = '', number = '1'] = /^(.*)\.(\d+)$/.exec(trace.localName(frame)) ?? []
  const exchange = trace.parentOf(frame)
  const type = packetType(trace, frame)
  const ofMany =
    type === PacketType.GETPID_REPLY || (isAnswer(type) && groupOf(trace, exchange) !== NONE)
  const sender = ofMany ? senderOf(trace, frame) : NONE
  if (sender === NONE) return { sender, copy: Number(number) }
  const before = trace
    .childrenOf(exchange)
    .filter((other) => other < frame && trace.localName(other).startsWith(`${kind}.`))
  const own = before.filter((other) => senderOf(trace, other) === sender)
  const copy = { sender, copy: own.length + 1 }
  copies(trace).set(frame, copy)
  return copy
}

/** The machine whose kernel passed the frame to its interface. */
function senderOf(trace: Trace, frame: EntityId): EntityId {
  const out = trace.recordsOf(frame).find((record) => trace.kind(record) === Kind.packetOut)
  let cause = out === undefined ? NONE : trace.cause(out)
  // The exchange's own records all lie under its client, wherever they happen.
  while (cause !== NONE && trace.within(trace.entity(cause), EntityType.exchange) !== NONE)
    cause = trace.cause(cause)
  return cause === NONE ? NONE : trace.within(trace.entity(cause), EntityType.host)
}

/** Whether a frame travels to the process that began its exchange, as replies and MoveTo data do. */
function goesBack(trace: Trace, frame: EntityId): boolean {
  const type = packetType(trace, frame)
  if (type !== PacketType.DATA) return isAnswer(type)
  const sender = senderOf(trace, frame)
  return sender !== NONE && sender !== trace.within(trace.parentOf(frame), EntityType.host)
}

/** `S1’s frame` if the station has only one before the record `prefix`, otherwise `S1’s frame 3`. */
function loadName(trace: Trace, frame: EntityId, number: string, prefix: number): string {
  const siblings = trace.childrenOf(trace.parentOf(frame))
  const isSecond = (other: EntityId): boolean =>
    trace.localName(other) === 'frame2' && (trace.recordsOf(other)[0] ?? 0) < prefix
  const alone = number === '1' && !siblings.some(isSecond)
  return `${hostName(trace, frame)}’s frame${alone ? '' : ` ${number}`}`
}

function frameParts(trace: Trace, frame: EntityId, prefix = NONE): [name: string, copy?: string] {
  const local = trace.localName(frame)
  const load = /^frame(\d+)$/.exec(local)
  if (load) return [loadName(trace, frame, load[1] as string, prefix)]
  const kind = local.replace(/\.\d+$/, '')
  const [first = NONE] = trace.recordsOf(frame)
  if (first !== NONE && trace.kind(first) === Kind.messageSent)
    return [`${hostName(trace, frame)}’s ${messageLabel(trace, frame) ?? kind.toUpperCase()}`]
  const { sender, copy } = copyOf(trace, frame)
  const whose = sender === NONE ? '' : `${hostName(trace, sender)}’s `
  const number = exchangeNumber(trace, frame)
  // A move has many packets, so a later one is not a copy of the first.
  const word = kind === 'DATA' ? 'packet' : 'copy'
  const name = `${whose}${messageLabel(trace, frame) ?? `${kind} ${number}`.trim()}`
  return copy > 1 ? [name, `${word} ${copy}`] : [name]
}

/** `SEND 3`, `SEND 3, copy 2`, `M7’s REPLY 3`. */
export function frameShort(trace: Trace, entity: EntityId, prefix = NONE): string {
  const frame = trace.within(entity, EntityType.frame)
  return frame === NONE ? 'a frame' : frameParts(trace, frame, prefix).join(', ')
}

/** `SEND 3 from A’s client`, `REPLY 3 to A’s client, copy 2`. */
export function frameName(trace: Trace, entity: EntityId): string {
  const frame = trace.within(entity, EntityType.frame)
  if (frame === NONE) return 'a frame'
  if (trace.typeOf(trace.parentOf(frame)) === EntityType.host) return frameShort(trace, frame)
  const [kind, copy] = frameParts(trace, frame)
  const process = trace.within(frame, EntityType.process)
  const type = packetType(trace, frame)
  // Other machines also send frames in a process's exchange, as a server does with its result.
  const sender = goesBack(trace, frame) ? NONE : senderOf(trace, frame)
  if (sender !== NONE && sender !== trace.within(frame, EntityType.host))
    return `${kind} from ${hostName(trace, sender)}${copy ? `, ${copy}` : ''}`
  const way = DATAGRAMS.has(type) ? 'of' : goesBack(trace, frame) ? 'to' : 'from'
  const whose = process === NONE ? '' : ` ${way} ${processName(trace, process)}`
  return `${kind}${whose}${copy ? `, ${copy}` : ''}`
}

/** The display name of any entity. */
export function entityTitle(trace: Trace, entity: EntityId): string {
  if (entity < 0 || entity >= trace.entityCount) return 'nothing'
  switch (trace.typeOf(entity)) {
    case EntityType.run:
      return 'the run'
    case EntityType.host:
      return trace.localName(entity)
    case EntityType.processor:
      return `${hostName(trace, entity)}’s processor`
    case EntityType.interface:
      return `${hostName(trace, entity)}’s interface`
    case EntityType.disk:
      return `${hostName(trace, entity)}’s ${trace.localName(entity).replace(/(\d+)$/, ' $1')}`
    case EntityType.block:
      return `${trace.localName(entity).replace(/(\d+)$/, ' $1')} of ${entityTitle(trace, trace.parentOf(entity))}`
    case EntityType.log:
      return `${hostName(trace, entity)}’s log`
    case EntityType.branch:
      return `${trace.localName(entity)} on ${hostName(trace, entity)}`
    case EntityType.lock:
      return `the lock on ${trace.localName(entity)} of ${hostName(trace, entity)}`
    case EntityType.copy:
      return `${hostName(trace, entity)}’s ${trace.localName(entity)}${trace.localName(entity) === 'copy' ? ' of the file' : ''}`
    case EntityType.kernel:
      return `${hostName(trace, entity)}’s kernel`
    case EntityType.process:
      return processName(trace, entity)
    case EntityType.group:
      return `the group ${groupName(trace, entity)}`
    case EntityType.membership:
      return `${processName(trace, entity)}’s membership of the group ${groupName(trace, entity)}`
    case EntityType.exchange:
      return exchangeName(trace, entity)
    case EntityType.frame:
    case EntityType.attempt:
      return frameName(trace, entity)
    case EntityType.cable:
      return networkName(trace, entity)
    case EntityType.timer:
      return timerName(trace, entity)
    case EntityType.alien:
      return `${trace.localName(entity)} in ${hostName(trace, entity)}’s kernel`
    case EntityType.variable:
      return `the variable “${trace.localName(entity)}” of ${trace.within(entity, EntityType.process) === NONE ? hostName(trace, entity) : processName(trace, entity)}`
    case EntityType.transaction:
      return `transaction ${trace.localName(entity)} of ${processName(trace, trace.parentOf(entity))}`
    case EntityType.operation:
      return operationName(trace, entity)
    default:
      return trace.localName(entity).replace(/@\d*$/, '').replaceAll('-', ' ')
  }
}

const OPERATIONS: Readonly<Record<string, string>> = {
  put: 'StablePut',
  get: 'StableGet',
  cleanup: 'Cleanup',
}

/** `StablePut 2 of S’s store`. */
function operationName(trace: Trace, entity: EntityId): string {
  return `${operationShort(trace, entity)} of ${processName(trace, trace.parentOf(entity))}`
}

/** `StablePut 2`. */
function operationShort(trace: Trace, entity: EntityId): string {
  const first = trace.recordsOf(entity)[0] ?? NONE
  if (trace.kind(first) === Kind.jobOpen) return trace.field(first, 'jobOpen', 'label')
  const [, word = '', number = ''] = /^(.*?)(\d*)$/.exec(trace.localName(entity)) ?? []
  return `${OPERATIONS[word] ?? capital(word)} ${number}`.trim()
}

export function timerName(trace: Trace, entity: EntityId): string {
  const word = trace.localName(entity).replace(/\d+$/, '').replace(/-/g, ' ').trim()
  const exchange = trace.within(entity, EntityType.exchange)
  const kind =
    word === 'timer' || word === '' ? (exchange === NONE ? '' : 'retransmission ') : `${word} `
  if (exchange !== NONE) return `the ${kind}timer of ${exchangeName(trace, exchange)}`
  const process = trace.within(entity, EntityType.process)
  const whose = process === NONE ? hostName(trace, entity) : processName(trace, process)
  return `the ${kind}timer of ${whose}`
}

/** Capitalizes the first letter, skipping a leading bold marker. A machine of `trace`, such as `alice`, keeps its spelling. */
export function capital(text: string, trace?: Trace): string {
  const at = text.startsWith('**') ? 2 : 0
  const first = trace?.find(/^[a-z]\w*/.exec(text.slice(at))?.[0] ?? '') ?? NONE
  if (first !== NONE && trace?.typeOf(first) === EntityType.host) return text
  return text.slice(0, at) + text.charAt(at).toUpperCase() + text.slice(at + 1)
}

export function networkName(trace: Trace, network: EntityId): string {
  const name = trace.localName(network)
  if (name === MAIN_NETWORK) return 'the cable'
  const [, site] = /^site(\d+)$/.exec(name) ?? []
  return site ? `the network of site ${site}` : `network ${name}`
}

/** A line's own name is in no picture, so it is called by its ends. */
export function drawnNetworkName(trace: Trace, setup: RunSetup, network: EntityId): string {
  const { kind, attachments } = networkOf(setup, network)
  const ends = attachments.map(({ host }) => trace.localName(host))
  return kind === 'line' ? `the line between ${ends.join(' and ')}` : networkName(trace, network)
}

/** A stage of the cost model. The stored names are hashed, so they cannot change. */
export function stageName(stored: string): string {
  return stored === 'switch' ? 'context switch' : stored
}
