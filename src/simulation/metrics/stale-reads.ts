/** Stale reads from a client's cache or from a replica. */

import { BY_FILE } from '../../systems/replication/records.ts'
import { metricPerInstance } from '../trace/per-instance.ts'
import type { EntityId } from '../trace/record.ts'

/** Opens and reads that returned an older version than one acknowledged or committed before they began. */
export const staleReads = metricPerInstance(
  { ...BY_FILE, 'cache-user': 'server' },
  'sum',
  (context) => {
    let stale = 0
    /** The minimum acceptable version for each open or read in progress. */
    const atLeast = new Map<EntityId, number>()
    const ended = (entity: EntityId, version: number) => {
      if (version < (atLeast.get(entity) ?? 0)) stale++
    }
    const saved = new Map<number, number>()
    context.on('fileSaved', ({ file, version }) => {
      saved.set(file, Math.max(version, saved.get(file) ?? 0))
    })
    context.on('fileOpening', ({ entity, file }) => atLeast.set(entity, saved.get(file) ?? 0))
    context.on('fileOpened', ({ entity, version }) => ended(entity, version))
    let committed = 0
    context.on('copyWriteCommitted', ({ version }) => {
      committed = Math.max(committed, version)
    })
    context.on('copyReadBegun', ({ entity }) => atLeast.set(entity, committed))
    context.on('copyReadEnded', ({ entity, version }) => ended(entity, version))
    return () => stale
  },
)
