import { defineMetrics, maxOf, minOf } from '../../../simulation/metrics/reducers.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

export const RUN_SERVER_METRICS = defineMetrics({
  /** The highest score of a chosen host, KIPS · KB. */
  bestSuitability: maxOf('change:suitability', ({ after }) => Math.max(0, after)),

  /** The largest memory term in the score of a chosen host. */
  memoryCountedKB: maxOf('hostNamed', ({ countedKB }) => countedKB),

  /** The smallest set of candidates for any placement. */
  fewestAsGood: minOf('change:hostsAsGood', ({ after }) => after),

  /** Share of jobs started on the most used host. */
  busiestSharePercent(context) {
    const begun = new Map<EntityId, number>()
    let jobs = 0
    context.on('jobStarted', ({ entity }) => {
      // A processor has a new worker after each restart.
      const host = context.parentOf(entity)
      begun.set(host, (begun.get(host) ?? 0) + 1)
      jobs++
    })
    return () => (jobs === 0 ? null : (Math.max(...begun.values()) * 100) / jobs)
  },

  /** Share of jobs whose program was already in memory. */
  programCachedPercent(context) {
    let jobs = 0
    let loads = 0
    context.on('jobStarted', () => void jobs++)
    context.on('textLoaded', () => void loads++)
    // The last ones may still be loading.
    return () => (jobs === 0 ? null : (Math.max(0, jobs - loads) * 100) / jobs)
  },
})
