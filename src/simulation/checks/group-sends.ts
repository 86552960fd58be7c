/** Tracks group Sends for checkers. */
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
