import { metricsFor } from '../../../simulation/metrics/reducers.ts'
import type { Measure } from '../../../simulation/trace/fold.ts'
import {
  LOAD_KINDS,
  type MeanValues,
  meanValueAnalysis,
  populationOf,
  ServerLoad,
  type Totals,
} from '../../../simulation/trace/server-load.ts'

function ofLoad(
  read: (totals: Totals, ns: number, predicted?: MeanValues) => number | undefined,
): Measure {
  return (context) => {
    const load = new ServerLoad(context.setup, context.warmUpNs)
    context.on(LOAD_KINDS, (record) => load.add(record))
    return (endNs) => {
      const { clients, thinkNs } = populationOf(context.setup)
      const predicted = meanValueAnalysis(load.demands(), thinkNs, clients).at(-1)
      const value = read(load.totals, Math.max(0, endNs - context.warmUpNs), predicted)
      return value !== undefined && Number.isFinite(value) ? value : null
    }
  }
}

/** An asymptotic bound, from the number of clients, the think time, and the sum and the largest of the demands (ms). */
function bound(
  read: (clients: number, thinkMs: number, totalMs: number, largestMs: number) => number,
): Measure {
  return (context) => {
    const load = new ServerLoad(context.setup, context.warmUpNs)
    context.on(LOAD_KINDS, (record) => load.add(record))
    return () => {
      if (load.totals.requests === 0) return null
      const { clients, thinkNs } = populationOf(context.setup)
      const demands = load.demands().map((ns) => ns / 1e6)
      return read(
        clients,
        thinkNs / 1e6,
        demands.reduce((a, b) => a + b),
        Math.max(...demands),
      )
    }
  }
}

export const metrics = metricsFor(['thinking-client'], {
  /** Successful requests per second after the warm-up. */
  requestsPerSecond: ofLoad(({ requests }, ns) => (requests * 1e9) / ns),
  /** Mean response time of successful requests. */
  responseMs: ofLoad(({ requests, response }) => response / requests / 1e6),
  /** Mean processor utilization of the servers. */
  serverCpuPercent: ofLoad(({ processor }, ns) => (100 * processor) / ns),
  /** Mean disk utilization of the servers. */
  diskBusyPercent: ofLoad(({ disk }, ns) => (100 * disk) / ns),
  /** Network utilization. */
  wireBusyPercent: ofLoad(({ network }, ns) => (100 * network) / ns),
  /** Throughput by mean-value analysis of the measured demands. */
  mvaRequestsPerSecond: ofLoad((_, __, predicted) => predicted?.perSecond),
  /** Response time by mean-value analysis of the measured demands. */
  mvaResponseMs: ofLoad((_, __, predicted) => predicted?.responseMs),
  /** The throughput if no request ever had to queue. */
  unqueuedRequestsPerSecond: bound((clients, think, total) => (1000 * clients) / (total + think)),
  /** The throughput at which the bottleneck saturates. */
  saturatedRequestsPerSecond: bound((_clients, _think, _total, largest) => 1000 / largest),
})
