/** Divides an exchange into its one-way messages, and gives each its frames and deliveries. */
import { EntityType } from '../../simulation/trace/entities.ts'
import { Field } from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { LessonRun } from '../lesson/description.ts'
import { PacketFields } from '../lesson/packet-fields.ts'
import { causeAmong, firstOf, hostOf, ofKind } from '../lesson/packets.ts'
import { groupOf } from '../sent-to.ts'
import type { Span } from '../timeline/track.ts'

/** The packets that carry a message, under every transport. */
const REQUESTS = ['SEND', 'CALL', 'REQUEST', 'SUSPEND', 'RESUME', 'DESTROY', 'QUERY']
const REPLIES = ['REPLY', 'RESULT']
const MOVING = ['MOVE-FROM', 'DATA', 'MOVE-ACK', 'MOVE-PENDING']

export interface Delivery {
  readonly process: EntityId
  /** When the receiver's kernel has the whole message. */
  readonly arrived: RecordIndex
  /** When the process has it, or NONE. */
  readonly taken: RecordIndex
}

/** A server's copying of a segment. The data of a MoveFrom belongs to the request, and that of a MoveTo to the reply. */
export interface Move extends Span {
  readonly entity: EntityId
  readonly call: 'MoveFrom' | 'MoveTo'
  readonly server: EntityId
  readonly frames: EntityId[]
}

export interface Message {
  /** It begins with the name of an entity, which ends at the first colon. */
  readonly name: string
  readonly exchange: EntityId
  readonly call: 'Send' | 'Reply' | 'Forward'
  /** Its `sendOpen`, `replied` or `forwarded`, the `packetOut` of a late copy, or the `moveOpen` of a reply that never follows. */
  readonly at: RecordIndex
  /** A process, or a part of a machine if its kernel sends the message. */
  readonly sender: EntityId
  /** A process or a group, or NONE if it is unknown. */
  readonly addressee: EntityId
  /** Present for a late copy: one that is sent after the original has been delivered. */
  readonly original?: Message
  readonly frames: EntityId[]
  readonly deliveries: Delivery[]
  readonly moves: Move[]
}

/** Whether a frame or a move is part of a message. */
export const carries = ({ frames, moves }: Message, part: EntityId): boolean =>
  frames.includes(part) || moves.some((move) => move.entity === part || move.frames.includes(part))

export const frameType = (trace: Trace, frame: EntityId): string =>
  trace.localName(frame).replace(/(-via-.*)?\.\d+$/, '')

export const isRelayed = (trace: Trace, frame: EntityId): boolean =>
  trace.localName(frame).includes('-via-')

/** The records at which the client of an exchange is blocked and then unblocked, as far as they exist. */
export function blockingOf(trace: Trace, exchange: EntityId): RecordIndex[] {
  const [client, open] = [trace.parentOf(exchange), firstOf(trace, exchange, Kind.sendOpen)]
  const last = trace.lastChange(client, Field.awaits, trace.closeOf(open))
  return [trace.lastChange(client, Field.awaits, last), last].filter(
    (at) => at > open && at !== NONE,
  )
}

const ORIGINS = [Kind.packetIn, Kind.sendOpen, Kind.replied, Kind.forwarded]

class Division {
  readonly messages: Message[] = []
  private readonly run: LessonRun
  private readonly trace: Trace
  private readonly exchange: EntityId
  private readonly client: EntityId
  /** The requests that the client's kernel transmits, by the forwarding count in their packets. */
  private readonly hops: Message[] = []
  private readonly byFrame = new Map<EntityId, Message>()
  /** A relayed frame has the contents of its original. */
  private readonly byContents = new Map<number, Message>()
  private readonly byReplier = new Map<number, Message>()
  private move: Move | undefined
  /** The MoveTo calls whose Reply is still to come. */
  private readonly unreplied: Move[] = []

  constructor(run: LessonRun, exchange: EntityId) {
    this.run = run
    this.trace = run.trace
    this.exchange = exchange
    this.client = run.trace.within(exchange, EntityType.process)
  }

