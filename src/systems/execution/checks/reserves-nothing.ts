import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

export const reservesNothing: Checker = {
  id: 'reserves-nothing',
  label: 'only the chosen host reserves a slot',
  says: 'A host that was not chosen reserves nothing for the program.',
  start(context, verdict) {
    const chosen = new Map<number, EntityId>()
    const kept = new Map<number, Set<EntityId>>()
    const keeps = (place: EntityId, program: number, index: number) =>
      verdict.broken(
        `${context.nameOf(place)} is reserved for program ${program}, whose user chose ${nameOf(program)}.`,
        index,
      )
    const nameOf = (program: number) => context.nameOf(chosen.get(program) as EntityId)
    context.on('hostChosen', ({ manager, program, index }) => {
      verdict.exercised()
      if (manager < 0) return
      chosen.set(program, context.parentOf(manager))
      for (const place of kept.get(program) ?? [])
        if (context.parentOf(place) !== chosen.get(program)) keeps(place, program, index)
    })
    context.on('change:placeFor', ({ entity, before, after, index }) => {
      if (before > 0) kept.get(before)?.delete(entity)
      if (after === 0) return
      kept.set(after, (kept.get(after) ?? new Set()).add(entity))
      const host = chosen.get(after)
      if (host !== undefined && context.parentOf(entity) !== host) keeps(entity, after, index)
    })
    context.on('processDestroyed', ({ entity }) => {
      for (const places of kept.values()) places.delete(entity)
    })
  },
}
