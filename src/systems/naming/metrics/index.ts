import type { Metric } from '../../../simulation/trace/fold.ts'
import { NAME_METRICS } from './names.ts'

export const metrics: readonly Metric[] = [...NAME_METRICS]
