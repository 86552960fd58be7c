/** Tracks name ownership. A crashed server owns nothing. */
import type { EntityId, FoldContext } from '../../../simulation/checks/api.ts'

/** Maps each name to its owners and when they acquired it, ns. */
export function namesHeld(
  context: FoldContext,
): ReadonlyMap<number, ReadonlyMap<EntityId, number>> {
  const held = new Map<number, Map<EntityId, number>>()
  context.on('nameHeld', ({ entity, time, entry, isManager }) => {
    const by = held.get(entry) ?? new Map<EntityId, number>()
    held.set(entry, by)
    if (isManager) by.set(entity, time)
    else by.delete(entity)
  })
  context.on('processDestroyed', ({ entity }) => {
    for (const by of held.values()) by.delete(entity)
  })
  return held
}
