/** Evidence for the cases in which the file and directory servers guarantee nothing. */
import {
  DiskDamage,
  type EntityId,
  type FoldContext,
  type KnownLimit,
} from '../../../simulation/checks/api.ts'
import { FIRST_BLOCKS } from '../records.ts'

/** Whether a block of a directory's disk holds this name: its own block, or a commit block. */
export const holdsName =
  (name: number) =>
  (block: number): boolean =>
    block < FIRST_BLOCKS || block === FIRST_BLOCKS + name - 1

/** The loss of a server's disk, or of a block that holds the data concerned. A block torn by a crash is no excuse: recovery must cope with it. */
export function watchDiskDamage(
  context: FoldContext,
  which: 'found' | 'present' = 'found',
): (server: EntityId, holdsData: (block: number) => boolean) => KnownLimit | null {
  const damage = new DiskDamage(context, ['decayed', 'torn', 'replaced'])
  return (server, holdsData) => {
    const last = damage[which](server).findLast(({ block }) => block === null || holdsData(block))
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
