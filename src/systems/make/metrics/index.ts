import type { Metric } from '../../../simulation/trace/fold.ts'
import { byMake } from '../../../simulation/trace/job-instances.ts'
import { metricPerInstance } from '../../../simulation/trace/per-instance.ts'
import { MAKE_MACHINE_METRICS } from './make-machines.ts'
import { MAKE_METRICS } from './makes.ts'

/** With several instances, the other metrics are means. */
const COMBINED: Readonly<Record<string, 'sum' | 'max' | 'list'>> = {
  targetsRebuilt: 'sum',
  jobsMadeAgain: 'sum',
  jobsOnOneMachine: 'max',
  programState: 'list',
}

export const metrics: readonly Metric[] = [...MAKE_METRICS, ...MAKE_MACHINE_METRICS].map(
  ({ name, start }) => ({
    name,
    start: metricPerInstance(byMake, COMBINED[name] ?? 'mean', start),
  }),
)
