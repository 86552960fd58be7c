import {
  counting,
  countOf,
  MEAN,
  metricsFor,
  summaryOf,
} from '../../../simulation/metrics/reducers.ts'
import type { Measure } from '../../../simulation/trace/fold.ts'
import { networksOf } from '../../../simulation/trace/networks.ts'

function overLine(
  value: (callNs: number, travelNs: number, nsPerMetre: number) => number,
): Measure {
  return summaryOf(
    'pingReturned',
    ({ roundTripUs, network: label }, context) => {
      const network = networksOf(context.setup).find((each) => each.name === label)
      return network?.kind === 'line'
        ? value(roundTripUs * 1000, 2 * (network.latencyNs ?? 0), network.nsPerMetre)
        : null
    },
    MEAN,
  )
}

export const metrics = metricsFor(['cache-workload'], {
  /** Reads, upgrades and write-backs on all memory buses. */
  busTransactions: countOf('busTransaction'),
  /** Cached copies invalidated by another processor's write. */
  invalidations: countOf('lineInvalid'),
  /** Round trip of a call over a point-to-point line. */
  rpcMs: overLine((call) => call / 1e6),
  /** The part of that round trip in which the signal travels. */
  propagationMs: overLine((_, travel) => travel / 1e6),

  /** The distance at which propagation would equal the rest of that call. */
  breakEvenKm: overLine((call, travel, nsPerMetre) => (call - travel) / nsPerMetre / 2000),

  /** Where the first load after a store gets its value: memory, another cache or its own cache. */
  readSourceState(context) {
    const transactions = new Map<number, string>()
    let hasStored = false
    let source: string | null = null
    context.on(
      'busTransaction',
      ({ entity, operation }) => void transactions.set(entity, operation),
    )
    context.on(['cpuStored', 'cpuLoaded'], ({ type, entity }) => {
      const last = transactions.get(entity)
      transactions.delete(entity)
      if (type === 'cpuStored') hasStored = true
      else if (hasStored)
        source ??= last === 'Flush' ? 'another cache' : last ? 'memory' : 'its own cache'
    })
    return () => source
  },

  /** The state of the first copy to be written, after the next load: Modified, Shared or Invalid. */
  writerCopyState(context) {
    let written: string | null = null
    let state: string | null = null
    let afterLoad: string | null = null
    context.on(
      ['lineModified', 'lineShared', 'lineInvalid'],
      ({ type, entity, line, processor }) => {
        const copy = `${context.parentOf(entity)} ${processor} ${line}`
        if (type === 'lineModified') written ??= copy
        if (copy === written) state = type.replace('line', '')
      },
    )
    context.on('cpuLoaded', () => {
      afterLoad ??= state
    })
    return () => afterLoad
  },

  /** Loads that missed the latest store. */
  staleReads: counting((context, add) => {
    const memory = new Map<string, number>()
    context.on(['cpuStored', 'cpuLoaded'], ({ type, entity, address, value }) => {
      const key = `${context.parentOf(entity)} ${address}`
      if (type === 'cpuStored') memory.set(key, value)
      else if (value !== (memory.get(key) ?? 0)) add()
    })
  }),
})
