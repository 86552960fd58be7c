import { countOf, metricsFor } from '../../../simulation/metrics/reducers.ts'
import { metricPerInstance, programOf } from '../../../simulation/trace/per-instance.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { BY_HAND } from '../records.ts'

export const metrics = metricsFor(['booking-clerk'], {
  /** Commits acknowledged to a clerk. */
  commits: countOf('bookingEnded', ({ outcome }) => outcome === 'committed'),
  /** Attempts that failed validation. */
  aborts: countOf('bookingEnded', ({ outcome }) => outcome === 'conflict'),

  /** Pages copied into the clerks' versions. */
  pagesCopied: countOf(
    'treeFlagged',
    ({ client, pages }, context) =>
      client >= 0 &&
      pages.includes(' C ') &&
      programOf(context, client)?.program === 'booking-clerk',
  ),

  /** The share of comparisons with a concurrent commit that found a conflict. */
  conflictPercent(context) {
    let [comparisons, conflicts] = [0, 0]
    context.on('treeOvertaken', () => comparisons++)
    context.on('treeConflict', () => conflicts++)
    return () => (comparisons > 0 ? (100 * conflicts) / comparisons : null)
  },

  /** Acknowledged increments that the final audit does not find, on pages that were never removed. Null unless the audit finishes. */
  lostUpdates: metricPerInstance(
    { 'booking-clerk': 'server', 'booking-auditor': 'server' },
    'sum',
    (context) => {
      const written = new Map<EntityId, number[]>()
      const sold = new Map<number, number>()
      let audit: { entity: EntityId; sold: Map<number, number> } | undefined
      let lost = 0
      let isAudited = false
      context.on('bookingBegun', ({ entity, round }) => {
        if (round !== BY_HAND) written.set(entity, [])
        if (round === 0) audit = { entity, sold: new Map(sold) }
      })
      context.on('bookingWrote', ({ entity, page, value }) =>
        value === 0 || !written.has(entity)
          ? sold.set(page, Number.NEGATIVE_INFINITY)
          : written.get(entity)?.push(page),
      )
      context.on('bookingEnded', ({ entity, outcome }) => {
        if (outcome === 'audited') isAudited = true
        if (outcome === 'committed')
          for (const page of written.get(entity) ?? []) sold.set(page, (sold.get(page) ?? 0) + 1)
      })
      context.on('bookingRead', ({ entity, page, value }) => {
        if (entity === audit?.entity) lost += Math.max(0, (audit.sold.get(page) ?? 0) - value)
      })
      return () => (isAudited ? lost : null)
    },
  ),
})
