/**
 * An Ethernet interface with CSMA/CD. It defers while it senses carrier, waits for the interframe gap and sends. On a
 * collision it finishes the preamble, jams, backs off for a random time and tries again. The sixteenth collision
 * abandons the frame.
 */

import type { RandomStream } from '../../engine/random.ts'
import { type EventHandle, NO_EVENT } from '../../engine/simulation.ts'
import { FrameOutcome, Kind } from '../../trace/kinds.ts'
import { NONE, type RecordIndex } from '../../trace/record.ts'
import {
  type DeviceOptions,
  type DeviceOwner,
  type Listener,
  NetDevice,
} from '../network/net-device.ts'
import type { Cable } from './cable.ts'
import type { Frame } from './frame.ts'
import type { Wave } from './wave.ts'

/** A backoff that the user has chosen. */
interface Pin {
  readonly slots: number
  readonly record: RecordIndex
}

export class NetworkInterface extends NetDevice {
  readonly oracleStream: RandomStream = this.random('oracle')
  private readonly backoffStream: RandomStream = this.random('backoff')
  private readonly cable: Cable
  private wave: Wave | null = null
  private next: EventHandle = NO_EVENT
  private deferRecord: RecordIndex = NONE
  private backoffRecord: RecordIndex = NONE
  private jamRecord: RecordIndex = NONE
  private readonly pins: Pin[] = []

  constructor(cable: Cable, host: DeviceOwner, options: DeviceOptions, listener: Listener) {
    super(cable, host, options, listener)
    this.cable = cable
  }

  /** Overrides the random draw of the next backoff that is not already pinned. */
  pin(slots: number, record: RecordIndex): void {
    this.pins.push({ slots, record })
  }

  // Sending -----------------------------------------------------------------------------------------
  /** Sends at once if the tap has been idle for an interframe gap, and otherwise defers. */
  protected contend(): void {
    if (this.cable.oracle) return this.waitForOracle()
    const idle = this.cable.idleFrom(this)
    if (idle + this.cable.times.gapNs <= this.sim.now) return this.begin()
    this.become('deferring')
    this.deferRecord = this.sim.emit(Kind.deferOpen, (this.queue[0] as Frame).entity)
    this.senseCarrier()
  }

  /** Waits for the oracle, which replaces carrier sense and backoff. */
  private waitForOracle(): void {
    this.become('deferring')
    this.deferRecord = this.sim.emit(Kind.deferOpen, (this.queue[0] as Frame).entity)
    this.cable.oracle?.want(this)
  }
  readonly goAhead = (): void => {
    if (this.state === 'deferring') this.endDefer()
  }

  /** Waits for the carrier to drop at this tap, then for the gap, and then sends regardless of carrier. */
  readonly senseCarrier = (): void => {
    if (this.state !== 'deferring') return
    this.sim.cancel(this.next)
    const idle = this.cable.idleFrom(this)
    if (idle === Number.POSITIVE_INFINITY) {
      this.cable.waitForIdle(this)
      return
    }
    if (idle > this.sim.now) {
      this.cable.waitForIdle(this)
      this.next = this.sim.at(idle, this.senseCarrier, undefined)
      return
    }
    this.cable.stopWaiting(this)
    const gapEnd = Math.max(this.sim.now, idle + this.cable.times.gapNs)
    this.next = this.sim.at(gapEnd, this.endDefer, undefined)
  }

  private readonly endDefer = (): void => {
    // The cause of the transmission is this station's request, not the end of another station's signal.
    this.sim.follow(this.deferRecord)
    this.sim.emit(Kind.deferClose, (this.queue[0] as Frame).entity, 0, 0, NONE, this.deferRecord)
    this.begin()
  }

  private begin(): void {
    const frame = this.queue[0] as Frame
    frame.attempts++
    this.become('sending')
    this.wave = this.cable.begin(this, frame)
    this.next = this.sim.at(this.wave.planned, this.sent, undefined)
  }

  private readonly sent = (): void => {
    const wave = this.wave as Wave
    this.wave = null
    this.cable.end(wave, true, 0)
    this.finish(FrameOutcome.sent)
  }

  protected override released(): void {
    this.cable.oracle?.done(this)
  }

  // Collision ---------------------------------------------------------------------------------------
  collided(own: Wave, other: Wave): void {
    if (this.wave !== own || this.state !== 'sending') return
    const { cable, sim } = this
    if (cable.options.collisionDetection === false) return
    sim.cancel(this.next)
    // The cause is this station's own attempt, whichever of the two began later.
    sim.follow(own.openRecord)
    sim.emit(Kind.collision, own.attempt, own.frame.attempts, 0, other.openRecord, own.openRecord)
    this.become('jamming')
    const preambleEnd = own.begin + cable.times.preambleNs
    this.next = sim.at(Math.max(sim.now, preambleEnd), this.jam, own)
  }

  private readonly jam = (own: Wave): void => {
    this.jamRecord = this.sim.emit(Kind.jamOpen, own.attempt, 0, 0, NONE, own.openRecord)
    this.next = this.sim.after(this.cable.times.jamNs, this.endJam, own)
  }

  private readonly endJam = (own: Wave): void => {
    const { preset } = this.cable
    this.sim.emit(Kind.jamClose, own.attempt, 0, 0, NONE, this.jamRecord)
    this.wave = null
    this.cable.end(own, false, 1)
    if (own.frame.attempts >= preset.attemptsMax && !this.channel.isLossless)
      return this.finish(FrameOutcome.abandoned)
    if (this.cable.oracle) return this.waitForOracle()
    this.backOff(own.frame)
  }

  private backOff(frame: Frame): void {
    const { preset, options } = this.cable
    const random = options.randomBackoff !== false
    const choices = random ? 1 << Math.min(frame.attempts, preset.backoffLimit) : 1
    const drawn = random ? this.backoffStream.below(choices) : 1
    const pin = this.pins.shift()
    const slots = pin ? Math.min(pin.slots, choices - 1) : drawn
    const because = pin ? pin.record : NONE
    this.become('backing-off')
    this.backoffRecord = this.sim.emit(Kind.backoffOpen, frame.entity, slots, choices, because)
    this.next = this.sim.after(slots * this.cable.times.slotNs, this.endBackoff, undefined)
  }

  private readonly endBackoff = (): void => {
    this.sim.emit(
      Kind.backoffClose,
      (this.queue[0] as Frame).entity,
      0,
      0,
      NONE,
      this.backoffRecord,
    )
    this.contend()
  }

  protected abort(): void {
    this.sim.cancel(this.next)
    this.cable.stopWaiting(this)
    const wave = this.wave
    this.wave = null
    if (wave) this.cable.end(wave, false, 2)
    this.released()
  }
}
