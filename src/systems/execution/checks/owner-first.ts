import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

/** Allowance for a context switch. */
const SWITCHING_NS = 2_000_000

export const ownerFirst: Checker = {
  id: 'owner-first',
  label: 'the owner has priority over guests',
  says: 'No guest program computes while one of the machine’s own processes is ready to run.',
  start(context, verdict) {
    const guests = new Set<EntityId>()
    const ready = new Map<EntityId, Map<EntityId, number>>()
    context.on('environmentMade', ({ entity }) => void guests.add(entity))
    context.on('change:state', ({ entity, after, time }) => {
      if (guests.has(entity)) return
      const host = context.parentOf(entity)
      const its = ready.get(host) ?? new Map<EntityId, number>()
      ready.set(host, its)
      if (after === 'ready') its.set(entity, time)
      else its.delete(entity)
    })
    const since = new Map<EntityId, number>()
    context.on('burstOpen', ({ entity, owner, time }) => {
      if (!guests.has(owner)) return
      verdict.exercised()
      since.set(entity, time)
    })
    context.on('burstClose', ({ entity, time, index }) => {
      const begun = since.get(entity)
      if (begun === undefined) return
      since.delete(entity)
      const waiting = [...(ready.get(context.parentOf(entity)) ?? [])]
      const late = waiting.find(([, from]) => time - Math.max(from, begun) > SWITCHING_NS)
      if (late)
        verdict.broken(
          `A guest had the processor, and ${context.nameOf(late[0])} was ready.`,
          index,
        )
    })
  },
}
