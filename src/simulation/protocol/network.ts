/** The network of a protocol: reliable and FIFO between any two nodes, until a fault says otherwise. */

import { NS_PER_MS, NS_PER_US } from '../../base/time-units.ts'
import { hashText } from '../engine/random.ts'
import { type EventHandle, NO_EVENT, type Simulation } from '../engine/simulation.ts'
import type { Keywords } from '../python/values.ts'
import { type ActionName, LossReason } from '../trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../trace/record.ts'
import type { Cluster } from './cluster.ts'
import type { Latency, NodeId, Protocol } from './model.ts'

/** One call of `send`. */
export interface Message {
  readonly sender: NodeId
  readonly name: string
  /** Counts the sender's messages of this name, so that a fault renames no other kind. */
  readonly ordinal: number
  readonly fields: Keywords | null
  readonly sentNs: number
  readonly deliveries: Delivery[]
  /** Deliveries that have neither arrived nor been lost. */
  pending: number
  entity: EntityId
}

/** A message on its way to one receiver. Each fault holds the record of its injection. */
export interface Delivery {
  readonly message: Message
  readonly receiver: NodeId
  readonly link: Link
  /** When it would arrive without faults. */
  readonly plannedNs: number
  dueNs: number
  /** A partition or a failed link loses it, if that lasts beyond this time. */
  exposedNs: number
  /** The event of its arrival, once that has been postponed. */
  postponed: EventHandle
  copies: number
  lostBy: RecordIndex | null
  lastFault: RecordIndex
  isOver: boolean
  state: 'in transit' | 'delivered' | 'lost'
  /** When it was last delivered or lost. */
  endedNs: number | null
}

interface Link {
  leastNs: number
  spreadUs: number
  lastDueNs: number
  /** A delayed message that the later ones wait behind. */
  blocker: Delivery | null
  readonly waiting: Delivery[]
}

export interface Isolation {
  readonly side: ReadonlySet<NodeId>
  readonly record: RecordIndex
  untilNs: number
}

/** Of one direction of a link. */
export interface LinkFailure extends Omit<Isolation, 'side'> {
  readonly from: NodeId
  readonly to: NodeId
}

type Endpoints = Pick<Cluster, 'deliver' | 'lose' | 'listener'>

/** Between two messages on one link, and between a message and its duplicate. */
export const GAP_NS = 10 * NS_PER_US

export function newMessage(
  sender: NodeId,
  name: string,
  ordinal: number,
  fields: Keywords | null,
  sentNs: number,
): Message {
  return { sender, name, ordinal, fields, sentNs, deliveries: [], pending: 0, entity: NONE }
}

export const messageId = ({ sender, name, ordinal }: Message): string =>
  `${sender.name}/${name}.${ordinal}`

/** The target of a fault on one receiver's copy. */
export const deliveryId = ({ message, receiver }: Delivery): string =>
  `${messageId(message)}@${receiver.name}`

export class Network {
  readonly isolations: Isolation[] = []
  readonly linkFailures: LinkFailure[] = []
  /** In the order in which they were sent. */
  readonly inFlight = new Set<Message>()
  private readonly sim: Simulation
  private readonly protocol: Protocol
  private readonly seed: number
  private readonly endpoints: Endpoints
  private readonly links: (Link | undefined)[]

  constructor(sim: Simulation, protocol: Protocol, seed: number, endpoints: Endpoints) {
    this.sim = sim
    this.protocol = protocol
    this.seed = (seed | 0) ^ Math.floor(seed / 0x100000000)
    this.endpoints = endpoints
    this.links = new Array(protocol.nodes.length * protocol.nodes.length)
  }

  transmit(message: Message, receivers: readonly NodeId[]): void {
    const { sender, ordinal } = message
    this.inFlight.add(message)
    message.pending = receivers.length
    for (const receiver of receivers) {
      const link = this.linkOf(sender, receiver)
      // A latency depends only on the message's identity, so a fault leaves the others as they were.
      const identity = Math.imul(ordinal * 4096 + sender.place * 64 + receiver.place, 0x9e3779b1)
      const draw = hashText(message.name, this.seed ^ identity) >>> 0
      const latency = link.leastNs + (draw % (link.spreadUs + 1)) * NS_PER_US
      const dueNs = Math.max(this.sim.now + latency, link.lastDueNs + GAP_NS)
      link.lastDueNs = dueNs
      const delivery: Delivery = {
        message,
        receiver,
        link,
        plannedNs: dueNs,
        dueNs,
        exposedNs: message.sentNs,
        postponed: NO_EVENT,
        copies: 0,
        lostBy: null,
        lastFault: NONE,
        isOver: false,
        state: 'in transit',
        endedNs: null,
      }
      message.deliveries.push(delivery)
      this.sim.at(dueNs, this.arrive, delivery)
    }
  }

