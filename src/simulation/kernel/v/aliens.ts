/**
 * An alien descriptor represents a remote sender in the server's kernel (Cheriton and Zwaenepoel 1983). Aliens come
 * from a fixed pool. Each caches its reply for a while, so that a duplicate request is answered without being executed
 * again.
 *
 * A receiver may hold a request for longer than its alien lasts, and the alien then serves another request. So nothing
 * keeps a reference to an alien: `alienOf` finds it by the request's identity whenever it is needed.
 */
import { type EventHandle, NO_EVENT, type Simulation } from '../../engine/simulation.ts'
import { ALIEN_STATES, Field } from '../../trace/fields.ts'
import type { EntityId } from '../../trace/record.ts'
import type { Kernel } from '../kernel.ts'
import type { Message } from '../message.ts'
import { NO_PROCESS, type Pid } from '../process/pid.ts'
import type { Awaiting, Pending, Process } from '../process/process.ts'
import type { Exchange } from './exchange.ts'
import type { Carried, Packet } from './packets.ts'
import { isSameRequest, type RequestId } from './request-id.ts'

type AlienState = (typeof ALIEN_STATES)[number]
type Free = (alien: Alien) => void

export interface SavedReply {
  readonly message: Message
  readonly from: Pid
  /** Data to be written into the sender's memory. */
  readonly segment: Carried | null
}

/** A Forward of the request. `hops` counts it and the earlier ones. */
export interface Redirection {
  readonly message: Message
  readonly from: Pid
  readonly to: Pid
  readonly hops: number
}

/** A request as it reaches this host. */
export interface ArrivedRequest extends RequestId {
  readonly hops: number
  readonly exchange: Exchange
}

/** Represents one sender until every local receiver has replied. */
export class Alien implements RequestId {
  readonly entity: EntityId
  state: AlienState = 'free'
  from: Pid = NO_PROCESS
  boot = 0
  sequence = 0
  /** Without a duplicate filter, each copy of a request takes an alien, and this number tells them apart. */
  copy = 0
  exchange: Exchange | null = null
  /** The latest Forward on this host, whether to a local process or to another host. */
  redirection: Redirection | null = null
  /** How many times the request had been forwarded when it reached its latest receiver on this host. */
  hops = 0
  /** When the request arrived, ns. */
  takenNs = 0
  /** When the sender last showed that it waits for this request, ns. */
  heardNs = 0
  /** Cached replies. Only a group Send can have more than one. */
  readonly replies: SavedReply[] = []
  /** The number of receivers that have not replied yet. */
  receivers = 0
  /** The request's addressee. After a local Forward, a different process holds the request. */
  addressee: Pid = NO_PROCESS
  /** Group members that were frozen when the request arrived and have not received it. */
  readonly deferred = new Set<Process>()
  /** The receiver died holding the request, so it is unknown whether it was executed. */
  orphaned = false
  /** When a timer will free it, ns. */
  expiresNs = Number.POSITIVE_INFINITY
  private readonly sim: Simulation
  private release: EventHandle = NO_EVENT

  constructor(sim: Simulation, entity: EntityId) {
    this.sim = sim
    this.entity = entity
  }

  /** Whether a timer will free it. */
  get expires(): boolean {
    return this.release !== NO_EVENT
  }

  /** Whether this is a duplicate. A request that a Forward brings back to this host is none, unless it has been answered. */
  hasSeen(request: RequestId & { readonly hops: number }): boolean {
    return isSameRequest(this, request) && (request.hops <= this.hops || this.replies.length > 0)
  }

  take(request: ArrivedRequest, addressee: Pid, receivers = 1): void {
    const before = this.exchange?.entity ?? -1
    // A request that comes back to this host has still been received here before.
    if (!isSameRequest(this, request)) this.redirection = null
    this.reset()
    this.from = request.from
    this.boot = request.boot
    this.sequence = request.sequence
    this.hops = request.hops
    this.exchange = request.exchange
    this.takenNs = this.sim.now
    this.heardNs = this.sim.now
    this.receivers = receivers
    this.addressee = addressee
    this.sim.change(this.entity, Field.alienFor, before, request.exchange.entity)
    this.become('queued')
  }

