/** Metrics of the processor pool. */

import { countOf, defineMetrics, MEAN, summaryOf } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import { IDLE_KINDS, IdleProcessors } from '../../../simulation/trace/idle-processors.ts'
import { byPool } from '../../../simulation/trace/job-instances.ts'
import { metricPerInstance } from '../../../simulation/trace/per-instance.ts'

/** Nearest-rank percentile. */
function quantile(values: readonly number[], percent: number): number | null {
  const sorted = [...values].sort((x, y) => x - y)
  return sorted[Math.ceil((sorted.length * percent) / 100) - 1] ?? null
}

interface Responses {
  /** Response times, s. */
  readonly ended: readonly number[]
  /** Ages of unfinished jobs, s. */
  readonly open: readonly number[]
}

/** Excludes rejected jobs. */
function responses(context: FoldContext): (endNs: number) => Responses {
  const since = new Map<number, number>()
  const seconds: number[] = []
  context.on('jobSubmitted', ({ job, time }) => {
    if (time >= context.warmUpNs) since.set(job, time)
  })
  context.on('jobRefused', ({ job }) => void since.delete(job))
  context.on('jobFinished', ({ job, time }) => {
    const submitted = since.get(job)
    if (submitted === undefined) return
    seconds.push((time - submitted) / 1e9)
    since.delete(job)
  })
  return (endNs) => ({
    ended: seconds,
    open: [...since.values()].map((time) => (endNs - time) / 1e9),
  })
}

/** Omitting unfinished jobs would drop the slowest ones, but their ages alone measure nothing. */
function atLeast(context: FoldContext): (endNs: number) => number[] {
  const all = responses(context)
  return (endNs) => {
    const { ended, open } = all(endNs)
    return ended.length === 0 ? [] : [...ended, ...open]
  }
}

export const POOL_METRICS = defineMetrics({
  /** Mean response time of the jobs that were not rejected; a lower bound if some are unfinished, and no value if all are. */
  responseSeconds: metricPerInstance(byPool, 'mean', (context) => {
    const all = atLeast(context)
    return (endNs) => MEAN(all(endNs))
  }),

  /** 95th-percentile response time; also a lower bound. */
  responseP95Seconds: metricPerInstance(byPool, 'max', (context) => {
    const all = atLeast(context)
    return (endNs) => quantile(all(endNs), 95)
  }),

  /** Running, queued or lost at the end of the run. */
  jobsOpen: metricPerInstance(byPool, 'sum', (context) => {
    const all = responses(context)
    return (endNs) => all(endNs).open.length
  }),

  /** 95th-percentile time from a keystroke to its echo. */
  keystrokeP95Ms: summaryOf(
    'keystrokeEchoed',
    ({ latencyUs }) => latencyUs / 1e3,
    (millis) => quantile(millis, 95),
  ),

  /** Share of the run in which a processor is idle while a job waits. */
  idleWhileQueuedPercent: metricPerInstance(byPool, 'mean', (context) => {
    const state = new IdleProcessors(context)
    let wasted = 0
    context.on(IDLE_KINDS, (record) => {
      const before = state.wastedSinceNs
      state.take(record)
      if (before !== null && state.wastedSinceNs === null) wasted += record.time - before
    })
    return (endNs) => {
      const open = state.wastedSinceNs === null ? 0 : endNs - state.wastedSinceNs
      return endNs === 0 ? 0 : ((wasted + open) * 100) / endNs
    }
  }),

  /** Submissions that failed or timed out. */
  jobsRefused: countOf('jobRefused'),
})
