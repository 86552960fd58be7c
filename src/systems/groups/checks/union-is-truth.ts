import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

export const unionIsTruth: Checker = {
  id: 'union-is-truth',
  label: 'the tables hold exactly the members',
  says: 'The union of the kernels’ tables is exactly the set of live members.',
  start(context, verdict) {
    const members = new Map<EntityId, EntityId>()
    /** The record at which each process has ended. */
    const gone = new Map<EntityId, number>()
    context.on('processDestroyed', ({ entity, index }) => gone.set(entity, index))
    context.on('change:memberOf', ({ entity, after, index }) => {
      verdict.exercised()
      const process = context.parentOf(entity)
      if (after < 0) return void members.delete(entity)
      members.set(entity, process)
      if (gone.has(process))
        verdict.broken(`${context.nameOf(process)} has ended, and joins a group.`, index)
    })
    return () => {
      for (const process of members.values())
        if (gone.has(process))
          verdict.broken(
            `${context.nameOf(process)} has terminated but is still in its kernel’s table.`,
            undefined,
            gone.get(process),
          )
    }
  },
}