  read(at: RecordIndex): void {
    const { trace, client, exchange } = this
    const record = trace.read(at)
    if (record.type === 'sendOpen') this.hops.push(this.add('Send', at, client, record.destination))
    else if (record.type === 'replied') this.add('Reply', at, record.replier, client)
    else if (record.type === 'moveOpen') this.addMove(at, record.entity)
    else if (record.type === 'forwarded') {
      const message = this.add('Forward', at, record.forwarder, record.receiver)
      const host = hostOf(trace, record.forwarder)
      if (host === hostOf(trace, client) || host !== hostOf(trace, record.receiver))
        this.hops.push(message)
    } else if (record.type === 'packetOut') this.addFrame(at, record.contents)
    else if (record.type === 'controlled') this.deliver(record.target, at, at)
    else if (record.type === 'queued') {
      this.endMoves()
      const taken = ofKind(trace, exchange, Kind.received).find((i) => trace.because(i) === at)
      this.deliver(taken ? trace.field(taken, 'received', 'receiver') : record.receiver, at, taken)
    } else if (record.type === 'replyQueued') {
      const taken = record.rank === 1 ? this.returnAfter(at) : this.returnOfGetReply(record.rank)
      if (this.originOf(at)?.call === 'Reply') this.deliver(client, at, taken)
    } else if (record.type === 'sendClose') this.returnReply(at)
  }

  private add(call: Message['call'], at: RecordIndex, sender: EntityId, to: EntityId): Message {
    const { trace, exchange, messages } = this
    const earlier = messages.filter((each) => each.call === call && each.sender === sender).length
    const name = [
      trace.nameOf(exchange),
      ...(call === 'Send' ? [] : [call.toLowerCase(), trace.nameOf(sender)]),
      ...(earlier > 0 ? [earlier + 1] : []),
    ].join(':')
    const addressee = to < 0 ? NONE : to
    const parts = {
      frames: [],
      deliveries: [],
      moves: call === 'Reply' ? this.unreplied.splice(0) : [],
    }
    const message = { name, exchange, call, at, sender, addressee, ...parts }
    messages.push(message)
    return message
  }

  /** The moves of a group's members cannot be told apart, and are left out. */
  private addMove(at: RecordIndex, entity: EntityId): void {
    const { trace, exchange } = this
    const request = this.messages.findLast(
      (each) => each.call !== 'Reply' && each.deliveries.length > 0,
    )
    const server = request?.deliveries.at(-1)?.process
    if (!request || server === undefined || groupOf(trace, exchange) !== NONE) return
    const isWrite = trace.field(firstOf(trace, entity, Kind.moveRange), 'moveRange', 'isWrite')
    const call = isWrite ? 'MoveTo' : 'MoveFrom'
    this.move = { at, end: trace.closeOf(at), entity, call, server, frames: [] }
    const moves = isWrite ? this.unreplied : request.moves
    moves.push(this.move)
  }

  /** Data that a server has copied to its client is a message too, even if the Reply never follows. */
  endMoves(): void {
    const [first] = this.unreplied
    if (first) this.add('Reply', first.at, first.server, this.client)
  }

  private latest(call: Message['call']): Message | undefined {
    return this.messages.findLast((each) => each.call === call && !each.original)
  }

  /** The message whose call or packet has led to a record. */
  private originOf(record: RecordIndex): Message | undefined {
    const origin = causeAmong(this.trace, record, ORIGINS)
    return (
      this.byFrame.get(this.trace.entity(origin)) ?? this.messages.find(({ at }) => at === origin)
    )
  }

  private deliver(process: EntityId, arrived: RecordIndex, taken = NONE): void {
    const message = this.originOf(arrived) ?? this.hops.at(-1)
    message?.deliveries.push({ process, arrived, taken })
  }

  private returnAfter(record: RecordIndex): RecordIndex | undefined {
    return ofKind(this.trace, this.exchange, Kind.sendClose).find(
      (i) => i > record && this.trace.field(i, 'sendClose', 'result') === 'replied',
    )
  }

