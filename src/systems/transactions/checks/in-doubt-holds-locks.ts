import type { BranchState, Checker, EntityId, FoldContext } from '../../../simulation/checks/api.ts'
import { LogFailures } from './log-failures.ts'

/**
 * Whether the holder of an exclusive lock has written its item. A site with a buffer pool takes such a lock for a read
 * too, and rightly does not take it again after a crash. Elsewhere only a write takes one.
 */
function watchWrites(context: FoldContext): (lock: EntityId, branch: EntityId) => boolean {
  const poolHosts = new Set<EntityId>()
  const holders = new Map<string, EntityId>()
  const written = new Set<string>()
  const itemOf = (lock: EntityId): string => `${context.parentOf(lock)} ${context.localName(lock)}`
  context.on('processCreated', ({ entity, program }) => {
    if (program === 'variant-participant') poolHosts.add(context.parentOf(entity))
  })
  context.on('change:lockHolder', ({ entity, after }) => holders.set(itemOf(entity), after))
  context.on('pageUpdated', ({ entity, page }) => {
    const item = `${context.parentOf(entity)} page${page}`
    written.add(`${item} ${holders.get(item)}`)
  })
  return (lock, branch) =>
    !poolHosts.has(context.parentOf(lock)) || written.has(`${itemOf(lock)} ${branch}`)
}

export const inDoubtHoldsLocks: Checker = {
  id: 'in-doubt-holds-locks',
  label: 'locks are held while in doubt',
  says: 'No other transaction reads or locks an item that an in-doubt transaction has written.',
  start(context, verdict) {
    const logs = new LogFailures(context)
    const hasWritten = watchWrites(context)
    const states = new Map<EntityId, BranchState>()
    /** The last exclusive holder of each lock. */
    const holders = new Map<EntityId, EntityId>()
    const latest = new Map<EntityId, EntityId>()
    context.on('lockShared', ({ entity }) => holders.delete(entity))
    context.on('lockUpgraded', ({ entity }) => holders.set(entity, latest.get(entity) ?? -1))
    context.on('change:branchState', ({ entity, after }) => {
      states.set(entity, after)
      if (after === 'prepared') verdict.exercised()
    })
    context.on('change:lockHolder', ({ entity, after, index }) => {
      const before = holders.get(entity)
      if (
        before !== undefined &&
        after >= 0 &&
        after !== before &&
        states.get(before) === 'prepared' &&
        hasWritten(entity, before)
      )
        logs.report(
          verdict,
          before,
          `${context.nameOf(after)} gets ${context.nameOf(entity)} while ${context.nameOf(before)} is in doubt.`,
          index,
        )
      latest.set(entity, after)
      if (after >= 0) holders.set(entity, after)
    })
    context.on('itemSeen', ({ entity, reader, index }) => {
      const holder = holders.get(entity)
      if (holder === undefined || states.get(holder) !== 'prepared' || !hasWritten(entity, holder))
        return
      logs.report(
        verdict,
        holder,
        `${context.nameOf(reader)} sees what ${context.nameOf(entity)} guards while ${context.nameOf(holder)} is in doubt.`,
        index,
      )
    })
  },
}
