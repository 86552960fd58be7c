/**
 * The network penalty of V's papers: what a datagram takes from one memory into the other, copies into and out of
 * the interfaces and the wire together, without protocol. Of the largest datagrams of a run, which are the ones
 * that carry data.
 */

import { NS_PER_MS } from '../../../base/time-units.ts'
import { defineMetrics } from '../../../simulation/metrics/reducers.ts'
import { Sends } from '../../../simulation/metrics/sends.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

class Penalties {
  /** Of the largest datagrams that have arrived so far. */
  bytes = 0
  totalNs = 0
  count = 0
  private readonly sends: Sends
  private readonly inFlight = new Map<EntityId, { readonly since: number; bytes: number }>()
  /** Frames whose copy a host's kernel has yet to make, in their order. */
  private readonly waiting = new Map<EntityId, EntityId[]>()

  constructor(context: FoldContext) {
    this.sends = new Sends(context)
    const bursts = new Map<EntityId, { readonly stage: string; readonly since: number }>()
    let handedOver = -1
    context.on('burstOpen', ({ entity, time, stage }) => bursts.set(entity, { stage, since: time }))
    context.on('burstClose', ({ entity, time, outcome }) => {
      const burst = bursts.get(entity)
      bursts.delete(entity)
      if (outcome !== 'done' || !burst) return
      if (burst.stage === 'to interface') handedOver = burst.since
      if (burst.stage === 'from interface') this.arrived(context.parentOf(entity), time)
    })
    context.on('packetOut', ({ entity, time }) => {
      if (time >= context.warmUpNs && handedOver >= 0)
        this.inFlight.set(entity, { since: handedOver, bytes: 0 })
      handedOver = -1
    })
    context.on('frameQueued', ({ entity, bytes }) => {
      const datagram = this.inFlight.get(entity)
      if (datagram) datagram.bytes = bytes
    })
    context.on('handed', ({ entity, receiver }) => {
      const frames = this.waiting.get(receiver)
      if (frames) frames.push(entity)
      else this.waiting.set(receiver, [entity])
    })
    context.on('crash', ({ entity }) => this.waiting.delete(entity))
  }

  /** If every Send failed, the largest datagram may never have arrived. */
  get isMeasured(): boolean {
    return this.count > 0 && (this.sends.completed > 0 || this.sends.ended === 0)
  }

  private arrived(host: EntityId, time: number): void {
    const frame = this.waiting.get(host)?.shift()
    const datagram = frame === undefined ? undefined : this.inFlight.get(frame)
    if (frame === undefined || !datagram) return
    this.inFlight.delete(frame)
    if (datagram.bytes > this.bytes) {
      this.bytes = datagram.bytes
      this.totalNs = 0
      this.count = 0
    }
    if (datagram.bytes !== this.bytes) return
    this.totalNs += time - datagram.since
    this.count++
  }
}

export const PENALTY_METRICS = defineMetrics({
  /**
   * From one machine’s memory to the other’s, copying into and out of both interfaces included: the mean of the
   * longest datagrams.
   */
  penaltyMs(context) {
    const penalties = new Penalties(context)
    return () => (penalties.isMeasured ? penalties.totalNs / penalties.count / NS_PER_MS : null)
  },

  /** Header, message and data: the n of P(n). */
  datagramBytes(context) {
    const penalties = new Penalties(context)
    return () => (penalties.isMeasured ? penalties.bytes : null)
  },
})
