/** A network. Subclasses decide when a frame reaches each device; faults, loss and accounting are shared. */
import type { Simulation } from '../../engine/simulation.ts'
import { EntityType } from '../../trace/entities.ts'
import { DamageReason, Kind, LossReason } from '../../trace/kinds.ts'
import { MAIN_NETWORK, type NetworkKind } from '../../trace/networks.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import { damageChance } from '../ethernet/bit-errors.ts'
import { bitsNs } from '../ethernet/cable-times.ts'
import type { Frame, FrameTrap } from '../ethernet/frame.ts'
import type { NetworkPreset } from '../ethernet/network-presets.ts'
import { Recipients } from '../ethernet/recipients.ts'
import type { Transmission } from '../ethernet/wave.ts'
import type { DeviceOptions, DeviceOwner, Listener, NetDevice } from './net-device.ts'

export interface ChannelOptions {
  readonly name?: string
  /** Frames lost at each receiver, 0 to 100. */
  readonly lossPercent?: number
  /** Probability that a bit is flipped on its way to one receiver. */
  readonly bitErrorRate?: number
  /** Buffers, queues and attempts have no limit, so only faults and the rates above lose a frame. */
  readonly lossless?: boolean
  readonly payloadMaxBytes?: number
}

export class Reception {
  readonly transmission: Transmission
  readonly station: NetDevice
  /** When the first and last bit reached the station. */
  readonly front: number
  readonly tail: number
  readonly delayedBy: RecordIndex | undefined

  /** V8 makes a literal slowly once its times have outgrown the small integers, but not an instance. */
  constructor(
    transmission: Transmission,
    station: NetDevice,
    front: number,
    tail: number,
    delayedBy?: RecordIndex,
  ) {
    this.transmission = transmission
    this.station = station
    this.front = front
    this.tail = tail
    this.delayedBy = delayedBy
  }
}

/** No frame passes between these machines and the others. Both sides still share the medium. */
export interface Isolation {
  readonly machines: ReadonlySet<string>
  readonly record: RecordIndex
  /** When it ended, ns; Infinity while it lasts. */
  until: number
}

const ETHERNET_PAYLOAD_MAX = 1500

export abstract class Channel {
  abstract readonly kind: NetworkKind
  readonly sim: Simulation
  readonly name: string
  readonly preset: NetworkPreset
  readonly metres: number
  readonly payloadMaxBytes: number
  readonly entity: EntityId
  readonly stations: NetDevice[] = []
  readonly recipients = new Recipients(this.stations)
  readonly isolations: Isolation[] = []
  readonly isLossless: boolean
  private readonly lossPercent: number
  private readonly bitErrorRate: number
  private readonly traps: FrameTrap[] = []

  constructor(
    sim: Simulation,
    parent: EntityId,
    preset: NetworkPreset,
    metres: number,
    options: ChannelOptions,
  ) {
    this.sim = sim
    this.name = options.name ?? MAIN_NETWORK
    this.preset = preset
    this.metres = metres
    this.payloadMaxBytes = options.payloadMaxBytes ?? ETHERNET_PAYLOAD_MAX
    this.isLossless = options.lossless ?? false
    this.lossPercent = options.lossPercent ?? 0
    this.bitErrorRate = options.bitErrorRate ?? 0
    this.entity = sim.entity(EntityType.cable, parent, this.name)
  }

  /** Creates the kind of device that this network needs. */
  abstract connect(host: DeviceOwner, options: DeviceOptions, listener: Listener): NetDevice
  abstract partition(metre: number): RecordIndex
  /** Heals every partition. Returns false if there was none. */
  abstract heal(): boolean
  /** Transmissions that a fault can still affect. */
  protected abstract inFlight(): readonly Transmission[]

  attach(station: NetDevice): number {
    this.recipients.changed()
    return this.stations.push(station) - 1
  }

  /** Time to send `count` bits, ns. */
  bits(count: number): number {
    return bitsNs(count, this.preset)
  }

  /** The fault hits the first matching frame in flight, or else the next one sent. */
  arm(trap: FrameTrap): void {
    this.inFlight().some((transmission) => this.offer(trap, transmission))
    this.traps.push(trap)
  }

  /** A fault follows its frame through every attempt, so a collision does not save the frame. */
  protected takeTraps(transmission: Transmission): void {
    for (const trap of this.traps) this.offer(trap, transmission)
  }

