import type { Emission, FoldContext, Metric } from '../../../trace/fold.ts'
import { Kind } from '../../../trace/kinds.ts'
import { metricPerInstance, programOf } from '../../../trace/per-instance.ts'
import type { EntityId } from '../../../trace/record.ts'
import { ATTEMPT_ENDS } from '../records.ts'

const programs = ['booking-clerk']

function counting(
  name: string,
  kind: number,
  counts: (at: Emission, context: FoldContext) => boolean,
): Metric {
  return {
    name,
    programs,
    start(context) {
      let count = 0
      context.observe([kind], (at) => {
        if (counts(at, context)) count++
      })
      return () => count
    },
  }
}

/** Commits acknowledged to a clerk. */
const commits = counting('commits', Kind.bookingEnded, ({ a }) => ATTEMPT_ENDS[a] === 'committed')
/** Attempts that failed validation. */
const aborts = counting('aborts', Kind.bookingEnded, ({ a }) => ATTEMPT_ENDS[a] === 'conflict')
/** Pages copied into the clerks' versions. */
const pagesCopied = counting(
  'pagesCopied',
  Kind.treeFlagged,
  ({ a, b }, context) =>
    a >= 0 &&
    context.stringOf(b).includes(' C ') &&
    programOf(context, a)?.program === 'booking-clerk',
)

/** The share of comparisons with a concurrent commit that found a conflict. */
const conflictPercent: Metric = {
  name: 'conflictPercent',
  programs,
  start(context) {
    let [comparisons, conflicts] = [0, 0]
    context.observe([Kind.treeOvertaken], () => comparisons++)
    context.observe([Kind.treeConflict], () => conflicts++)
    return () => (comparisons > 0 ? (100 * conflicts) / comparisons : null)
  },
}

/** Acknowledged increments that the final audit does not find, on pages that were never removed. */
const lostUpdates = metricPerInstance(
  { 'booking-clerk': 'server', 'booking-auditor': 'server' },
  'sum',
  {
    name: 'lostUpdates',
    programs,
    start(context) {
      const written = new Map<EntityId, number[]>()
      const sold = new Map<number, number>()
      let audit: { entity: EntityId; sold: Map<number, number> } | undefined
      let lost: number | null = null
      context.observe([Kind.bookingBegun], ({ entity, a }) => {
        written.set(entity, [])
        if (a === 0) audit = { entity, sold: new Map(sold) }
      })
      context.observe([Kind.bookingWrote], ({ entity, a, b }) =>
        b === 0 ? sold.set(a, Number.NEGATIVE_INFINITY) : written.get(entity)?.push(a),
      )
      context.observe([Kind.bookingEnded], ({ entity, a }) => {
        if (ATTEMPT_ENDS[a] === 'committed')
          for (const page of written.get(entity) ?? []) sold.set(page, (sold.get(page) ?? 0) + 1)
      })
      context.observe([Kind.bookingRead], ({ entity, a, b }) => {
        if (entity === audit?.entity) lost = (lost ?? 0) + Math.max(0, (audit.sold.get(a) ?? 0) - b)
      })
      return () => lost
    },
  },
)

export const metrics: readonly Metric[] = [
  commits,
  aborts,
  pagesCopied,
  conflictPercent,
  lostUpdates,
]
