import type { Metric } from '../../../simulation/trace/fold.ts'
import { byPipeline } from '../../../simulation/trace/job-instances.ts'
import { metricPerInstance } from '../../../simulation/trace/per-instance.ts'
import { PIPELINE_METRICS } from './pipelines.ts'

/** With several instances, the other metrics are means. */
const COMBINED: Readonly<Record<string, 'sum' | 'max' | 'list'>> = {
  recordsLost: 'sum',
  outputState: 'list',
}

export const metrics: readonly Metric[] = PIPELINE_METRICS.map(({ name, start }) => ({
  name,
  start: metricPerInstance(byPipeline, COMBINED[name] ?? 'mean', start),
}))