  private offer(trap: FrameTrap, { frame, traps }: Transmission): boolean {
    if (trap.frame === null) {
      if (!trap.matches(this.sim.entities.nameOf(frame.entity))) return false
      trap.taken()
      trap.frame = frame.entity
      if (trap.action === 'hold') trap.series = this.seriesOf(frame)
    } else if (trap.frame !== frame.entity && !this.holdsCopy(trap, frame)) return false
    traps.push(trap)
    return true
  }

  /** A retransmission has its original's sender, and its name with the next number. */
  private seriesOf({ entity, from }: Frame): string {
    return `${from} ${this.sim.entities.nameOf(entity).replace(/\.\d+$/, '')}`
  }

  private holdsCopy(
    { series, releaseNs = Number.POSITIVE_INFINITY }: FrameTrap,
    frame: Frame,
  ): boolean {
    return series !== undefined && this.sim.now < releaseNs && series === this.seriesOf(frame)
  }

  /** The signal arrived intact: applies isolations, bit errors, injected faults and random loss. */
  protected deliver(reception: Reception): void {
    const { transmission: sent, station } = reception
    for (const { machines, record, until } of this.isolations) {
      const sender = this.stations[sent.station] as NetDevice
      if (until > sent.begin && machines.has(sender.name) !== machines.has(station.name))
        return this.lose(sent, station, LossReason.cut, record)
    }
    if (this.hasBitError(reception))
      return this.damage(sent, station, DamageReason.bitError, sent.openRecord)
    let late = reception
    let lateNs = 0
    for (const trap of sent.traps) {
      if (trap.host !== null && trap.host !== station.name) continue
      if (trap.action === 'lose')
        return this.lose(sent, station, LossReason.intervention, trap.record)
      if (trap.action === 'corrupt')
        return this.damage(sent, station, DamageReason.corrupted, trap.record)
      if (trap.action === 'delay' || trap.action === 'hold') {
        trap.releaseNs ??= this.sim.now + trap.delayNs
        late = new Reception(sent, station, reception.front, reception.tail, trap.record)
        lateNs +=
          trap.action === 'delay' ? trap.delayNs : Math.max(0, trap.releaseNs - this.sim.now)
        continue
      }
      if (lateNs === Number.POSITIVE_INFINITY) continue
      sent.pending++
      sent.copies++
      this.sim.after(lateNs + sent.planned - sent.begin, this.take, late)
    }
    if (lateNs === Number.POSITIVE_INFINITY)
      return void this.sim.emit(
        Kind.frameHeld,
        sent.frame.entity,
        station.hostEntity,
        0,
        late.delayedBy,
      )
    if (late !== reception) return void this.sim.after(lateNs, this.take, late)
    if (this.lossPercent > 0 && station.random('loss').chance(this.lossPercent))
      return this.lose(sent, station, LossReason.rate)
    this.take(reception)
  }

  private hasBitError({ transmission, station }: Reception): boolean {
    if (this.bitErrorRate <= 0) return false
    const chance = damageChance(this.bitErrorRate, transmission.frame.bits)
    return station.random('bit-errors').bits() < chance * 0x100000000
  }

  private readonly take = ({ transmission, station, front, tail, delayedBy }: Reception): void => {
    if (!station.on) return this.lose(transmission, station, LossReason.powerOff)
    const { cause } = this.sim
    const accepted = station.take(transmission.frame, front, tail, delayedBy)
    this.sim.cause = cause
    this.count(transmission, accepted)
  }

  protected lose(
    sent: Transmission,
    at: NetDevice,
    reason: number,
    because: RecordIndex = NONE,
  ): void {
    this.sim.emit(Kind.lost, sent.frame.entity, at.hostEntity, reason, because)
    this.count(sent, false)
  }

  protected damage(sent: Transmission, at: NetDevice, reason: number, because: RecordIndex): void {
    this.sim.emit(Kind.damaged, sent.frame.entity, at.hostEntity, reason, because)
    this.count(sent, false)
  }

  private count(sent: Transmission, accepted: boolean): void {
    if (accepted) sent.accepted++
    else sent.others++
    if (--sent.pending === 0) this.tally(sent)
  }

  /** Records how many stations accepted, filtered or missed the frame. */
  protected tally({ attempt, accepted, others, copies, whole, openRecord }: Transmission): void {
    const taps = this.stations.length - 1
    const filtered = whole ? Math.max(0, taps + copies - accepted - others) : taps
    this.sim.emit(
      Kind.tally,
      attempt,
      taps,
      accepted | (filtered << 10) | (others << 20),
      NONE,
      openRecord,
    )
  }
}
