/**
 * An alien descriptor represents a remote sender in the server's kernel (Cheriton and Zwaenepoel 1983). Aliens come
 * from a fixed pool. Each caches its reply for a while, so that a duplicate request is answered without being executed
 * again.
 */
import { type EventHandle, NO_EVENT, type Simulation } from '../../engine/simulation.ts'
import { EntityType } from '../../trace/entities.ts'
import { ALIEN_STATES, Field } from '../../trace/fields.ts'
import type { EntityId } from '../../trace/record.ts'
import type { Kernel } from '../kernel.ts'
import type { Message } from '../message.ts'
import { NO_PROCESS, type Pid } from '../process/pid.ts'
import type { Process } from '../process/process.ts'
import type { Exchange } from './exchange.ts'
import type { Carried, Packet } from './packets.ts'

type AlienState = (typeof ALIEN_STATES)[number]

export interface SavedReply {
  readonly message: Message
  readonly from: Pid
  /** Data to be written into the sender's memory. */
  readonly segment: Carried | null
}

/** Represents one sender until every local receiver has replied. */
export class Alien {
  readonly entity: EntityId
  state: AlienState = 'free'
  sender: Pid = NO_PROCESS
  sequence = 0
  /** The sender's boot number, needed because sequence numbers restart from 1 after a reboot. */
  boot = 0
  exchange: Exchange | null = null
  /** Set if the request was forwarded to another host. */
  forwarded: { readonly message: Message; readonly to: Pid; readonly from: Pid } | null = null
  /** How many times the request had been forwarded when it arrived. */
  hops = 0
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
  private readonly sim: Simulation
  private release: EventHandle = NO_EVENT

  constructor(sim: Simulation, entity: EntityId) {
    this.sim = sim
    this.entity = entity
  }

  take(sender: Pid, boot: number, sequence: number, exchange: Exchange, receivers = 1): void {
    this.sim.cancel(this.release)
    const before = this.exchange?.entity ?? -1
    this.sender = sender
    this.boot = boot
    this.sequence = sequence
    this.exchange = exchange
    this.forwarded = null
    this.replies.length = 0
    this.receivers = receivers
    this.addressee = NO_PROCESS
    if (this.deferred.size > 0) this.deferred.clear()
    this.orphaned = false
    this.sim.change(this.entity, Field.alienFor, before, exchange.entity)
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

  keepReply(reply: SavedReply, retentionNs: number, free: (alien: Alien) => void): void {
    this.replies.push(reply)
    if (!this.countAnswer()) return
    this.become('replied')
    this.release = this.sim.background(retentionNs, free, this)
  }

  /** Remembers a Forward to another host for the retention time, in case a duplicate arrives here. */
  forwardTo(
    to: NonNullable<Alien['forwarded']>,
    retentionNs: number,
    free: (alien: Alien) => void,
  ) {
    this.forwarded = to
    this.become('forwarded')
    this.release = this.sim.background(retentionNs, free, this)
  }

  /** Remembers for the retention time that the receiver died. */
  orphan(retentionNs: number, free: (alien: Alien) => void): void {
    this.orphaned = true
    this.release = this.sim.background(retentionNs, free, this)
  }

  /** Adds receivers of the same request. */
  addReceivers(receivers: number): void {
    this.sim.cancel(this.release)
    this.receivers += receivers
    this.become('queued')
  }

  /** Stops waiting for a receiver that is gone. Replies from the others stay cached. */
  removeReceiver(retentionNs: number, free: (alien: Alien) => void): void {
    if (!this.countAnswer()) return
    if (this.replies.length === 0) return free(this)
    this.become('replied')
    this.release = this.sim.background(retentionNs, free, this)
  }

  /** Counts one receiver as finished. Returns true if it was the last. */
  countAnswer(): boolean {
    this.receivers--
    return this.receivers <= 0
  }

  clear(): void {
    this.sim.cancel(this.release)
    this.sim.change(this.entity, Field.alienFor, this.exchange?.entity ?? -1, -1)
    this.exchange = null
    this.forwarded = null
    this.replies.length = 0
    this.receivers = 0
    this.addressee = NO_PROCESS
    if (this.deferred.size > 0) this.deferred.clear()
    this.sender = NO_PROCESS
    this.orphaned = false
    this.become('free')
  }
}

/** The alien of a packet's sender, unless duplicate filtering is off. */
export function findAlien({ aliens, options }: Kernel, { from, boot }: Packet): Alien | null {
  return options.duplicateTable === 'off' ? null : aliens.of(from, boot)
}

/** One kernel's fixed pool of aliens. */
export class AlienPool {
  /** Created on demand, because a run with hundreds of kernels uses few of them. */
  readonly aliens: Alien[] = []
  private readonly sim: Simulation
  private readonly kernel: EntityId
  /** One entity for each slot of the pool. */
  private readonly entities: readonly EntityId[]
  private used = 0

  constructor(sim: Simulation, kernel: EntityId, size: number) {
    this.sim = sim
    this.kernel = kernel
    this.entities = Array.from({ length: size }, (_, i) =>
      sim.entity(EntityType.alien, kernel, 'alien', i + 1),
    )
  }

  get unused(): number {
    return this.entities.length - this.used
  }

  /** Finds the alien for a sender in one incarnation of its host. */
  of(sender: Pid, boot: number): Alien | null {
    const stands = (alien: Alien) => alien.sender === sender && alien.boot === boot
    return this.aliens.find((alien) => alien.state !== 'free' && stands(alien)) ?? null
  }

  allocate(): Alien | null {
    const alien = this.aliens.find((candidate) => candidate.state === 'free') ?? this.next()
    if (alien) this.count(1)
    return alien
  }

  private next(): Alien | null {
    const entity = this.entities[this.aliens.length]
    if (entity === undefined) return null
    const alien = new Alien(this.sim, entity)
    this.aliens.push(alien)
    return alien
  }

  readonly free = (alien: Alien): void => {
    if (alien.state === 'free') return
    alien.clear()
    this.count(-1)
  }

  /** A crash frees every alien. With `keep`, cached replies survive and open requests become orphaned. */
  crash(keep: boolean, retentionNs: number): void {
    for (const alien of this.aliens) {
      if (alien.state === 'free') continue
      if (!keep) this.free(alien)
      else if (alien.state !== 'replied' && alien.state !== 'forwarded' && !alien.orphaned)
        alien.orphan(retentionNs, this.free)
    }
  }

  private count(by: number): void {
    this.sim.change(this.kernel, Field.aliensUsed, this.used, this.used + by)
    this.used += by
  }
}
