/**
 * An Ethernet cable, with taps at given positions and signals that propagate between them. Carrier is computed from the
 * list of waves, so only stations that defer, collide or receive cost an event.
 *
 * Ties are common, because a deferred frame follows the previous one's tail at the same speed. One rule resolves them:
 * a wave that arrives at this very nanosecond is not yet sensed.
 */

import type { Simulation } from '../../engine/simulation.ts'
import { EntityType } from '../../trace/entities.ts'
import { DamageReason, Kind, LossReason } from '../../trace/kinds.ts'
import { partitionPlace } from '../../trace/partition-place.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import { Channel, type ChannelOptions, Reception } from '../network/channel.ts'
import type { DeviceOptions, DeviceOwner, Listener, NetDevice } from '../network/net-device.ts'
import { type CableTimes, timesOf } from './cable-times.ts'
import type { Frame } from './frame.ts'
import { NetworkInterface } from './interface.ts'
import type { NetworkPreset } from './network-presets.ts'
import { OracleAccess } from './oracle-access.ts'
import { Waiting } from './waiting.ts'
import { type Arrival, arrivalAt, type Line, type Partition, travelNs, type Wave } from './wave.ts'

/**
 * Each delay is rounded to a nanosecond, so two hops of 43 ns can beat one of 87 ns. On a cable without a gap between frames,
 * a frame that follows another's tail would then seem to overlap it.
 */
const ROUNDING_NS = 1

interface Passing {
  readonly wave: Wave
  readonly station: NetDevice
}

export interface CableOptions extends ChannelOptions {
  /** Repeater positions in metres, ascending. */
  readonly repeaters?: readonly number[]
  /** Medium access: exponential backoff, or the idealised 1/Q rule of oracle-access.ts. */
  readonly access?: 'backoff' | 'oracle'
  /** If false, every backoff is exactly one slot. */
  readonly randomBackoff?: boolean
  /** False is a mutant, whose senders do not listen while they send. */
  readonly collisionDetection?: boolean
}

export class Cable extends Channel {
  readonly kind = 'bus'
  readonly options: CableOptions
  readonly oracle: OracleAccess | null
  readonly line: Line
  declare readonly stations: NetworkInterface[]
  private readonly waves: Wave[] = []
  private readonly waiting = new Waiting()
  private readonly partitions: Partition[] = []
  private lastEnd = Number.NEGATIVE_INFINITY
  private readonly scratch: Arrival = { front: 0, tail: 0, whole: true }
  private readonly scratch2: Arrival = { front: 0, tail: 0, whole: true }
  private readonly acrossNs: number
  readonly times: CableTimes

  constructor(
    sim: Simulation,
    parent: EntityId,
    preset: NetworkPreset,
    metres: number,
    options: CableOptions = {},
  ) {
    super(sim, parent, preset, metres, options)
    this.options = options
    const { nsPerMetre } = preset
    this.line = { nsPerMetre, repeaters: options.repeaters ?? [], partitions: this.partitions }
    this.times = timesOf(preset)
    const repeaterNs = this.times.repeaterFullNs
    this.acrossNs = travelNs(0, metres, this.line, repeaterNs)
    // A slot must cover a round trip and the jam, even on an overlong cable.
    const jam = this.bits(preset.preambleBits + preset.jamBits)
    const slotNs = Math.max(preset.contentionNs, 2 * this.acrossNs + jam)
    const travel = (from: number, to: number) => travelNs(from, to, this.line, repeaterNs)
    this.oracle =
      options.access === 'oracle' ? new OracleAccess(sim, slotNs, this.times.gapNs, travel) : null
  }

  connect(host: DeviceOwner, options: DeviceOptions, listener: Listener): NetworkInterface {
    return new NetworkInterface(this, host, options, listener)
  }

  private arrival(wave: Wave, station: NetDevice, into: Arrival): Arrival {
    return arrivalAt(wave, station.metre, this.line, into)
  }

