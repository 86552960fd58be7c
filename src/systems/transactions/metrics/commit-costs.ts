/** Latency and throughput of a commit protocol. */

import { countOf, defineMetrics } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

export const meanMs = (nanos: readonly number[]): number | null =>
  nanos.length === 0 ? null : nanos.reduce((a, b) => a + b) / nanos.length / 1e6

/** Returns the names of the transactions that some site has joined and not ended. */
function unfinished(context: FoldContext): () => Set<string> {
  const open = new Set<EntityId>()
  context.on('change:branchState', ({ entity, after }) =>
    open[after === 'active' || after === 'prepared' ? 'add' : 'delete'](entity),
  )
  return () => new Set([...open].map((branch) => context.localName(branch)))
}

export const COST_METRICS = defineMetrics({
  /** From a transaction's begin until its last lock is released: the mean of those that ended at every site. */
  criticalPathMs(context) {
    const open = unfinished(context)
    const begun = new Map<string, number>()
    const lengths = new Map<string, number>()
    context.on('change:branchState', ({ entity, time }) => {
      if (!begun.has(context.localName(entity))) begun.set(context.localName(entity), time)
    })
    context.on('change:lockHolder', ({ before, after, time }) => {
      if (before >= 0 && after < 0)
        lengths.set(
          context.localName(before),
          time - (begun.get(context.localName(before)) ?? time),
        )
    })
    return () => {
      for (const name of open()) lengths.delete(name)
      return meanMs([...lengths.values()])
    }
  },

  /** The mean time for which a lock is held; null while a transaction is unfinished. */
  lockHoldMs(context) {
    const open = unfinished(context)
    // A lock that recovery takes again counts as held throughout.
    const since = new Map<string, number>()
    const held = new Map<string, number>()
    context.on('change:lockHolder', ({ entity, before, after, time }) => {
      const [released, taken] = [`${entity} ${before}`, `${entity} ${after}`]
      if (before >= 0) held.set(released, time - (since.get(released) ?? time))
      if (after >= 0 && !since.has(taken)) since.set(taken, time)
    })
    return () => (open().size > 0 ? null : meanMs([...held.values()]))
  },

  /** Commits reported to clients, between the first begin and the last site's decision; null while a site still lacks it. */
  commitsPerSecond(context) {
    const open = unfinished(context)
    const committed = new Set<string>()
    let firstNs: number | undefined
    let lastNs = 0
    let commits = 0
    context.on('change:branchState', ({ time }) => {
      firstNs ??= time
    })
    context.on(['decided', 'clientEnded'], (record) => {
      lastNs = record.time
      if (record.type === 'decided' || record.transaction.includes('.')) return
      if (record.outcome !== 'committed') return
      commits++
      committed.add(record.transaction)
    })
    return () => {
      if ([...open()].some((name) => committed.has(name))) return null
      return commits === 0 ? 0 : (commits * 1e9) / (lastNs - (firstNs ?? 0))
    }
  },

  /** Blocks written to all logs. With group commit there are fewer than forced records. */
  logDiskWrites: countOf('logWritten'),
})
