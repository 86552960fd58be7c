import type { Metric } from '../../../simulation/trace/fold.ts'
import { GROUP_METRICS } from './groups.ts'
import { JOB_METRICS } from './jobs.ts'
import { MEMBERSHIP_METRICS } from './membership.ts'

export const metrics: readonly Metric[] = [...GROUP_METRICS, ...MEMBERSHIP_METRICS, ...JOB_METRICS]
