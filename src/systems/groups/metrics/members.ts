import type { FoldContext } from '../../../trace/fold.ts'
import type { EntityId } from '../../../trace/record.ts'

/** Members of each group, by group. */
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

/** The current value of the numeric variable `name`, by process. */
export function shownBy(context: FoldContext, name: string): ReadonlyMap<EntityId, number> {
  const values = new Map<EntityId, number>()
  context.on('change:value', ({ entity, after }) => {
    if (context.localName(entity) === name) values.set(context.parentOf(entity), after)
  })
  return values
}
