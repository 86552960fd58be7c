/**
 * A token ring. Without a target token rotation time (TTRT) the holder sends one frame. With one it follows FDDI's
 * timed-token rule: synchronous frames up to its allocation, then others for as long as the token was early.
 *
 * Crashed stations are bypassed, and a partition stops the ring until it is healed. Token recovery and FDDI's second
 * ring are not modelled.
 */
import type { Simulation } from '../../engine/simulation.ts'
import { Kind } from '../../trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import type { Frame } from '../ethernet/frame.ts'
import type { NetworkPreset } from '../ethernet/network-presets.ts'
import type { ChannelOptions } from './channel.ts'
import { CollisionFreeChannel, CollisionFreeDevice } from './collision-free.ts'
import type { DeviceOptions, DeviceOwner, Listener, NetDevice } from './net-device.ts'

export interface RingOptions extends ChannelOptions {
  /** Delay through each station; positive. */
  readonly stationNs: number
  /** Null for one frame per token. */
  readonly ttrtNs: number | null
  /** Time reserved for each station's synchronous frames in every rotation. */
  readonly synchronousNs: number
  /** A faulty variant: the holder sends until its queue is empty. */
  readonly unlimited?: boolean
}

/** One station's possession of the token. */
interface Turn {
  readonly station: RingDevice
  /** The longest rotation while the station waited. */
  readonly rotationNs: number
  synchronousNs: number
  asynchronousNs: number
  frames: number
}

export class TokenRing extends CollisionFreeChannel {
  readonly kind = 'ring'
  readonly options: RingOptions
  /** Stations in the order the token visits them. */
  private readonly order: RingDevice[] = []
  private next = 0
  /** An idle token costs no events: this is when it reached `next`, or null while it is simulated hop by hop. */
  private idleSince: number | null = 0
  private idleHops = 0

  constructor(
    sim: Simulation,
    parent: EntityId,
    preset: NetworkPreset,
    metres: number,
    options: RingOptions,
  ) {
    super(sim, parent, preset, metres, options)
    this.options = options
  }

  connect(host: DeviceOwner, options: DeviceOptions, listener: Listener): NetDevice {
    const device = new RingDevice(this, host, options, listener)
    this.order.push(device)
    this.order.sort((x, y) => x.metre - y.metre || x.index - y.index)
    this.order.forEach((station, i) => {
      station.offsetNs =
        Math.round(station.metre * this.preset.nsPerMetre) + i * this.options.stationNs
    })
    return device
  }

  /** One rotation of an unused token. */
  get latencyNs(): number {
    return (
      Math.round(this.metres * this.preset.nsPerMetre) + this.order.length * this.options.stationNs
    )
  }

  protected delayNs(from: RingDevice, to: RingDevice): number {
    const ahead = to.offsetNs - from.offsetNs
    return ahead > 0 ? ahead : ahead + this.latencyNs
  }
  protected receivers(frame: Frame): readonly NetDevice[] {
    return this.recipients.of(frame.to)
  }

  override heal(): boolean {
    if (!super.heal()) return false
    if (this.idleSince !== null) this.idleSince = this.sim.now
    this.requestToken()
    return true
  }

  /** Computes where the idle token is by now, and resumes from there. */
  requestToken(): void {
    if (this.idleSince === null || this.isPartitioned) return
    const { latencyNs, sim } = this
    let time = sim.now - ((sim.now - this.idleSince) % latencyNs)
    while (time < sim.now) time += this.hop()
    const first = this.order[this.next] as RingDevice
    for (const station of this.order) {
      station.lastToken = time - this.delayNs(station, first)
      station.timerStart = station.lastToken
    }
    this.idleSince = null
    this.idleHops = 0
    sim.at(time, this.arrive, undefined)
  }

  /** Advances the token by one station and returns the time that takes. */
  private hop(): number {
    const from = this.order[this.next] as RingDevice
    this.next = (this.next + 1) % this.order.length
    return this.delayNs(from, this.order[this.next] as RingDevice)
  }

  private readonly arrive = (): void => {
    const { now } = this.sim
    // After two unused rotations every station's timer has settled.
    const isIdle =
      this.idleHops++ > 2 * this.order.length && this.order.every(({ queued }) => queued === 0)
    if (this.isPartitioned || isIdle) {
      this.idleSince = now
      return
    }
    const station = this.order[this.next] as RingDevice
    const { ttrtNs, synchronousNs } = this.options
    const rotationNs = Math.max(station.missedRotationNs, now - station.lastToken)
    station.missedRotationNs = station.queued > 0 ? rotationNs : 0
    station.lastToken = now
    // A frame that has started always finishes, so 1 ns allows exactly one.
    const asynchronousNs = ttrtNs === null ? 1 : station.holdingTime(ttrtNs)
    this.hold({ station, rotationNs, synchronousNs, asynchronousNs, frames: 0 })
  }

  private readonly hold = (turn: Turn): void => {
    const { station } = turn
    const synchronous = station.synchronousFrame(turn.synchronousNs)
    const maySend = synchronous >= 0 || (turn.asynchronousNs > 0 && station.queued > 0)
    if (!maySend || this.isPartitioned)
      return void this.sim.after(this.hop(), this.arrive, undefined)
    this.idleHops = 0
    const took = station.sendQueued(Math.max(0, synchronous), turn)
    station.missedRotationNs = 0
    turn.frames++
    if (synchronous >= 0) turn.synchronousNs -= took
    else if (!this.options.unlimited) turn.asynchronousNs -= took
    // Only FDDI releases the token before its frame has come round.
    this.sim.after(
      this.options.ttrtNs === null ? Math.max(took, this.latencyNs) : took,
      this.hold,
      turn,
    )
  }
}

class RingDevice extends CollisionFreeDevice {
  declare readonly channel: TokenRing
  /** Signal time from the ring's origin. */
  offsetNs = 0
  lastToken = 0
  /** The longest rotation after which the token came too late to be used. */
  missedRotationNs = 0
  /** When the token rotation timer was last restarted. */
  timerStart = 0
  private deferRecord: RecordIndex = NONE

  protected contend(): void {
    this.become('deferring')
    this.deferRecord = this.sim.emit(Kind.deferOpen, (this.queue[0] as Frame).entity)
    this.channel.requestToken()
  }

  /** How early the token is. A late token does not restart the timer, so the lateness carries over. */
  holdingTime(ttrtNs: number): number {
    const elapsed = this.sim.now - this.timerStart
    this.timerStart = this.sim.now - (elapsed < ttrtNs ? 0 : elapsed % ttrtNs)
    return Math.max(0, ttrtNs - elapsed)
  }

  /** Queue index of the oldest synchronous frame if it fits in the time, else -1. */
  synchronousFrame(withinNs: number): number {
    if (withinNs <= 0) return -1
    const index = this.queue.findIndex(({ synchronous }) => synchronous)
    const frame = this.queue[index]
    return frame && this.channel.bits(frame.bits) <= withinNs ? index : -1
  }

  sendQueued(index: number, { frames, rotationNs }: Turn): number {
    const { sim, queue } = this
    sim.follow(this.deferRecord)
    sim.emit(Kind.deferClose, (queue[0] as Frame).entity, 0, 0, NONE, this.deferRecord)
    if (index > 0) {
      queue.unshift(...queue.splice(index, 1))
      sim.follow((queue[0] as Frame).queuedRecord)
    }
    if (frames === 0)
      sim.emit(Kind.tokenCaptured, this.entity, this.channel.entity, Math.round(rotationNs / 1000))
    return this.transmit()
  }
}
