import type { Checker, EntityId, RecordIndex } from '../../../simulation/checks/api.ts'

export const bufferBounds: Checker = {
  id: 'buffer-bounds',
  label: 'no overflow or underflow',
  says: 'A buffer never holds more records than its capacity, and nothing is taken from an empty one.',
  start(context, verdict) {
    // A thread that enters the monitor to take from an empty buffer can no longer avoid the underflow.
    const entered = new Map<EntityId, RecordIndex>()
    let changed = 0
    context.on('sectionEntered', ({ entity, index }) => entered.set(entity, index))
    context.on(['pipeLevel', 'itemCount'], ({ entity, items, capacity, index }) => {
      verdict.exercised()
      const since = Math.max(changed, entered.get(entity) ?? index)
      changed = index
      if (items < 0)
        verdict.broken(`${context.nameOf(entity)} takes from an empty buffer.`, index, since)
      if (items > capacity)
        verdict.broken(
          `${context.nameOf(entity)} holds ${items} records, with room for ${capacity}.`,
          index,
        )
    })
  },
}
