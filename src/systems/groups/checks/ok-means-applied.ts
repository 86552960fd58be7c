import { type Checker, type EntityId, groupSends } from '../../../simulation/checks/api.ts'

export const okMeansApplied: Checker = {
  id: 'ok-means-applied',
  label: 'OK means that a replica has applied it',
  says: 'A group Send of an update succeeds only after at least one replica has applied that update.',
  added: true,
  start(context, verdict) {
    const sends = groupSends(context)
    const serving = new Map<EntityId, EntityId>()
    const applied = new Set<EntityId | undefined>()
    context.on('received', ({ entity, receiver }) => serving.set(receiver, entity))
    context.on('updateApplied', ({ entity }) => applied.add(serving.get(entity)))
    context.on('sendClose', ({ entity, result, index }) => {
      if (result !== 'replied' || !sends.has(entity)) return
      verdict.exercised()
      if (applied.has(entity)) return
      verdict.broken(
        `${context.nameOf(entity)} succeeded before any replica had applied it.`,
        index,
      )
    })
  },
}
