import { countOf, MEAN, metricsFor, summaryOf } from '../../../simulation/metrics/reducers.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

export const metrics = metricsFor(['layered-client'], {
  /** Mean time of the successful reads. */
  invocationMs: summaryOf(
    'lookupEnded',
    ({ durationUs, word }) => (word < 0 ? null : durationUs / 1000),
    MEAN,
  ),

  /** Times a process is scheduled, from the first read on. */
  contextSwitches(context) {
    const reads = countOf('lookupBegun')(context)
    return countOf(
      'burstOpen',
      ({ stage, time }) => reads(time) !== 0 && stage === 'switch',
    )(context)
  },

  /** Share of the successful reads' time spent in the host system's copies, system calls and process switches. */
  hostSharePercent(context) {
    let [current, host, total] = [0, 0, 0]
    context.on('layerCrossed', ({ durationUs, activity }) => {
      if (!['file service', 'slow daemon'].includes(activity)) current += durationUs
    })
    context.on('lookupEnded', ({ durationUs, word }) => {
      if (word >= 0) {
        host += current
        total += durationUs
      }
      current = 0
    })
    return () => (total > 0 ? (100 * host) / total : null)
  },

  /** Services still running at the end; daemons and clients are not counted. */
  processesAlive(context) {
    const alive = new Set<EntityId>()
    context.on('processCreated', ({ entity, program }) => {
      if (program.endsWith('-service')) alive.add(entity)
    })
    context.on('processDestroyed', ({ entity }) => alive.delete(entity))
    return () => alive.size
  },
})
