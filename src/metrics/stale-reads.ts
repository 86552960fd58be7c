/** Stale reads from a client's cache or from a replica. */

import { BY_FILE } from '../systems/replication/records.ts'
import type { Metric } from '../trace/fold.ts'
import { Kind } from '../trace/kinds.ts'
import { metricPerInstance } from '../trace/per-instance.ts'
import type { EntityId } from '../trace/record.ts'

/** Opens and reads that returned an older version than one acknowledged or committed before they began. */
export const staleReads: Metric = metricPerInstance({ ...BY_FILE, 'cache-user': 'server' }, 'sum', {
  name: 'staleReads',
  start(context) {
    let stale = 0
    /** The minimum acceptable version for each open or read in progress. */
    const atLeast = new Map<EntityId, number>()
    const ended = (entity: EntityId, version: number) => {
      if (version < (atLeast.get(entity) ?? 0)) stale++
    }
    const saved = new Map<number, number>()
    context.observe([Kind.fileSaved], ({ a, b }) => {
      saved.set(a, Math.max(b, saved.get(a) ?? 0))
    })
    context.observe([Kind.fileOpening], ({ entity, a }) => atLeast.set(entity, saved.get(a) ?? 0))
    context.observe([Kind.fileOpened], ({ entity, b }) => ended(entity, b))
    let committed = 0
    context.observe([Kind.copyWriteCommitted], ({ a }) => {
      committed = Math.max(committed, a)
    })
    context.observe([Kind.copyReadBegun], ({ entity }) => atLeast.set(entity, committed))
    context.observe([Kind.copyReadEnded], ({ entity, a }) => ended(entity, a))
    return () => stale
  },
})
