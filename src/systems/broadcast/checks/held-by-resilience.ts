import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { resilienceOf } from './group-limits.ts'

/** `noun` is the lesson's word for a member. A view that is too small for all the copies needs all of its members. */
const countCopies =
  (noun: string): Checker['start'] =>
  (context, verdict) => {
    /** By sequence number and message. */
    const holders = new Map<string, Set<EntityId>>()
    const copyOf = new Map<string, string>()
    const hosts = new Set<EntityId>()
    const viewSizes = new Map<EntityId, number>()
    /** The smallest view in which each numbered message has been delivered. */
    const smallest = new Map<string, number>()
    context.on('joined', ({ member }) => void hosts.add(context.parentOf(member)))
    context.on('held', ({ entity, sequence, message }) => {
      const copy = `${sequence} ${message}`
      copyOf.set(`${entity} ${message}`, copy)
      holders.set(copy, (holders.get(copy) ?? new Set<EntityId>()).add(entity))
    })
    context.on('installed', ({ entity, members }) => void viewSizes.set(entity, members))
    context.on('logged', ({ entity, position, message, index }) => {
      const copy = copyOf.get(`${entity} ${message}`)
      // An unordered group keeps no histories.
      if (copy === undefined) return
      verdict.exercised()
      const size = Math.min(viewSizes.get(entity) ?? hosts.size, smallest.get(copy) ?? hosts.size)
      smallest.set(copy, size)
      const needed = Math.min(resilienceOf(context, entity) + 1, size)
      const holding = holders.get(copy)?.size ?? 0
      if (holding >= needed) return
      const many = holding === 1 ? `one ${noun}` : `${holding} ${noun}s`
      verdict.broken(
        `${context.nameOf(entity)} delivered number ${position} when ${many} held it, of ${needed} that must.`,
        index,
      )
    })
  }

export const heldByResilience: Checker = {
  id: 'held-by-resilience',
  label: 'L + 1 copies before delivery',
  says: 'Before a site delivers a message, L + 1 sites hold it in their histories, or all sites of a smaller ring.',
  start: countCopies('site'),
}

export const storedBeforeDelivery: Checker = {
  id: 'stored-before-delivery',
  label: 'r + 1 copies before delivery',
  says: 'Nobody delivers a message before r + 1 members have it, or all members of a smaller view.',
  added: true,
  start: countCopies('member'),
}