  /** The reply to a single server's request leaves no record of its arrival, but it unblocks the client. */
  private returnReply(close: RecordIndex): void {
    const { trace, exchange, client } = this
    if (firstOf(trace, exchange, Kind.replyQueued) !== NONE) return
    const [, unblocked = close] = blockingOf(trace, exchange)
    const [origin, taken = NONE] = [this.originOf(unblocked), this.returnAfter(0)]
    if (origin?.call === 'Reply') return this.deliver(client, unblocked, taken)
    // A frozen or migrating client is unblocked by something else.
    const reply = taken === NONE ? undefined : this.latest('Reply')
    const arrived = reply?.frames
      .flatMap((frame) => ofKind(trace, frame, Kind.packetIn))
      .findLast((i) => i < taken)
    reply?.deliveries.push({ process: client, arrived: arrived ?? reply.at, taken })
  }

  /** GetReply returns after a context switch, which leaves no record in the exchange. */
  private returnOfGetReply(rank: number): RecordIndex | undefined {
    const { trace, exchange, client } = this
    const got = ofKind(trace, exchange, Kind.gotReply).find(
      (i) => trace.field(i, 'gotReply', 'rank') === rank,
    )
    for (let at = got ?? NONE; at < trace.length; at++) {
      const record = trace.entity(at) === client ? trace.read(at) : undefined
      if (record?.type === 'change:state' && record.after !== 'ready')
        return record.after === 'running' ? at : got
    }
    return got
  }

  private carriedBy(out: RecordIndex, fields: PacketFields): Message | undefined {
    const type = frameType(this.trace, this.trace.entity(out))
    if (type === 'FORWARD') return this.latest('Forward')
    if (REQUESTS.includes(type)) return this.hops[fields.forwards] ?? this.hops.at(-1)
    if (!REPLIES.includes(type)) return undefined
    const [origin, replier] = [this.originOf(out), fields.number('from process')]
    if (origin?.call === 'Reply') this.byReplier.set(replier, origin.original ?? origin)
    return this.byReplier.get(replier) ?? this.latest('Reply')
  }

  private addFrame(at: RecordIndex, contents: number): void {
    const { trace } = this
    const frame = trace.entity(at)
    const type = frameType(trace, frame)
    if (this.move && (MOVING.includes(type) || (type === 'NACK' && at < this.move.end)))
      return void this.move.frames.push(frame)
    const relayed = isRelayed(trace, frame)
    let message = relayed
      ? this.byContents.get(contents)
      : this.carriedBy(at, new PacketFields(this.run, contents))
    if (!message) return
    // A request that waits in its only receiver's queue needs no further copy, unless it is lost there.
    const [isReply, isToGroup] = [message.call === 'Reply', groupOf(trace, this.exchange) !== NONE]
    const isDelivered = message.deliveries.some(
      ({ arrived, taken }) => (isReply || (!isToGroup && taken !== NONE) ? arrived : taken) < at,
    )
    if (!relayed && message.frames.length > 0 && isDelivered) {
      const [name, sender] = [trace.nameOf(frame), senderOf(trace, frame)]
      const parts = { frames: [], deliveries: [], moves: [] }
      message = { ...message, name, at, sender, original: message, ...parts }
      this.messages.push(message)
    }
    message.frames.push(frame)
    this.byFrame.set(frame, message)
    this.byContents.set(contents, message)
  }
}

/** The machine whose processor has copied a frame to its interface. */
export function senderOf(trace: Trace, frame: EntityId): EntityId {
  const copied = causeAmong(trace, firstOf(trace, frame, Kind.packetOut), [Kind.burstClose])
  return hostOf(trace, trace.entity(copied))
}

/** In the order of sending. Process control is a Send to a kernel; other exchanges, such as GetPid, have no messages. */
export function messagesIn(run: LessonRun, exchange: EntityId): readonly Message[] {
  const { trace } = run
  if (firstOf(trace, exchange, Kind.sendOpen) === NONE) return []
  const isControl = firstOf(trace, exchange, Kind.controlAsked) !== NONE
  if (!isControl && !trace.localName(exchange).startsWith('send')) return []
  const ofParts = trace
    .childrenOf(exchange)
    .flatMap((each) => [Kind.packetOut, Kind.moveOpen].flatMap((kind) => ofKind(trace, each, kind)))
  const division = new Division(run, exchange)
  for (const at of [...trace.recordsOf(exchange), ...ofParts].sort((a, b) => a - b))
    division.read(at)
  division.endMoves()
  return division.messages
}
