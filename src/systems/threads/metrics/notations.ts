import { countOf, defineMetrics, meanOf, metricsFor } from '../../../simulation/metrics/reducers.ts'
import type { Metric } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

export const NOTATION_METRICS: readonly Metric[] = [
  ...defineMetrics({
    /** Found by a sweep over the grain size. */
    grainAtBreakEven: () => () => null,
  }),
  ...metricsFor(['parallel-sum'], {
    /** Takes from an empty buffer. */
    underflows: countOf('itemCount', ({ items }) => items < 0),
    /** Context switches on all processors. */
    contextSwitches: countOf('burstOpen', ({ stage }) => stage === 'switch'),

    /** Total duration of the threads' waits on locks, conditions, semaphores and entries, if the program finishes. */
    waitMs(context) {
      const since = new Map<EntityId, number>()
      let total = 0
      let hasFinished = false
      context.on(['parallelBegun', 'parallelEnded'], ({ type }) => {
        hasFinished = type === 'parallelEnded'
      })
      context.on(['threadActivity', 'processDestroyed'], (record) => {
        const { entity, time } = record
        total += time - (since.get(entity) ?? time)
        if (record.type === 'threadActivity' && record.activity === 'waiting')
          since.set(entity, time)
        else since.delete(entity)
      })
      return () => (hasFinished ? total / 1e6 : null)
    },

    /** Threads that touched one buffer. A restarted program has a new buffer, so the largest count is taken. */
    bufferUsers(context) {
      const users = new Map<EntityId, Set<EntityId>>()
      context.on('sectionEntered', ({ owner, entity }) => {
        users.set(owner, (users.get(owner) ?? new Set<EntityId>()).add(entity))
      })
      return () => Math.max(0, ...[...users.values()].map(({ size }) => size))
    },

    /** Time of the sequential tree sum divided by that of the parallel one. */
    speedupRatio(context) {
      const sequential = new Map<EntityId, number>()
      context.on('parallelBegun', ({ entity, sequentialUs }) =>
        sequential.set(entity, sequentialUs),
      )
      const mean = meanOf(
        'parallelEnded',
        ({ entity, durationUs }) => (sequential.get(entity) ?? 0) / durationUs,
      )(context)
      return (endNs) => mean(endNs) || null
    },
  }),
]