  // Carrier -----------------------------------------------------------------------------------------
  /**
   * When carrier ends at this tap, which may be in the past or the future. Returns −Infinity if the tap has sensed no
   * wave, and Infinity if it senses a station that is still sending.
   */
  idleFrom(station: NetworkInterface): number {
    const now = this.sim.now
    let last = Number.NEGATIVE_INFINITY
    for (const wave of this.waves) {
      const { front, tail } = this.arrival(wave, station, this.scratch)
      if (front < now && tail > last) last = tail
    }
    return last
  }

  /** Notifies the station whenever a wave ends, until `stopWaiting`. */
  waitForIdle(station: NetworkInterface): void {
    this.waiting.add(station)
  }
  stopWaiting(station: NetworkInterface): void {
    this.waiting.delete(station)
  }

  // Waves -------------------------------------------------------------------------------------------
  begin(station: NetworkInterface, frame: Frame): Wave {
    const { sim } = this
    this.prune()
    const attempt = sim.entity(EntityType.attempt, frame.entity, 'try', frame.attempts)
    const openRecord = sim.emit(
      Kind.transmitOpen,
      attempt,
      frame.bits,
      station.hostEntity,
      NONE,
      NONE,
    )
    const wave: Wave = {
      frame,
      attempt,
      station: station.index,
      metre: station.metre,
      begin: sim.now,
      end: Number.POSITIVE_INFINITY,
      planned: sim.now + this.bits(frame.bits),
      whole: true,
      openRecord,
      traps: [],
      pending: 0,
      accepted: 0,
      others: 0,
      copies: 0,
      repeaterNs: this.repeaterNs(),
      meetsAt: Number.POSITIVE_INFINITY,
    }
    this.takeTraps(wave)
    for (const other of this.waves) this.expectCollision(wave, other)
    this.waves.push(wave)
    return wave
  }

  private repeaterNs(): number {
    const { gapNs, repeaterFullNs, repeaterShrunkNs } = this.times
    return this.sim.now - this.lastEnd <= 2 * gapNs ? repeaterShrunkNs : repeaterFullNs
  }

  /** Schedules collision detection at each sender that is still sending when the other's signal arrives. */
  private expectCollision(wave: Wave, other: Wave): void {
    this.expectAt(wave, other)
    if (other.end === Number.POSITIVE_INFINITY) this.expectAt(other, wave)
  }

  /** Only the earliest foreign signal matters, so a further event is scheduled only for an earlier one. */
  private expectAt(own: Wave, other: Wave): void {
    const station = this.stations[own.station] as NetworkInterface
    const { front, tail } = this.arrival(other, station, this.scratch)
    const now = this.sim.now
    if (tail <= now || front >= own.planned) return
    const time = Math.max(now, front)
    if (time >= own.meetsAt) return
    own.meetsAt = time
    this.sim.at(time, this.meet, { station, own, other })
  }

  private readonly meet = (pair: { station: NetworkInterface; own: Wave; other: Wave }): void => {
    const { station, own, other } = pair
    const { front, tail } = this.arrival(other, station, this.scratch)
    if (front <= this.sim.now && tail > this.sim.now) return station.collided(own, other)
    if (own.end !== Number.POSITIVE_INFINITY) return
    // A partition or a power failure stopped that signal, so look for the next one.
    own.meetsAt = Number.POSITIVE_INFINITY
    for (const each of this.waves) if (each !== own) this.expectAt(own, each)
  }

  /** Ends a transmission: the frame is complete, the jam is over or the power has failed. */
  end(wave: Wave, whole: boolean, howEnded: number): void {
    const { sim } = this
    wave.end = sim.now
    this.lastEnd = sim.now
    wave.whole = whole
    const sent = whole ? wave.frame.bits : Math.round((wave.end - wave.begin) / this.preset.bitNs)
    sim.emit(Kind.transmitClose, wave.attempt, sent, howEnded, NONE, wave.openRecord)
    this.waiting.wake()
    if (whole) this.scheduleReceptions(wave)
    else this.tally(wave)
  }

