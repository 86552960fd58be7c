/** A network interface: transmit queue, address filter and receive buffers. Subclasses add medium access. */
import type { RandomStream } from '../../engine/random.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { EntityType } from '../../trace/entities.ts'
import { Field, NIC_STATES } from '../../trace/fields.ts'
import { FrameOutcome, Kind } from '../../trace/kinds.ts'
import { MAIN_NETWORK } from '../../trace/networks.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import { AddressFilter } from '../ethernet/address-filter.ts'
import type { Frame } from '../ethernet/frame.ts'
import { INTERFACE_PROFILES, type InterfaceProfile } from '../ethernet/interface-profiles.ts'
import type { Channel } from './channel.ts'

type State = (typeof NIC_STATES)[number]

export interface Listener {
  /** A whole frame is in a buffer; the kernel must free it. */
  frameArrived(frame: Frame, device: NetDevice): void
  /** A frame has left the interface: it was sent, abandoned or lost in a power failure. */
  frameLeft?(frame: Frame, outcome: number): void
}

/** A frame in transit between the processor and the network. */
interface Passing {
  readonly frame: Frame
  readonly epoch: number
}

export interface DeviceOptions {
  /** Position among the host's interfaces, from 1. */
  readonly number?: number
  readonly metre: number
  readonly address: number
  readonly buffers: number
  /** The hardware's own latency at each end. It is 0 if the processor does the copying. */
  readonly latencyNs: number
  readonly profile?: InterfaceProfile
}

export interface DeviceOwner {
  readonly entity: EntityId
  readonly name: string
}

export abstract class NetDevice {
  readonly channel: Channel
  /** Position among the channel's stations. */
  readonly index: number
  readonly number: number
  readonly metre: number
  /** The host's name. */
  readonly name: string
  readonly address: number
  readonly buffers: number
  readonly latencyNs: number
  readonly profile: InterfaceProfile
  readonly entity: EntityId
  readonly hostEntity: EntityId
  on = true
  onSince = 0
  /** What happens to a frame when every buffer is full; only `lost` is realistic. */
  overrun: 'lost' | 'kept' | 'heard' = 'lost'
  protected readonly sim: Simulation
  protected state: State = 'quiet'
  protected queue: Frame[] = []
  private readonly filter: AddressFilter
  private readonly listener: Listener
  private used = 0
  /** Incremented by each crash, to discard frames that were inside the hardware. */
  private epoch = 0
  /** End of the recovery time after the last frame received. */
  private deafUntil = Number.NEGATIVE_INFINITY
  /** The frame that took the last free buffer: the cause of an overrun. */
  private lastTaken: RecordIndex = NONE

  constructor(channel: Channel, host: DeviceOwner, options: DeviceOptions, listener: Listener) {
    this.channel = channel
    this.sim = channel.sim
    this.number = options.number ?? 1
    this.metre = options.metre
    this.name = host.name
    this.address = options.address
    this.buffers = options.buffers
    this.latencyNs = options.latencyNs
    this.profile = options.profile ?? (INTERFACE_PROFILES.plain as InterfaceProfile)
    this.filter = new AddressFilter(options.address, channel.preset, this.profile)
    this.listener = listener
    this.hostEntity = host.entity
    this.entity = this.sim.entity(
      EntityType.interface,
      host.entity,
      'interface',
      this.number > 1 ? this.number : 0,
    )
    this.index = channel.attach(this)
  }

  /** A frame is queued and the device is idle: acquire the medium, send, then call `finish`. */
  protected abstract contend(): void
  /** Power was lost: stop sending. */
  protected abstract abort(): void
  /** Called when a frame has left the queue, before the host is notified. */
  protected released(): void {}

  random(purpose: string): RandomStream {
    return this.sim.random(`${purpose}/${this.name}${this.number > 1 ? `/${this.number}` : ''}`)
  }

  get queued(): number {
    return this.queue.length
  }
  /** Whether the filter would accept the address without promiscuous mode. */
  isAddressedBy(address: number): boolean {
    return this.filter.matches(address)
  }

  accepts(address: number): boolean {
    return this.filter.accepts(address)
  }

  /** Starts to accept a group address. Returns false if the filter cannot hold it. */
  join(address: number): boolean {
    return this.filtering(() => this.filter.join(address))
  }
  leave(address: number): void {
    this.filtering(() => this.filter.leave(address))
  }
  private filtering<T>(change: () => T): T {
    const before = this.filter.groups
    const result = change()
    this.channel.recipients.changed()
    const { groups } = this.filter
    if (groups !== before) this.sim.change(this.entity, Field.multicasts, before, groups)
    return result
  }
  /** Turns promiscuous mode on or off. */
  listenToAll(promiscuous: boolean): void {
    this.filter.promiscuous = promiscuous
    this.channel.recipients.changed()
  }

