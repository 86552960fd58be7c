/**
 * A load generator: a station that feeds frames straight into its interface and discards those that it receives. It
 * runs no kernel or program, so hundreds of them are cheap to simulate.
 */
import { exponential } from '../../engine/logarithm.ts'
import type { RandomStream } from '../../engine/random.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { EntityType } from '../../trace/entities.ts'
import { Field } from '../../trace/fields.ts'
import { Kind } from '../../trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import type { Channel } from '../network/channel.ts'
import type { NetDevice } from '../network/net-device.ts'
import type { Frame } from './frame.ts'
import type { InterfaceProfile } from './interface-profiles.ts'
import { overheadBytes, wireBits } from './network-presets.ts'

/** A station's traffic. Frame sizes include the header and the checksum. */
export interface Load {
  /** With `endless`, the next frame is ready when the last has been sent. With `poisson`, frames arrive at random. */
  readonly arrivals: 'endless' | 'poisson'
  readonly frameBytes: number
  /** The percentage of frames that have `longBytes` instead of `frameBytes`. */
  readonly longPercent: number
  readonly longBytes: number
  /** The minimum frame size. */
  readonly padTo: number
  /** For endless arrivals, the time from the end of one frame until the next is ready. */
  readonly turnaroundNs: number
  /** For Poisson arrivals, the mean interval. */
  readonly meanGapNs: number
  /** The total number of frames, or 0 for no limit. */
  readonly frames: number
  readonly startNs: number
  /** The queue's capacity. Further frames are dropped. */
  readonly queueMax: number
  /** Present if a user can ask for frames. If true, it sends no others. */
  readonly isByHand?: boolean
}

export interface StationOptions {
  readonly name: string
  readonly address: number
  readonly metre: number
  readonly buffers: number
  readonly profile: InterfaceProfile
  readonly promiscuous: boolean
  readonly load: Load
}

export class Station {
  readonly name: string
  readonly host: EntityId
  readonly processor: EntityId
  readonly nic: NetDevice
  readonly load: Load
  /** The destination address, which is set once all stations exist. */
  to: number
  incarnation = 0
  on = false
  private readonly sim: Simulation
  private readonly cable: Channel
  private readonly arrivals: RandomStream
  private readonly sizes: RandomStream
  private made = 0
  private asked = 0
  private waiting = 0
  /** Incremented by each crash, to invalidate arrivals that were scheduled before it. */
  private epoch = 0

  constructor(sim: Simulation, cable: Channel, run: EntityId, options: StationOptions) {
    this.sim = sim
    this.cable = cable
    this.name = options.name
    this.load = options.load
    this.to = cable.preset.broadcast
    this.host = sim.entity(EntityType.host, run, options.name)
    this.processor = sim.entity(EntityType.processor, this.host, 'processor')
    this.arrivals = sim.random(`arrivals/${options.name}`)
    this.sizes = sim.random(`sizes/${options.name}`)
    const { metre, address, buffers, profile } = options
    const hardware = { metre, address, buffers, latencyNs: 0, profile }
    this.nic = cable.connect({ entity: this.host, name: options.name }, hardware, {
      frameArrived: () => this.nic.freeBuffer(),
      frameLeft: () => this.frameLeft(),
    })
    this.nic.listenToAll(options.promiscuous)
  }

  /** Boots or reboots the station, which continues with its remaining frames. */
  boot(): RecordIndex {
    const { sim, load } = this
    const first = this.incarnation === 0
    this.on = true
    this.incarnation++
    sim.change(this.host, Field.incarnation, this.incarnation - 1, this.incarnation)
    const record = first ? sim.cause : sim.emit(Kind.reboot, this.host, this.incarnation)
    sim.change(this.host, Field.power, 0, 1)
    if (!first) this.nic.powerOn()
    if (load.arrivals === 'endless') sim.at(Math.max(sim.now, load.startNs), this.ready, this.epoch)
    else this.awaitArrival(Math.max(sim.now, load.startNs))
    return record
  }

  crash(): void {
    if (!this.on) return
    this.sim.emit(Kind.crash, this.host, this.incarnation)
    this.on = false
    this.epoch++
    this.waiting = 0
    this.sim.change(this.host, Field.power, 1, 0)
    this.nic.powerOff()
  }

  private awaitArrival(from: number): void {
    const gap = exponential(this.arrivals.bits(), this.load.meanGapNs)
    this.sim.after(from - this.sim.now + Math.max(1, Math.round(gap)), this.arrive, this.epoch)
  }

  private readonly arrive = (epoch: number): void => {
    if (epoch !== this.epoch || this.isDone()) return
    this.awaitArrival(this.sim.now)
    this.ready(epoch)
  }

  private readonly ready = (epoch: number): void => {
    if (epoch !== this.epoch || this.isDone()) return
    if (this.waiting >= this.load.queueMax) {
      this.sim.emit(Kind.queueFull, this.nic.entity, this.waiting)
      return
    }
    this.made++
    this.queueFrame(this.to, this.drawBytes())
  }

  /** Sends a frame that the user has asked for, besides those of its load. */
  send(to: number, bytes: number): void {
    this.asked++
    this.queueFrame(to, bytes)
  }

  private queueFrame(to: number, length: number): void {
    this.waiting++
    const bytes = Math.max(length, this.load.padTo)
    const frame: Frame = {
      entity: this.sim.entity(EntityType.frame, this.host, 'frame', this.made + this.asked),
      to,
      from: this.nic.address,
      packet: null,
      payloadBytes: Math.max(0, bytes - overheadBytes(this.cable.preset)),
      bytes: NONE,
      bits: wireBits(this.cable.preset, bytes),
      attempts: 0,
      queuedRecord: NONE,
    }
    this.nic.send(frame)
  }

  private isDone(): boolean {
    const { isByHand = false, frames } = this.load
    return isByHand || (frames > 0 && this.made >= frames)
  }

  private drawBytes(): number {
    const { longPercent, longBytes, frameBytes } = this.load
    return longPercent > 0 && this.sizes.chance(longPercent) ? longBytes : frameBytes
  }

  private frameLeft(): void {
    this.waiting--
    if (this.load.arrivals !== 'endless' || this.isDone()) return
    if (this.load.turnaroundNs === 0) this.ready(this.epoch)
    else this.sim.after(this.load.turnaroundNs, this.ready, this.epoch)
  }
}