  private scheduleReceptions(wave: Wave): void {
    for (const station of this.recipients.of(wave.frame.to)) {
      if (station.index === wave.station) continue
      const { tail } = this.arrival(wave, station, this.scratch)
      wave.pending++
      if (tail === Number.POSITIVE_INFINITY)
        this.sim.after(this.acrossNs, this.notArrived, { wave, station })
      else this.sim.at(Math.max(tail, this.sim.now), this.receive, { wave, station })
    }
    if (wave.pending === 0) this.tally(wave)
  }

  // Reception ---------------------------------------------------------------------------------------
  private readonly notArrived = ({ wave, station }: Passing): void => {
    this.lose(wave, station, LossReason.cut)
  }

  private readonly receive = (passing: Passing): void => {
    const { wave, station } = passing
    const arrival = this.arrival(wave, station, this.scratch)
    if (arrival.front === Number.POSITIVE_INFINITY) return this.notArrived(passing)
    if (!station.on || station.onSince > arrival.front)
      return this.lose(wave, station, LossReason.powerOff)
    const damage = this.damageAt(wave, station, arrival)
    if (damage) return this.damage(wave, station, damage.reason, damage.because)
    this.deliver(new Reception(wave, station, arrival.front, arrival.tail))
  }

  /** Returns what damages a frame at this tap, if anything: an overlapping wave, or truncation by a partition. */
  private damageAt(
    wave: Wave,
    station: NetDevice,
    arrival: Arrival,
  ): { reason: number; because: RecordIndex } | null {
    const { front, tail, whole } = arrival
    for (const other of this.waves) {
      // A station that loses its power in the instant at which it begins has sent nothing.
      if (other === wave || other.end === other.begin) continue
      const there = this.arrival(other, station, this.scratch2)
      if (there.front < tail - ROUNDING_NS && there.tail > front + ROUNDING_NS) {
        const own = other.station === station.index
        return {
          reason: own ? DamageReason.ownTransmission : DamageReason.collision,
          because: other.openRecord,
        }
      }
    }
    return whole ? null : { reason: DamageReason.cutShort, because: NONE }
  }

  /** Discards waves that have left the cable and overlap no transmission in progress. */
  private prune(): void {
    const { waves } = this
    if (waves.length === 0) return
    const now = this.sim.now
    let horizon = now
    for (const wave of waves) {
      if ((wave.end + this.acrossNs >= now || wave.pending > 0) && wave.begin < horizon)
        horizon = wave.begin
    }
    const since = horizon - this.acrossNs - this.times.gapNs
    let kept = 0
    for (const wave of waves) if (wave.end >= since) waves[kept++] = wave
    while (waves.length > kept) waves.pop()
  }

  // Interventions -----------------------------------------------------------------------------------
  protected inFlight(): readonly Wave[] {
    return this.waves.filter(
      ({ end, pending }) =>
        end + this.acrossNs > this.sim.now && (pending > 0 || end === Number.POSITIVE_INFINITY),
    )
  }

  partition(metre: number): RecordIndex {
    this.partitions.push({ metre, from: this.sim.now, until: Number.POSITIVE_INFINITY })
    const record = this.sim.emit(Kind.cableCut, this.entity, ...partitionPlace(metre))
    this.waiting.wake()
    return record
  }

  /** Heals every partition. Returns false if there was none. */
  heal(): boolean {
    let healed = false
    for (const partition of this.partitions) {
      if (partition.until !== Number.POSITIVE_INFINITY) continue
      partition.until = this.sim.now
      this.sim.emit(Kind.cableHealed, this.entity, ...partitionPlace(partition.metre))
      healed = true
    }
    return healed
  }
}