  become(state: AlienState): void {
    this.sim.change(
      this.entity,
      Field.alienState,
      ALIEN_STATES.indexOf(this.state),
      ALIEN_STATES.indexOf(state),
    )
    this.state = state
  }

  keepReply(reply: SavedReply, retentionNs: number, free: Free): void {
    this.replies.push(reply)
    if (!this.countAnswer()) return
    this.become('replied')
    this.retain(retentionNs, free)
  }

  forwardLocally(redirection: Redirection): void {
    this.redirection = redirection
    this.hops = redirection.hops
    this.become('queued')
  }

  /** Remembers a Forward to another host for the retention time, in case a duplicate arrives here. */
  forwardTo(redirection: Redirection, retentionNs: number, free: Free): void {
    this.redirection = redirection
    // If the new receiver turns out to be here after all, its copy must not count as a duplicate.
    this.hops = redirection.hops - 1
    this.become('forwarded')
    this.retain(retentionNs, free)
  }

  /** Remembers for the retention time that the receiver died. */
  orphan(retentionNs: number, free: Free): void {
    this.orphaned = true
    this.retain(retentionNs, free)
  }

  /** Adds receivers of the same request. */
  addReceivers(receivers: number): void {
    this.stopTimer()
    this.receivers += receivers
    this.become('queued')
  }

  /** Stops waiting for a receiver that is gone. Replies from the others stay cached. */
  removeReceiver(retentionNs: number, free: Free): void {
    if (!this.countAnswer()) return
    if (this.replies.length === 0) return free(this)
    this.become('replied')
    this.retain(retentionNs, free)
  }

  /** Counts one receiver as finished. Returns true if it was the last. */
  countAnswer(): boolean {
    this.receivers--
    return this.receivers <= 0
  }

  clear(): void {
    this.reset()
    this.sim.change(this.entity, Field.alienFor, this.exchange?.entity ?? -1, -1)
    this.exchange = null
    this.redirection = null
    this.from = NO_PROCESS
    this.become('free')
  }

  private reset(): void {
    this.stopTimer()
    this.replies.length = 0
    if (this.deferred.size > 0) this.deferred.clear()
    this.orphaned = false
  }

  private retain(retentionNs: number, free: Free): void {
    this.stopTimer()
    this.release = this.sim.background(retentionNs, free, this)
    this.expiresNs = this.sim.now + retentionNs
  }

  private stopTimer(): void {
    this.sim.cancel(this.release)
    this.release = NO_EVENT
    this.expiresNs = Number.POSITIVE_INFINITY
  }
}

/** The alien of a packet's sender, whichever request it holds, unless duplicate filtering is off. */
export function findAlien({ aliens, options }: Kernel, { from, boot }: Packet): Alien | null {
  return options.duplicateTable === 'off' ? null : aliens.ofSender(from, boot)
}

/** Whether the sender has made a later request here. `known` is its alien. */
export function isOutdated({ aliens }: Kernel, packet: Packet, known: Alien | null): boolean {
  if (known && packet.sequence <= known.sequence) return packet.sequence < known.sequence
  return aliens.hasPassed(packet)
}

/**
 * The alien of a request that a process holds. There is none if the sender is local or has long stopped waiting, or if
 * the process is the old copy of a guest that has since forwarded the request back to this host.
 */
export function alienOf({ aliens }: Kernel, pending: Pending): Alien | null {
  if (pending.sender || pending.responder) return null
  for (const alien of aliens.aliens)
    if (isSameRequest(alien, pending) && alien.copy === pending.copy)
      return alien.hops > pending.hops ? null : alien
  return null
}

/** The alien of a local process's own request. It has one only if it or its receiver has migrated, or has tried to. */
export function ownAlien(kernel: Kernel, { pid }: Process, { sequence }: Awaiting): Alien | null {
  const alien = kernel.aliens.ofSender(pid, kernel.bootOf(pid))
  return alien?.sequence === sequence ? alien : null
}

/** The request's sender, if it is on this host and still waits. */
export function localSender(kernel: Kernel, { from, boot, sequence }: RequestId): Process | null {
  const sender = kernel.isLocal(from) ? kernel.process(from) : undefined
  const waits = sender?.awaiting?.kind === 'send' && sender.awaiting.sequence === sequence
  return waits && kernel.bootOf(from) === boot ? sender : null
}
