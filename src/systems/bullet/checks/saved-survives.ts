import type { Checker, EntityId, FoldContext } from '../../../simulation/checks/api.ts'
import { watchDiskDamage } from './storage-limits.ts'

/** Tells whether a block holds a version's inode, which a server writes or reads just before it records that the version is on its disk. */
function watchInodes(
  context: FoldContext,
): (server: EntityId, version: number, block: number) => boolean {
  const opened = new Map<EntityId, number>()
  const latest = new Map<EntityId, number | undefined>()
  const inodes = new Set<string>()
  context.on('diskOpen', ({ entity, block }) => opened.set(entity, block))
  context.on('diskClose', ({ entity }) => latest.set(context.parentOf(entity), opened.get(entity)))
  context.on(['versionCommitted', 'versionOnDisk', 'versionFound'], (record) => {
    if (record.type === 'versionCommitted' && !record.isOnDisk) return
    const host = context.parentOf(record.entity)
    inodes.add(`${host} ${record.version} ${latest.get(host)}`)
  })
  return (server, version, block) => inodes.has(`${context.parentOf(server)} ${version} ${block}`)
}

/** Keyed by host, because a restarted server is a new process. */
export const savedSurvives: Checker = {
  id: 'saved-survives',
  label: 'committed versions survive',
  says: 'A version that a server has committed and not deleted is on its disk when the server starts again.',
  start(context, verdict) {
    const diskDamage = watchDiskDamage(context)
    const isInodeOf = watchInodes(context)
    const committed = new Map<EntityId, Set<number>>()
    const found = new Map<EntityId, Set<number>>()
    const of = (all: Map<EntityId, Set<number>>, process: EntityId): Set<number> => {
      const host = context.parentOf(process)
      const its = all.get(host) ?? new Set()
      all.set(host, its)
      return its
    }
    context.on('versionCommitted', ({ entity, version }) => void of(committed, entity).add(version))
    context.on('versionGone', ({ entity, version }) => void of(committed, entity).delete(version))
    context.on('versionFound', ({ entity, version }) => void of(found, entity).add(version))
    context.on(['diskLost', 'diskReplaced'], ({ entity, index }) => {
      if (of(committed, entity).size === 0) return
      verdict.assumptionFailed({
        limit: 'disk-data-lost',
        says: `${context.nameOf(context.parentOf(entity))} lost the disk that held its committed versions.`,
        because: index,
      })
    })
    context.on('storeMounted', ({ entity, index }) => {
      const there = of(found, entity)
      for (const version of of(committed, entity)) {
        verdict.exercised()
        if (there.has(version)) continue
        const limit = diskDamage(entity, (block) => isInodeOf(entity, version, block))
        if (limit) verdict.assumptionFailed(limit)
        else
          verdict.broken(
            `${context.nameOf(entity)} had committed version ${version}, and does not find it on its disk.`,
            index,
          )
      }
      committed.set(context.parentOf(entity), new Set(there))
      there.clear()
    })
  },
}
