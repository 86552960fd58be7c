/** Evidence for the cases in which the file and directory servers guarantee nothing. */
import {
  DiskDamage,
  type EntityId,
  type FoldContext,
  type KnownLimit,
} from '../../../checks/api.ts'

/** The data that a server's disk has lost. A block torn by a crash is no excuse: recovery must cope with it. */
export function watchDiskDamage(
  context: FoldContext,
  which: 'found' | 'present' = 'found',
): (server: EntityId) => KnownLimit | null {
  const damage = new DiskDamage(context, ['decayed', 'torn', 'replaced'])
  return (server) => {
    const last = damage[which](server).at(-1)
    if (!last) return null
    return {
      limit: 'disk-data-lost',
      says: `${last.says}. The server assumes that a written block stays readable.`,
    }
  }
}

/** Whether both directory servers have been in single-copy mode at the same time. */
export function watchSplitBrain(context: FoldContext): () => KnownLimit | null {
  const alone = new Set<EntityId>()
  let limit: KnownLimit | null = null
  context.on('directoryMode', ({ entity, mode, index }) => {
    if (mode === 'oneCopy') alone.add(context.parentOf(entity))
    else alone.delete(context.parentOf(entity))
    if (alone.size > 1)
      limit = {
        limit: 'split-brain',
        says: `${[...alone].map((host) => context.nameOf(host)).join(' and ')} each accepted updates alone, and one side’s updates are lost. The protocol assumes that a silent partner has crashed.`,
        because: index,
      }
  })
  return () => limit
}
