/** An incremental index of memberships, the fate of each group message at each member, and the delivery logs. */

import { indexesOf } from '../../../analysis/lesson/records.ts'
import { isAnswer } from '../../../analysis/wording/names.ts'
import { cached } from '../../../base/cached.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { PACKET_NAMES } from '../../../simulation/trace/kinds.ts'
import type { RecordOf } from '../../../simulation/trace/named-record.ts'
import { recordName } from '../../../simulation/trace/named-record.ts'
import { type EntityId, NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'
import { Delivery, DeliveryHistory } from './delivery-history.ts'

/** One Send to a group, or one message that its members deliver. */
export interface GroupMessage {
  readonly exchange: EntityId
  readonly group: EntityId
  /** The process that sent it. */
  readonly sender: EntityId
  readonly open: RecordIndex
  /** By process: what became of it there. */
  readonly histories: Map<EntityId, DeliveryHistory>
  /** Members when it was sent. */
  readonly sentTo: ReadonlySet<EntityId>
  /** Whose reply was the first to come. */
  first: EntityId
}

export class GroupIndex {
  readonly messages: GroupMessage[] = []
  /** By group, every process that was ever a member, in order, with the record of its first join. */
  readonly members = new Map<EntityId, Map<EntityId, RecordIndex>>()
  /** Records looked at so far. */
  seen = 0
  private readonly trace: Trace
  private readonly byExchange = new Map<EntityId, GroupMessage>()
  /** The members of each group at the end of the indexed records. */
  private readonly now = new Map<EntityId, Set<EntityId>>()
  /** Machines that answers to a group's message were sent from. */
  private readonly answersFrom = new Map<EntityId, EntityId>()
  /** Logs identify messages by their text. */
  private readonly messagesByText = new Map<string, EntityId>()

  constructor(trace: Trace) {
    this.trace = trace
  }

  update(prefix: number): this {
    const stop = Math.min(prefix, this.trace.length)
    for (; this.seen < stop; this.seen++) this.take(this.seen)
    return this
  }

  messageOf(exchange: EntityId): GroupMessage | undefined {
    return this.byExchange.get(exchange)
  }

  private take(i: RecordIndex): void {
    const { trace } = this
    const type = recordName(trace.kind(i))
    if (type === 'change:memberOf') return this.takeMember(i)
    if (type === 'sendOpen') return this.takeSend(i)
    if (type === 'broadcast') return this.takeBroadcast(i)
    if (this.messages.length === 0) return
    if (type === 'queued' || type === 'received')
      this.advance(trace.entity(i), trace.field(i, type, 'receiver'), i, Delivery[type])
    else if (type === 'replied' || type === 'replyQueued' || type === 'gotReply')
      this.advance(trace.entity(i), trace.read(i, type).replier, i, REPLY_STATES[type])
    else if (type === 'packetIn') this.receiveOrdered(i)
    else if (type === 'held') this.recordOrdered(trace.read(i, type), Delivery.kept)
    else if (type === 'logged') this.recordOrdered(trace.read(i, type), Delivery.delivered)
    else if (type === 'sendClose') this.takeFirst(i)
    else if (type === 'repliesFlushed') this.takeFlush(i)
    else if (type === 'transmitOpen') this.takeAnswer(i)
    else if (FAILURES.some((each) => each === type)) this.takeFailure(trace.read(i, FAILURES))
  }

  private takeMember(i: RecordIndex): void {
    const { entity, before: left, after: joined } = this.trace.read(i, 'change:memberOf')
    const process = this.trace.parentOf(entity)
    if (left >= 0) this.now.get(left)?.delete(process)
    if (joined < 0) return
    const members = this.now.get(joined)
    if (members) members.add(process)
    else this.now.set(joined, new Set([process]))
    const ever = this.members.get(joined)
    if (!ever) this.members.set(joined, new Map([[process, i]]))
    else if (!ever.has(process)) ever.set(process, i)
  }

  private takeSend(i: RecordIndex): void {
    const group = groupSentTo(this.trace, i)
    if (group !== NONE) this.add(this.trace.entity(i), group, i)
  }

  /** A message is for the group that its sender is in. */
  private takeBroadcast(i: RecordIndex): void {
    const exchange = this.trace.entity(i)
    const sender = this.trace.within(exchange, EntityType.process)
    for (const [group, members] of this.now) {
      if (!members.has(sender) || this.byExchange.has(exchange)) continue
      this.add(exchange, group, i)
      this.messagesByText.set(this.trace.field(i, 'broadcast', 'message'), exchange)
    }
  }

  private add(exchange: EntityId, group: EntityId, open: RecordIndex): void {
    const message: GroupMessage = {
      exchange,
      group,
      sender: this.trace.within(exchange, EntityType.process),
      open,
      histories: new Map(),
      sentTo: new Set(this.now.get(group)),
      first: NONE,
    }
    this.messages.push(message)
    this.byExchange.set(exchange, message)
  }

  /** A member has a message before it knows its number, and before that it may neither hold nor deliver it. */
  private receiveOrdered(i: RecordIndex): void {
    const { trace } = this
    const frame = trace.entity(i)
    const message = this.byExchange.get(trace.parentOf(frame))
    if (!message || !this.isOrdered(message) || !UNNUMBERED.has(packetTypeAt(trace, frame))) return
    for (const member of this.now.get(message.group) ?? []) {
      const before = message.histories.get(member)?.last ?? Delivery.none
      const isThere =
        trace.within(member, EntityType.host) === trace.field(i, 'packetIn', 'receiver')
      if (isThere && member !== message.sender && before <= Delivery.missed)
        this.advance(message.exchange, member, i, Delivery.received)
    }
  }

  private recordOrdered(
    { index, entity, message }: RecordOf<'held' | 'logged'>,
    state: Delivery,
  ): void {
    const exchange = this.messagesByText.get(message)
    if (exchange !== undefined) this.advance(exchange, entity, index, state)
  }

  private advance(exchange: EntityId, process: EntityId, i: RecordIndex, state: Delivery): void {
    const message = this.byExchange.get(exchange)
    if (!message || process < 0) return
    const history = message.histories.get(process) ?? new DeliveryHistory()
    message.histories.set(process, history)
    if (state === Delivery.arrived && message.first === NONE) message.first = process
    history.add(i, state)
  }

  /** The first reply is handed over with the end of the Send; the others wait for GetReply. */
  private takeFirst(i: RecordIndex): void {
    const message = this.byExchange.get(this.trace.entity(i))
    if (!message || this.trace.field(i, 'sendClose', 'result') !== 'replied') return
    if (message.first !== NONE) message.histories.get(message.first)?.add(i, Delivery.taken)
  }

  private takeFlush(i: RecordIndex): void {
    const message = this.byExchange.get(this.trace.entity(i))
    for (const history of message?.histories.values() ?? [])
      if (history.last === Delivery.arrived) history.add(i, Delivery.thrown)
  }

  private takeAnswer(i: RecordIndex): void {
    const { trace } = this
    const frame = trace.parentOf(trace.entity(i))
    if (this.byExchange.has(trace.parentOf(frame)))
      this.answersFrom.set(frame, trace.field(i, 'transmitOpen', 'sender'))
  }

  /** A frame that was not delivered: the request at a member's machine, or a member's reply. */
  private takeFailure(failure: Failure): void {
    const { trace } = this
    const { entity: frame, receiver: host, index: i } = failure
    const message = this.byExchange.get(trace.parentOf(frame))
    if (!message) return
    const type = packetTypeAt(trace, frame)
    if (!type || (this.isOrdered(message) && !ORDERED_PACKETS.has(type))) return
    if (isAnswer(PACKET_NAMES.indexOf(type))) return this.answerFailed(message, failure)
    if (failure.type === 'ignored') return
    for (const member of this.now.get(message.group) ?? []) {
      if (host >= 0 && trace.within(member, EntityType.host) !== host) continue
      const before = message.histories.get(member)?.last ?? Delivery.none
      if (member !== message.sender && before <= Delivery.missed)
        this.advance(message.exchange, member, i, Delivery.missed)
    }
  }

  private isOrdered({ open }: GroupMessage): boolean {
    return this.trace.read(open).type === 'broadcast'
  }

  private answerFailed(message: GroupMessage, failure: Failure): void {
    const { trace } = this
    const { entity: frame, index: i } = failure
    const late = failure.type === 'ignored'
    if (late && failure.reason !== 'oldSequence') return
    const host = this.answersFrom.get(frame) ?? NONE
    for (const [process, history] of message.histories) {
      const waiting = history.last === Delivery.replied || history.last === Delivery.replyLost
      if (!waiting || trace.within(process, EntityType.host) !== host) continue
      return history.add(i, late ? Delivery.late : Delivery.replyLost)
    }
  }
}

const REPLY_STATES = {
  replied: Delivery.replied,
  replyQueued: Delivery.arrived,
  gotReply: Delivery.taken,
}

/** Packets with a message that has no number yet. */
const UNNUMBERED = new Set(['UNORDERED', 'BROADCAST'])
/** Packets with a message for all, or with its number. */
const ORDERED_PACKETS = new Set([...UNNUMBERED, 'ORDERED', 'TENTATIVE', 'TOKEN-ACK'])

const FAILURES = ['lost', 'overrun', 'damaged', 'aliensFull', 'ignored'] as const
type Failure = RecordOf<(typeof FAILURES)[number]>

function packetTypeAt(trace: Trace, frame: EntityId): string {
  for (const i of trace.recordsOf(frame)) {
    const record = trace.read(i)
    if (record.type === 'packetOut') return record.packetType
  }
  return ''
}

function groupSentTo(trace: Trace, open: RecordIndex): EntityId {
  const group = trace.field(open, 'sendOpen', 'destination')
  if (group < 0 || trace.typeOf(group) !== EntityType.group) return NONE
  // A kernel that asks whether a group exists sends nothing to its members.
  return trace.localName(trace.entity(open)).startsWith('send') ? group : NONE
}

/** The groups that have had a message. A Send names its group, so only a broadcast needs the index, which reads every record. */
export function addressedGroups(trace: Trace): Set<EntityId> {
  const groups =
    indexesOf(trace, 'broadcast').length > 0
      ? groupIndexOf(trace, trace.length).messages.map(({ group }) => group)
      : indexesOf(trace, 'sendOpen').map((open) => groupSentTo(trace, open))
  return new Set(groups.filter((group) => group !== NONE))
}

const known = cached((trace: Trace) => new GroupIndex(trace))

/** The index of a trace, good for its first `prefix` records. */
export function groupIndexOf(trace: Trace, prefix: number): GroupIndex {
  return known(trace).update(prefix)
}
