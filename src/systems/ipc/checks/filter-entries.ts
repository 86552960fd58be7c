import type { EntityId, FoldContext } from '../../../simulation/checks/api.ts'

export interface FilterEntries {
  /** Requests whose entry was removed after their receiver had answered, forwarded or died. */
  readonly forgotten: ReadonlySet<EntityId>
  /** Requests whose entry was removed while a process still had them. Nothing excuses a second copy of these. */
  readonly dropped: ReadonlySet<EntityId>
  /** Requests that were accepted as new although the kernel still had an entry for them. */
  readonly unrecognised: ReadonlySet<EntityId>
}

/** What has become of each request's entry in the duplicate filter. */
export function watchFilterEntries(context: FoldContext): FilterEntries {
  const forgotten = new Set<EntityId>()
  const dropped = new Set<EntityId>()
  const unrecognised = new Set<EntityId>()
  const holders = new Map<EntityId, EntityId>()
  const entries = new Map<string, number>()
  context.on(['queued', 'received'], ({ entity, receiver }) => holders.set(entity, receiver))
  context.on(['replied', 'forwarded', 'orphanEnded'], ({ entity }) => holders.delete(entity))
  context.on('processDestroyed', ({ entity }) => {
    for (const [exchange, holder] of holders) if (holder === entity) holders.delete(exchange)
  })
  context.on('change:alienFor', ({ entity, before, after }) => {
    const count = (exchange: EntityId, by: number): number => {
      const key = `${context.parentOf(entity)} ${exchange}`
      const total = (entries.get(key) ?? 0) + by
      if (total > 0) entries.set(key, total)
      else entries.delete(key)
      return total
    }
    const left = before >= 0 ? count(before, -1) : 0
    if (after >= 0) {
      if (count(after, 1) > 1) unrecognised.add(after)
    } else if (!holders.has(before)) forgotten.add(before)
    else if (left <= 0) dropped.add(before)
  })
  return { forgotten, dropped, unrecognised }
}