  send(frame: Frame): void {
    if (!this.on) return
    if (this.channel.name !== MAIN_NETWORK)
      this.sim.emit(Kind.onNetwork, frame.entity, this.channel.entity)
    frame.queuedRecord = this.sim.emit(
      Kind.frameQueued,
      frame.entity,
      frame.payloadBytes,
      frame.bytes,
    )
    if (this.latencyNs > 0)
      this.sim.after(this.latencyNs, this.enqueue, { frame, epoch: this.epoch })
    else this.enqueue({ frame, epoch: this.epoch })
  }

  private readonly enqueue = ({ frame, epoch }: Passing): void => {
    if (!this.on || epoch !== this.epoch) return
    this.queue.push(frame)
    this.sim.change(this.entity, Field.transmitQueue, this.queue.length - 1, this.queue.length)
    if (this.state === 'quiet') this.contend()
  }

  /** Removes the first frame from the queue, sent or not, and starts on the next. */
  protected finish(outcome: number): void {
    const frame = this.queue.shift() as Frame
    this.sim.emit(Kind.frameDone, frame.entity, outcome, 0, NONE, frame.queuedRecord)
    this.sim.change(this.entity, Field.transmitQueue, this.queue.length + 1, this.queue.length)
    this.become('quiet')
    this.released()
    this.listener.frameLeft?.(frame, outcome)
    const next = this.queue[0]
    if (!next || this.state !== 'quiet') return
    this.sim.follow(next.queuedRecord)
    this.contend()
  }

  // Receiving ---------------------------------------------------------------------------------------
  /** Stores a received frame in a buffer. Returns false on an overrun. */
  take(frame: Frame, front: number, tail: number, because: RecordIndex = NONE): boolean {
    const full = this.used >= this.buffers && this.overrun !== 'kept'
    const isDeaf = !this.channel.isLossless && (front < this.deafUntil || this.isBufferBusy())
    if (full || isDeaf) {
      this.sim.emit(Kind.overrun, frame.entity, this.hostEntity, this.used, this.lastTaken)
      if (this.overrun === 'heard') this.handToHost({ frame, epoch: this.epoch })
      return false
    }
    if (this.profile.recoveryNs > 0) this.deafUntil = tail + this.profile.recoveryNs
    this.used++
    this.lastTaken = this.sim.emit(Kind.accepted, frame.entity, this.hostEntity, this.used, because)
    this.sim.change(this.entity, Field.buffersUsed, this.used - 1, this.used)
    if (this.latencyNs > 0)
      this.sim.after(this.latencyNs, this.handToHost, { frame, epoch: this.epoch })
    else this.handToHost({ frame, epoch: this.epoch })
    return true
  }

  /** Whether an outgoing frame occupies the only buffer. */
  private isBufferBusy(): boolean {
    return this.profile.sharedBuffer && this.queue.length > 0
  }

  private readonly handToHost = ({ frame, epoch }: Passing): void => {
    if (!this.on || epoch !== this.epoch) return
    this.sim.emit(Kind.handed, frame.entity, this.hostEntity)
    this.listener.frameArrived(frame, this)
  }

  freeBuffer(): void {
    if (this.used === 0) return
    this.used--
    this.sim.change(this.entity, Field.buffersUsed, this.used + 1, this.used)
  }

  // Power -------------------------------------------------------------------------------------------
  powerOff(): void {
    const queue = this.queue
    this.queue = []
    this.on = false
    this.epoch++
    this.abort()
    for (const frame of queue)
      this.sim.emit(
        Kind.frameDone,
        frame.entity,
        FrameOutcome.powerLost,
        0,
        NONE,
        frame.queuedRecord,
      )
    this.sim.change(this.entity, Field.transmitQueue, queue.length, 0)
    this.sim.change(this.entity, Field.buffersUsed, this.used, 0)
    this.used = 0
    this.filtering(() => this.filter.clear())
    this.become('off')
  }

  powerOn(): void {
    this.on = true
    this.onSince = this.sim.now
    this.become('quiet')
  }

  protected become(state: State): void {
    this.sim.change(
      this.entity,
      Field.nicState,
      NIC_STATES.indexOf(this.state),
      NIC_STATES.indexOf(state),
    )
    this.state = state
  }
}
