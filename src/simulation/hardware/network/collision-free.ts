/** The base of lines and rings: a frame is sent once and arrives after a fixed delay, unless there is a partition. */
import { type EventHandle, NO_EVENT } from '../../engine/simulation.ts'
import { EntityType } from '../../trace/entities.ts'
import { FrameOutcome, Kind, LossReason } from '../../trace/kinds.ts'
import { partitionPlace } from '../../trace/partition-place.ts'
import { NONE, type RecordIndex } from '../../trace/record.ts'
import type { Frame } from '../ethernet/frame.ts'
import type { Transmission } from '../ethernet/wave.ts'
import { Channel, Reception } from './channel.ts'
import { NetDevice } from './net-device.ts'

export abstract class CollisionFreeChannel extends Channel {
  private readonly active = new Set<Transmission>()
  private partitions: number[] = []
  private healedAt = Number.NEGATIVE_INFINITY

  protected abstract delayNs(from: NetDevice, to: NetDevice): number
  protected abstract receivers(frame: Frame): readonly NetDevice[]

  protected get isPartitioned(): boolean {
    return this.partitions.length > 0
  }

  begin(sender: NetDevice, frame: Frame): Transmission {
    const { sim } = this
    const attempt = sim.entity(EntityType.attempt, frame.entity, 'try', ++frame.attempts)
    const transmission: Transmission = {
      frame,
      attempt,
      station: sender.index,
      begin: sim.now,
      planned: sim.now + this.bits(frame.bits),
      openRecord: sim.emit(Kind.transmitOpen, attempt, frame.bits, sender.hostEntity),
      traps: [],
      whole: true,
      pending: 0,
      accepted: 0,
      others: 0,
      copies: 0,
    }
    this.takeTraps(transmission)
    this.active.add(transmission)
    return transmission
  }

  /** `whole` is false if the sender crashed. */
  end(sender: NetDevice, transmission: Transmission, whole: boolean): void {
    const { sim } = this
    const { frame, attempt, begin, openRecord } = transmission
    transmission.whole = whole
    const bits = whole ? frame.bits : Math.round((sim.now - begin) / this.preset.bitNs)
    sim.emit(Kind.transmitClose, attempt, bits, whole ? 0 : 2, NONE, openRecord)
    for (const station of whole ? this.receivers(frame) : []) {
      if (station === sender) continue
      const delay = this.delayNs(sender, station)
      transmission.pending++
      const reception = new Reception(transmission, station, begin + delay, sim.now + delay)
      sim.after(delay, this.receive, reception)
    }
    if (transmission.pending === 0) this.tally(transmission)
  }

  private readonly receive = (reception: Reception): void => {
    const { transmission, station, front } = reception
    if (this.isPartitioned || this.healedAt > transmission.begin)
      this.lose(transmission, station, LossReason.cut)
    else if (!station.on || station.onSince > front)
      this.lose(transmission, station, LossReason.powerOff)
    else this.deliver(reception)
  }

  protected override tally(transmission: Transmission): void {
    this.active.delete(transmission)
    super.tally(transmission)
  }

  protected inFlight(): readonly Transmission[] {
    return [...this.active]
  }

  partition(metre: number): RecordIndex {
    this.partitions.push(metre)
    return this.sim.emit(Kind.cableCut, this.entity, ...partitionPlace(metre))
  }

  heal(): boolean {
    if (!this.isPartitioned) return false
    for (const metre of this.partitions)
      this.sim.emit(Kind.cableHealed, this.entity, ...partitionPlace(metre))
    this.partitions = []
    this.healedAt = this.sim.now
    return true
  }
}

export abstract class CollisionFreeDevice extends NetDevice {
  declare readonly channel: CollisionFreeChannel
  private sending: Transmission | null = null
  private endEvent: EventHandle = NO_EVENT

  /** Sends the first queued frame and returns how long that takes, ns. */
  protected transmit(): number {
    this.become('sending')
    this.sending = this.channel.begin(this, this.queue[0] as Frame)
    this.endEvent = this.sim.at(this.sending.planned, this.sent, this.sending)
    return this.sending.planned - this.sim.now
  }

  private readonly sent = (transmission: Transmission): void => {
    this.sending = null
    this.channel.end(this, transmission, true)
    this.finish(FrameOutcome.sent)
  }

  protected abort(): void {
    this.sim.cancel(this.endEvent)
    if (this.sending) this.channel.end(this, this.sending, false)
    this.sending = null
  }
}
