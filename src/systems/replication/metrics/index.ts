import type { Metric } from '../../../simulation/trace/fold.ts'
import { COPY_METRICS } from './copies.ts'

export const metrics: readonly Metric[] = [...COPY_METRICS]
