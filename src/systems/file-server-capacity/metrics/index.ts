import type { Metric } from '../../../trace/fold.ts'
import {
  LOAD_KINDS,
  type MeanValues,
  meanValueAnalysis,
  populationOf,
  ServerLoad,
  type Totals,
} from '../../../trace/server-load.ts'

function ofLoad(
  name: string,
  read: (totals: Totals, ns: number, predicted?: MeanValues) => number | undefined,
): Metric {
  return {
    name,
    programs: ['thinking-client'],
    start(context) {
      const load = new ServerLoad(context.setup, context.warmUpNs)
      context.on(LOAD_KINDS, (record) => load.add(record))
      return (endNs) => {
        const { clients, thinkNs } = populationOf(context.setup)
        const predicted = meanValueAnalysis(load.demands(), thinkNs, clients).at(-1)
        const value = read(load.totals, Math.max(0, endNs - context.warmUpNs), predicted)
        return value !== undefined && Number.isFinite(value) ? value : null
      }
    },
  }
}

/** Successful requests per second after the warm-up. */
const requestsPerSecond = ofLoad('requestsPerSecond', ({ requests }, ns) => (requests * 1e9) / ns)
/** Mean response time of successful requests. */
const responseMs = ofLoad('responseMs', ({ requests, response }) => response / requests / 1e6)
/** Mean processor utilization of the servers. */
const serverCpuPercent = ofLoad('serverCpuPercent', ({ processor }, ns) => (100 * processor) / ns)
/** Mean disk utilization of the servers. */
const diskBusyPercent = ofLoad('diskBusyPercent', ({ disk }, ns) => (100 * disk) / ns)
/** Network utilization. */
const wireBusyPercent = ofLoad('wireBusyPercent', ({ network }, ns) => (100 * network) / ns)
/** Throughput by mean-value analysis of the measured demands. */
const mvaRequestsPerSecond = ofLoad(
  'mvaRequestsPerSecond',
  (_, __, predicted) => predicted?.perSecond,
)
/** Response time by mean-value analysis of the measured demands. */
const mvaResponseMs = ofLoad('mvaResponseMs', (_, __, predicted) => predicted?.responseMs)

export const metrics: readonly Metric[] = [
  requestsPerSecond,
  responseMs,
  serverCpuPercent,
  diskBusyPercent,
  wireBusyPercent,
  mvaRequestsPerSecond,
  mvaResponseMs,
]
