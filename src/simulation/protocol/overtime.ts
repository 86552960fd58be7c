/** A run of an exercise that is merely unfinished goes on, because a right answer may be slow. This decides for how long. */
import type { Cluster } from './cluster.ts'
import { SURE_OUTAGE_NS } from './long-outage.ts'
import { complaintAside } from './side-evaluation.ts'

/** About 80 days, which leaves room for the longest timer. */
export const HORIZON_NS = 7e15
/** Without progress, a run may go on until it has had so many times its events. */
const GROWTH = 4
const LEAST_EVENTS = 25_000
/** A timer is long if fewer than so many would fill the run. */
const LONG_TIMER = 20

export class Overtime {
  private readonly cluster: Cluster
  private complaints: string | null = null
  private limit = { events: 0, ns: 0 }
  private hasProgressed = false

  constructor(cluster: Cluster) {
    this.cluster = cluster
  }

  /** Call it from time to time. The run makes progress while the liveness invariants change what they complain of. */
  isSpent(): boolean {
    const { events, now } = this.cluster.sim
    const complaints = this.complaintsNow()
    const hasChanged = complaints !== this.complaints
    this.hasProgressed = hasChanged && this.complaints !== null
    this.complaints = complaints
    if (hasChanged)
      this.limit = { events: Math.max(LEAST_EVENTS, GROWTH * events), ns: now + SURE_OUTAGE_NS }
    return events > this.limit.events && now > this.limit.ns
  }

  get isProgressing(): boolean {
    return this.hasProgressed || this.complaintsNow() !== this.complaints
  }

  get hasLongTimer(): boolean {
    const { machines, sim } = this.cluster
    return machines.some(({ timers }) =>
      [...timers.values()].some(({ setNs, dueNs }) => dueNs - setNs > sim.now / LONG_TIMER),
    )
  }

  /** A machine that is not locked may be waiting for a time on its clock. */
  watchesClock(locked: readonly string[]): boolean {
    const { machines, sim } = this.cluster
    return machines.some(
      ({ id, clockReadNs }) => clockReadNs > sim.now / 2 && !locked.includes(id.kind.cls.name),
    )
  }

  private complaintsNow(): string {
    const { cluster } = this
    return cluster.protocol.invariants
      .map((each) => each.kind === 'liveness' && complaintAside(cluster, each))
      .join()
  }
}
