/** Tracks group Sends and group membership for checkers. */
import { EntityType } from '../trace/entities.ts'
import type { FoldContext } from '../trace/fold.ts'
import type { EntityId } from '../trace/record.ts'
import { isSend } from './sends.ts'

/** Maps each group Send to its group. Queries about a group are excluded. */
export function groupSends(context: FoldContext): ReadonlyMap<EntityId, EntityId> {
  const sends = new Map<EntityId, EntityId>()
  context.on('sendOpen', ({ entity, destination }) => {
    if (
      destination >= 0 &&
      context.typeOf(destination) === EntityType.group &&
      isSend(context, entity)
    )
      sends.set(entity, destination)
  })
  return sends
}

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
