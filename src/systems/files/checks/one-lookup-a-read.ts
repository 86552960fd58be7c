import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { pageRequests } from './file-servers.ts'

/** Each read that a server receives is looked up once, so hits and misses add up to reads. */
export const oneLookupARead: Checker = {
  id: 'one-lookup-a-read',
  label: 'hits + misses = reads',
  says: 'Each successful read makes one cache lookup, and a write makes none.',
  start(context, verdict) {
    /** Each server’s current request. */
    const current = new Map<EntityId, { readonly exchange: EntityId; lookups: number }>()
    const answered = new Map<EntityId, number>()
    const requests = pageRequests(context)
    context.on('received', ({ entity, receiver }) =>
      current.set(receiver, { exchange: entity, lookups: 0 }),
    )
    context.on(['cacheHit', 'cacheMiss'], ({ entity }) => {
      const its = current.get(entity)
      if (its) its.lookups++
    })
    context.on('pageRefused', ({ entity }) => current.delete(entity))
    context.on('replied', ({ entity, replier }) => {
      const its = current.get(replier)
      if (its?.exchange === entity) answered.set(entity, its.lookups)
    })
    context.on('sendClose', ({ entity, result, index }) => {
      const lookups = answered.get(entity)
      answered.delete(entity)
      const begun = requests.get(context.parentOf(entity))
      if (lookups === undefined || !begun || result !== 'replied') return
      verdict.exercised()
      const expected = begun.bytes === null ? 1 : 0
      if (lookups !== expected)
        verdict.broken(
          `${context.nameOf(entity)} was looked up ${lookups} times, not ${expected}.`,
          index,
        )
    })
  },
}
