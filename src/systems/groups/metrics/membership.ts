/** Membership traffic and staleness. */
import { countOf, defineMetrics } from '../../../simulation/metrics/reducers.ts'
import { memberships } from '../../../simulation/trace/memberships.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { shownBy } from './members.ts'

export const MEMBERSHIP_METRICS = defineMetrics({
  /** Membership frames after the first crash, or in total without a crash. */
  membershipFrames(context) {
    let count = 0
    let crashed = false
    context.on('crash', () => {
      if (!crashed) count = 0
      crashed = true
    })
    context.on('packetOut', ({ packetType }) => {
      if (packetType === 'GROUP-QUERY' || packetType === 'GROUP-HERE') count++
    })
    return () => count
  },

  /** Most groups that were founded under one identifier while it had members. */
  groupsPerId(context) {
    const founded = new Map<EntityId, number>()
    context.on('groupCreated', ({ entity }) => {
      founded.set(entity, (founded.get(entity) ?? 0) + 1)
    })
    return () => Math.max(0, ...founded.values())
  },

  /** Processes that were not let into a group. */
  deniedJoins: countOf('joinRefused'),

  /** Entries of the founders’ own lists for which there is no member any more; none if every list is lost. */
  staleListEntries(context) {
    const lists = shownBy(context, 'list')
    const members = memberships(context)
    const groups = new Map<EntityId, EntityId>()
    context.on('groupCreated', ({ entity, creator }) => groups.set(creator, entity))
    const ended = new Set<EntityId>()
    context.on('processDestroyed', ({ entity }) => ended.add(entity))
    return () => {
      const kept = [...lists].filter(([founder]) => !ended.has(founder))
      if (kept.length === 0 && lists.size > 0) return null
      let stale = 0
      for (const [founder, entries] of kept) {
        const now = members.get(groups.get(founder) ?? -1) ?? new Set<EntityId>()
        stale += Math.max(0, entries - [...now].filter((each) => each !== founder).length)
      }
      return stale
    }
  },
})
