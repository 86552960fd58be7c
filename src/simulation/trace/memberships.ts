import type { FoldContext } from './fold.ts'
import type { EntityId } from './record.ts'

/** Each group's members: the union of all kernels' tables. */
export function memberships(context: FoldContext): ReadonlyMap<EntityId, ReadonlySet<EntityId>> {
  const members = new Map<EntityId, Set<EntityId>>()
  context.on('change:memberOf', ({ entity, before, after }) => {
    const process = context.parentOf(entity)
    if (before >= 0) members.get(before)?.delete(process)
    if (after < 0) return
    const now = members.get(after) ?? new Set()
    now.add(process)
    members.set(after, now)
  })
  return members
}
