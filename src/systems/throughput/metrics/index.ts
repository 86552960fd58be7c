import { LARGEST, metricsFor, summaryOf } from '../../../simulation/metrics/reducers.ts'
import type { Measure } from '../../../simulation/trace/fold.ts'

/** Has a value only if every file arrived. */
function ofTransfers(
  value: (totals: Record<'pairs' | 'packets' | 'bits' | 'wireNs' | 'ns', number>) => number,
): Measure {
  return (context) => {
    const totals = { pairs: 0, packets: 0, bits: 0, wireNs: 0, ns: 0 }
    let start = 0
    let missingBytes = 0
    let wireBits = 0
    context.on('bulkStarted', ({ time, bytes }) => {
      missingBytes += bytes
      if (totals.pairs++ === 0) start = time
    })
    context.on('transmitClose', ({ bits, outcome }) => {
      if (outcome === 'whole') wireBits += bits
    })
    context.on('bulkDelivered', ({ time, bytes }) => {
      missingBytes -= bytes
      totals.packets++
      totals.bits += 8 * bytes
      totals.ns = time - start
      totals.wireNs = wireBits * context.setup.cable.bitNs
    })
    return () => (totals.ns > 0 && missingBytes <= 0 ? value(totals) : null)
  }
}

export const metrics = metricsFor(['bulk-sender'], {
  /** File data delivered per pair of hosts, up to the last delivery. */
  throughputMbps: ofTransfers(({ bits, ns, pairs }) => (1000 * bits) / ns / pairs),
  /** The bit rate of the network. */
  bandwidthMbps: (context) => () => 1000 / context.setup.cable.bitNs,
  /** File data delivered by all pairs together. */
  aggregateMbps: ofTransfers(({ bits, ns }) => (1000 * bits) / ns),
  /** Share of that time in which the network carried whole frames. */
  wireBusyPercent: ofTransfers(({ wireNs, ns }) => (100 * wireNs) / ns),
  /** Mean time per delivered packet of one transfer. */
  packetMs: ofTransfers(({ ns, pairs, packets }) => (ns * pairs) / packets / 1e6),
  /** Data in the largest packet delivered, which the network’s frame size may limit. */
  packetDataBytes: summaryOf('bulkDelivered', ({ bytes }) => bytes, LARGEST),

  /** The longest token rotation that a sender saw. */
  tokenGapMaxMs: summaryOf('tokenCaptured', ({ rotationUs }) => rotationUs / 1000, LARGEST),

  /** Data packets sent again. */
  packetsResent: summaryOf('bulkResent', ({ packets }) => packets),
})
