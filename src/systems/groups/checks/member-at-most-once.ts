import {
  type Checker,
  type EntityId,
  type FoldContext,
  groupSends,
} from '../../../simulation/checks/api.ts'

/** When the duplicate filter on a member's host last forgot the sender of an exchange, ns; -1 if never. */
function filterExpiries(context: FoldContext): (member: EntityId, exchange: EntityId) => number {
  const repliedAt = new Map<EntityId, number>()
  const expiredAt = new Map<string, number>()
  const key = (onHost: EntityId, exchange: EntityId): string =>
    `${context.parentOf(onHost)} ${context.parentOf(exchange)}`
  context.on('change:alienState', ({ entity, time, after }) => {
    if (after === 'replied') repliedAt.set(entity, time)
    else repliedAt.delete(entity)
  })
  // The entry of a declined request has no timer. It expires when a full pool frees it for another sender.
  const freed = new Map<EntityId, { time: number; exchange: EntityId }>()
  context.on('change:alienFor', ({ entity, time, before, after }) => {
    const [kernel, last] = [context.parentOf(entity), freed.get(entity)]
    if (after >= 0) {
      if (last?.time === time) expiredAt.set(key(kernel, last.exchange), time)
      return
    }
    freed.set(entity, { time, exchange: before })
    if (time > (repliedAt.get(entity) ?? time)) expiredAt.set(key(kernel, before), time)
  })
  return (member, exchange) => expiredAt.get(key(member, exchange)) ?? -1
}

export const memberAtMostOnce: Checker = {
  id: 'member-at-most-once',
  label: 'at-most-once delivery to each member',
  says: 'Each member receives a group Send at most once, provided that duplicates arrive before the duplicate filter’s entry expires.',
  start(context, verdict) {
    const sends = groupSends(context)
    const expiredAt = filterExpiries(context)
    const receivedAt = new Map<string, number>()
    context.on('received', ({ entity, time, receiver, index }) => {
      if (!sends.has(entity)) return
      verdict.exercised()
      const key = `${entity} ${receiver}`
      const earlier = receivedAt.get(key)
      receivedAt.set(key, time)
      if (earlier === undefined) return
      const says = `${context.nameOf(receiver)} received ${context.nameOf(entity)} again.`
      if (expiredAt(receiver, entity) < earlier) return verdict.broken(says, index)
      verdict.assumptionFailed({
        limit: 'filter-entry-expired',
        says: `${says} The duplicate arrived after ${context.nameOf(context.parentOf(receiver))}’s filter entry had expired.`,
        because: index,
      })
    })
  },
}
