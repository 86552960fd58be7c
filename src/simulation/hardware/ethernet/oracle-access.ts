/**
 * The access rule that Metcalfe and Boggs (1976) analyse. Time is divided into contention slots, and each of the Q
 * waiting stations sends in a slot with probability 1/Q. No real station knows Q, so this serves only for comparison
 * with backoff.
 *
 * Signals still propagate: at each tap, a slot begins when the end of the last frame has passed.
 */
import type { Simulation } from '../../engine/simulation.ts'
import type { NetworkInterface } from './interface.ts'

export class OracleAccess {
  private readonly sim: Simulation
  private readonly slotNs: number
  private readonly gapNs: number
  private readonly travelNs: (from: number, to: number) => number
  private readonly wanting = new Set<NetworkInterface>()
  /** The station that won the last slot. Contention resumes when its frame ends. */
  private sender: NetworkInterface | null = null
  private slotPending = false
  private edgeMetre = 0

  constructor(
    sim: Simulation,
    slotNs: number,
    gapNs: number,
    travelNs: (from: number, to: number) => number,
  ) {
    this.sim = sim
    this.slotNs = slotNs
    this.gapNs = gapNs
    this.travelNs = travelNs
  }

  want(station: NetworkInterface): void {
    this.wanting.add(station)
    // A winner can still collide with a frame from an earlier slot that a partition let through.
    if (this.sender === station) this.sender = null
    if (this.sender === null) this.nextSlot(0)
  }

  /** The station has sent its frame or lost its power. */
  done(station: NetworkInterface): void {
    this.wanting.delete(station)
    if (this.sender !== station) return
    this.sender = null
    this.edgeMetre = station.metre
    this.nextSlot(this.gapNs)
  }

  private nextSlot(delay: number): void {
    if (this.slotPending) return
    this.slotPending = true
    this.sim.after(delay, this.slot, undefined)
  }

  private readonly slot = (): void => {
    this.slotPending = false
    const q = this.wanting.size
    if (q === 0) return
    const chosen: NetworkInterface[] = []
    for (const station of this.wanting)
      if (station.oracleStream.below(q) === 0) chosen.push(station)
    for (const station of chosen) {
      this.wanting.delete(station)
      this.sim.after(this.travelNs(this.edgeMetre, station.metre), station.goAhead, undefined)
    }
    if (chosen.length === 1) this.sender = chosen[0] as NetworkInterface
    else this.nextSlot(this.slotNs)
  }
}
