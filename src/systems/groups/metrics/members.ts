import type { FoldContext } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

/** The current value of the numeric variable `name`, by process. */
export function shownBy(context: FoldContext, name: string): ReadonlyMap<EntityId, number> {
  const values = new Map<EntityId, number>()
  context.on('change:value', ({ entity, after }) => {
    if (context.localName(entity) === name) values.set(context.parentOf(entity), after)
  })
  return values
}
