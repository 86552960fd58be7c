/** Metrics of throughput, delay and loss on the cable. */
import type { FoldContext, Metric } from '../../../trace/fold.ts'
import { NS_PER_MS } from '../../../trace/time-units.ts'
import { type FrameLedger, ledgerOf } from './frame-ledger.ts'

/** Bits in a nanosecond, as Mb/s. */
const MBPS = 1000

function metric(
  name: string,
  value: (ledger: FrameLedger, countedNs: number, context: FoldContext) => number | null,
): Metric {
  return {
    name,
    start(context) {
      const ledger = ledgerOf(context)
      return (endNs) => value(ledger, Math.max(0, endNs - context.warmUpNs), context)
    },
  }
}
const share = (part: number, whole: number) => (whole > 0 ? part / whole : null)
const percent = (part: number, whole: number) => (whole > 0 ? (100 * part) / whole : null)

/** Collisions detected more than one slot time after the first bit. */
export const lateCollisions = metric('lateCollisions', (l) => l.lateCollisions)
/** Frames damaged by a collision that their sender did not detect. */
export const silentLosses = metric('silentLosses', (l) => l.silentLosses)
/** Most attempts that one frame made. */
export const attemptsMax = metric('attemptsMax', (l) => l.attemptsMax)
/** Frames that their interface gave up. */
export const framesAbandoned = metric('framesAbandoned', (l) => l.abandoned)
/** Frames that found the queue of their interface full. */
export const framesRefused = metric('framesRefused', (l) => l.refused)

/** Jammed frames. */
export const fragments = metric('fragments', (l) => l.fragments)
/** Bits of the shortest fragment that went out; null where no frame was jammed. */
export const fragmentBitsMin = metric('fragmentBitsMin', (l) =>
  l.fragments > 0 ? l.fragmentBitsMin : null,
)
/** Bits of the longest one. */
export const fragmentBitsMax = metric('fragmentBitsMax', (l) =>
  l.fragments > 0 ? l.fragmentBitsMax : null,
)

/** From a frame's arrival in its interface to its last bit's leaving it: the mean of those not lost. */
export const delayMs = metric('delayMs', (l) => share(l.delayNs / NS_PER_MS, l.delivered))
/** The 95th percentile of that delay. */
export const delayP95Ms = metric('delayP95Ms', (l) => {
  const ns = l.delayBelow(95)
  return ns === null ? null : ns / NS_PER_MS
})

/** Payload of frames that were sent whole and not lost. */
export const goodputMbps = metric('goodputMbps', (l, ns) => share(l.payloadBits * MBPS, ns))
/** The same frames with preamble and gap, as Boggs, Mogul and Kent count. */
export const throughputMbps = metric('throughputMbps', (l, ns) => share(l.wholeBits * MBPS, ns))
/** Time during which any station was sending, frames and fragments alike. */
export const wireBusyPercent = metric('wireBusyPercent', (l, ns) => percent(l.busyUntil(ns), ns))
/** Share of the time that whole frames take, without preambles and gaps: E of the paper of 1976. */
export const efficiency = metric('efficiency', (l, ns, { setup }) =>
  share((l.wholeBits - l.delivered * setup.cable.gapBits) * setup.cable.bitNs, ns),
)

/** The share of frames that deferred before their first attempt. */
export const framesDeferredPercent = metric('framesDeferredPercent', (l) =>
  percent(l.deferred, l.begun),
)

/** A loser of two collisions met a winner on its first: how often the winner sent next. */
const capture = (name: string, collisions: number) =>
  metric(name, (l) => share(l.captures[collisions] as number, l.contests[collisions] as number))
/** A station that has lost two collisions in a row meets a winner on its first: how often the winner sends next. */
export const captureRatio = capture('captureRatio', 2)
/** The same after three collisions. */
export const captureAfterThreeRatio = capture('captureAfterThreeRatio', 3)

/** Payload of the station that sent most over that of the one that sent least; none counts as the shortest frame. */
export const luckiestToUnluckiestRatio = metric('luckiestToUnluckiestRatio', (l, _, { setup }) => {
  if (l.delivered === 0) return null
  const bytes = setup.hosts.map(({ entity }) => l.bytesBy.get(entity) ?? 0)
  return Math.max(...bytes) / Math.max(l.bytesMin, Math.min(...bytes))
})

/** Found by a sweep over the cable length; a single run has no value. */
export const silentLossFromMetres: Metric = {
  name: 'silentLossFromMetres',
  start: () => () => null,
}

export const ETHERNET_METRICS: readonly Metric[] = [
  lateCollisions,
  silentLosses,
  silentLossFromMetres,
  attemptsMax,
  framesAbandoned,
  framesRefused,
  fragments,
  fragmentBitsMin,
  fragmentBitsMax,
  delayMs,
  delayP95Ms,
  goodputMbps,
  throughputMbps,
  wireBusyPercent,
  efficiency,
  framesDeferredPercent,
  captureRatio,
  captureAfterThreeRatio,
  luckiestToUnluckiestRatio,
]
