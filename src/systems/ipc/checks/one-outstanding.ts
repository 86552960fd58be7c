import { type Checker, type EntityId, openExchanges } from '../../../simulation/checks/api.ts'

/** A Send blocks its process, so no process has two. */
export const oneOutstanding: Checker = {
  id: 'one-outstanding',
  label: 'one Send at a time',
  says: 'A process never has more than one Send under way.',
  start(context, verdict) {
    const latest = new Map<EntityId, EntityId>()
    const open = openExchanges(context, ({ entity, index }, process) => {
      verdict.exercised()
      const before = latest.get(process)
      latest.set(process, entity)
      if (before === undefined || !open.has(before)) return
      verdict.broken(
        `${context.nameOf(process)} began ${context.nameOf(entity)} while ${context.nameOf(before)} was under way.`,
        index,
      )
    })
  },
}
