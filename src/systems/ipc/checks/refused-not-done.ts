import { type Checker, type EntityId, isSend, outcomeOf } from '../../../simulation/checks/api.ts'

/** Covers executions both before and after the rejection. */
export const refusedNotDone: Checker = {
  id: 'refused-not-done',
  label: 'a rejected request is never executed',
  says: 'If a client is told that its request was not executed, it has not been and never will be.',
  start(context, verdict) {
    const done = new Map<EntityId, EntityId>()
    const refused = new Set<EntityId>()
    const broken = (exchange: EntityId, by: EntityId, index: number) =>
      verdict.broken(
        `${context.nameOf(exchange)} was reported as not executed, but ${context.nameOf(by)} executed it.`,
        index,
      )
    context.on('executed', ({ entity, server, index }) => {
      done.set(entity, server)
      if (refused.has(entity)) broken(entity, server, index)
    })
    context.on('sendClose', ({ entity, result, index }) => {
      if (outcomeOf(result) !== 'surely-not-executed' || !isSend(context, entity)) return
      verdict.exercised()
      refused.add(entity)
      const by = done.get(entity)
      if (by !== undefined) broken(entity, by, index)
    })
  },
}
