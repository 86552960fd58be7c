/** Metrics of throughput, delay and loss on the cable. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import { defineMetrics } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext, Measure } from '../../../simulation/trace/fold.ts'
import { type FrameLedger, ledgerOf } from './frame-ledger.ts'

/** Bits in a nanosecond, as Mb/s. */
const MBPS = 1000

function metric(
  value: (ledger: FrameLedger, countedNs: number, context: FoldContext) => number | null,
): Measure {
  return (context) => {
    const ledger = ledgerOf(context)
    return (endNs) => value(ledger, Math.max(0, endNs - context.warmUpNs), context)
  }
}
const share = (part: number, whole: number) => (whole > 0 ? part / whole : null)
const percent = (part: number, whole: number) => (whole > 0 ? (100 * part) / whole : null)

/** A loser of two collisions met a winner on its first: how often the winner sent next. */
const capture = (collisions: number) =>
  metric((l) => share(l.captures[collisions] as number, l.contests[collisions] as number))

export const ETHERNET_METRICS = defineMetrics({
  /** Collisions detected more than one slot time after the first bit. */
  lateCollisions: metric((l) => l.lateCollisions),
  /** Frames damaged by a collision that their sender did not detect. */
  silentLosses: metric((l) => l.silentLosses),
  /** Found by a sweep over the cable length; a single run has no value. */
  silentLossFromMetres: () => () => null,
  /** Most attempts that one frame made. */
  attemptsMax: metric((l) => l.attemptsMax),
  /** Frames that their interface gave up. */
  framesAbandoned: metric((l) => l.abandoned),
  /** Frames that found the queue of their interface full. */
  framesRefused: metric((l) => l.refused),
  /** Jammed frames. */
  fragments: metric((l) => l.fragments),

  /** Bits of the shortest fragment that went out; null where no frame was jammed. */
  fragmentBitsMin: metric((l) => (l.fragments > 0 ? l.fragmentBitsMin : null)),

  /** Bits of the longest one. */
  fragmentBitsMax: metric((l) => (l.fragments > 0 ? l.fragmentBitsMax : null)),

  /** From a frame's arrival in its interface to its last bit's leaving it: the mean of those not lost. */
  delayMs: metric((l) => share(l.delayNs / NS_PER_MS, l.delivered)),

  /** The 95th percentile of that delay. */
  delayP95Ms: metric((l) => {
    const ns = l.delayBelow(95)
    return ns === null ? null : ns / NS_PER_MS
  }),

  /** Payload of frames that were sent whole and not lost. */
  goodputMbps: metric((l, ns) => share(l.payloadBits * MBPS, ns)),
  /** The same frames with preamble and gap, as Boggs, Mogul and Kent count. */
  throughputMbps: metric((l, ns) => share(l.wholeBits * MBPS, ns)),
  /** Time during which any station was sending, frames and fragments alike. */
  wireBusyPercent: metric((l, ns) => percent(l.busyUntil(ns), ns)),

  /** Share of the time that whole frames take, without preambles and gaps: E of the paper of 1976. */
  efficiency: metric((l, ns, { setup }) =>
    share((l.wholeBits - l.delivered * setup.cable.gapBits) * setup.cable.bitNs, ns),
  ),

  /** The share of frames that deferred before their first attempt. */
  framesDeferredPercent: metric((l) => percent(l.deferred, l.begun)),

  /** A station that has lost two collisions in a row meets a winner on its first: how often the winner sends next. */
  captureRatio: capture(2),
  /** The same after three collisions. */
  captureAfterThreeRatio: capture(3),

  /** Payload of the station that sent most over that of the one that sent least; none counts as the shortest frame. */
  luckiestToUnluckiestRatio: metric((l, _, { setup }) => {
    if (l.delivered === 0) return null
    const bytes = setup.hosts.map(({ entity }) => l.bytesBy.get(entity) ?? 0)
    return Math.max(...bytes) / Math.max(l.bytesMin, Math.min(...bytes))
  }),
})
