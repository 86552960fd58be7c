/** Page read times and cache effectiveness. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import { defineMetrics } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { fileServerHosts } from './file-span.ts'

/** A process that goes through its file as fast as it can. */
interface Pass {
  /** Excludes the first page, which cannot be prefetched. */
  pages: number
  nanos: number
  since: number
  local: boolean
}

/** Each reader’s last pass, unless it ended in an error or a crash. */
function passes(context: FoldContext): ReadonlyMap<EntityId, Pass> {
  const found = new Map<EntityId, Pass>()
  context.on('passBegun', ({ entity }) => {
    found.set(entity, { pages: 0, nanos: 0, since: -1, local: false })
  })
  context.on('sendOpen', ({ entity, destination }) => {
    const pass = found.get(context.parentOf(entity))
    if (pass && destination >= 0)
      pass.local = context.parentOf(destination) === context.parentOf(context.parentOf(entity))
  })
  context.on(['note', 'processDestroyed'], (record) => {
    if (record.type === 'note' || record.reason !== 'exit') found.delete(record.entity)
  })
  context.on('readDone', ({ entity, time }) => {
    const pass = found.get(entity)
    if (!pass) return
    if (pass.since >= 0) {
      pass.pages++
      pass.nanos += time - pass.since
    }
    pass.since = time
  })
  return found
}

function meanPage(of: ReadonlyMap<EntityId, Pass>, local: boolean): number | null {
  let pages = 0
  let nanos = 0
  for (const pass of of.values()) {
    if (pass.local !== local) continue
    pages += pass.pages
    nanos += pass.nanos
  }
  return pages === 0 ? null : nanos / pages / NS_PER_MS
}

class Lookups {
  hits = 0
  ahead = 0
  misses = 0

  constructor(context: FoldContext) {
    const hosts = fileServerHosts(context)
    context.on('cacheHit', ({ entity, time, wasPrefetched }) => {
      if (time < context.warmUpNs || !hosts.has(context.parentOf(entity))) return
      this.hits++
      if (wasPrefetched) this.ahead++
    })
    context.on('cacheMiss', ({ entity, time }) => {
      if (time >= context.warmUpNs && hosts.has(context.parentOf(entity))) this.misses++
    })
  }
}

export const FILE_METRICS = defineMetrics({
  /** Mean time per page of a remote reader, excluding the first page. */
  pageMs(context) {
    const all = passes(context)
    return () => meanPage(all, false)
  },

  /** Like `pageMs`, but only until the local reader's last page, so it leaves out the quiet time after a burst of load. */
  concurrentPageMs(context) {
    const all = passes(context)
    let mean: number | null = null
    context.on('readDone', ({ entity }) => {
      if (all.get(entity)?.local) mean = meanPage(all, false)
    })
    return () => (meanPage(all, false) === null ? null : mean)
  },

  /** Mean time per page of a reader with a local disk. */
  localPageMs(context) {
    const all = passes(context)
    return () => meanPage(all, true)
  },

  /** Above 1 if the local disk is faster. */
  remoteToLocalRatio(context) {
    const all = passes(context)
    return () => {
      const remote = meanPage(all, false)
      const local = meanPage(all, true)
      return remote === null || !local ? null : remote / local
    }
  },

  /** Found by a sweep over the number of clients. */
  crossoverClients: () => () => null,

  /** Reads of a prefetched page. */
  readAheadHits(context) {
    const lookups = new Lookups(context)
    return () => lookups.ahead
  },

  /** The server cache’s hit ratio. */
  cacheHitPercent(context) {
    const lookups = new Lookups(context)
    return () => {
      const all = lookups.hits + lookups.misses
      return all === 0 ? null : (100 * lookups.hits) / all
    }
  },
})