  isReliable(a: NodeId, b: NodeId): boolean {
    const { reliable } = this.protocol.claims
    return reliable.length > 0 && (reliable.includes(a.kind) || reliable.includes(b.kind))
  }

  /** For the messages that are sent from now on. */
  setLatency({ leastNs, mostNs, senders, receivers }: Latency): void {
    const spreadUs = Math.floor((mostNs - leastNs) / NS_PER_US)
    for (const sender of senders ?? this.protocol.nodes)
      for (const receiver of receivers ?? this.protocol.nodes)
        Object.assign(this.linkOf(sender, receiver), { leastNs, spreadUs })
  }

  private linkOf(sender: NodeId, receiver: NodeId): Link {
    const { nodes, latencies } = this.protocol
    const index = sender.place * nodes.length + receiver.place
    const known = this.links[index]
    if (known) return known
    const { leastNs = NS_PER_MS, mostNs = 2 * NS_PER_MS } =
      latencies.findLast(
        ({ senders, receivers }) =>
          (senders?.includes(sender) ?? true) && (receivers?.includes(receiver) ?? true),
      ) ?? {}
    const spreadUs = Math.floor((mostNs - leastNs) / NS_PER_US)
    const link = { leastNs, spreadUs, lastDueNs: -GAP_NS, blocker: null, waiting: [] }
    this.links[index] = link
    return link
  }

  /** A delayed message is overtaken only if the protocol claims to tolerate reordering. */
  private readonly arrive = (delivery: Delivery): void => {
    const { link, message } = delivery
    if (link.blocker !== null && link.blocker !== delivery) return void link.waiting.push(delivery)
    if (delivery.dueNs > this.sim.now) return this.postpone(delivery, delivery.dueNs)
    if (this.handOver(delivery) && delivery.copies-- > 0)
      return this.postpone(delivery, this.sim.now + GAP_NS)
    delivery.isOver = true
    if (--message.pending === 0) {
      this.inFlight.delete(message)
      this.endpoints.listener.finished?.(message)
    }
    if (link.blocker === null) return
    link.blocker = link.waiting.shift() ?? null
    if (link.blocker) this.sim.after(GAP_NS, this.arrive, link.blocker)
  }

  private postpone(delivery: Delivery, untilNs: number): void {
    if (!this.protocol.claims.reordering) delivery.link.blocker = delivery
    delivery.postponed = this.sim.at(untilNs, this.arrive, delivery)
  }

  /** Shortens a delay, as if it had been that much shorter from the start. It must still end in the future. */
  hasten(delivery: Delivery, ns: number): void {
    delivery.dueNs -= ns
    if (delivery.postponed === NO_EVENT) return
    this.sim.cancel(delivery.postponed)
    this.postpone(delivery, delivery.dueNs)
  }

  /** The partition or failed link that has stopped messages from one node to another at any time since then. */
  obstacle(from: NodeId, to: NodeId, sinceNs: number): Isolation | LinkFailure | undefined {
    let found: Isolation | LinkFailure | undefined
    for (const each of this.isolations)
      if (each.untilNs > sinceNs && each.side.has(from) !== each.side.has(to)) found = each
    if (found && this.isReliable(from, to)) found = undefined
    for (const each of this.linkFailures)
      if (each.untilNs > sinceNs && each.from === from && each.to === to) found = each
    return found
  }

  private handOver(delivery: Delivery): boolean {
    const { endpoints } = this
    const { message, receiver, lostBy } = delivery
    const cut = this.obstacle(message.sender, receiver, Math.min(delivery.exposedNs, this.sim.now))
    if (lostBy !== null) endpoints.lose(delivery, LossReason.intervention, lostBy)
    else if (cut) endpoints.lose(delivery, LossReason.cut, cut.record)
    else if (endpoints.deliver(delivery)) return true
    else endpoints.lose(delivery, LossReason.powerOff, NONE)
    return false
  }
}

/** Applies a fault to a message that is on its way. `amount` is in microseconds. */
export function strike(
  delivery: Delivery,
  action: ActionName,
  amount: number,
  record: RecordIndex = NONE,
): void {
  delivery.lastFault = record
  const ns = Math.round(amount * NS_PER_US)
  if (action === 'hold') delivery.exposedNs = Number.POSITIVE_INFINITY
  if (action === 'stall') delivery.exposedNs += ns
  if (action === 'delay' || action === 'hold' || action === 'stall') delivery.dueNs += ns
  else if (action === 'duplicate') delivery.copies++
  else delivery.lostBy = record
}
