import type { Metric } from '../../../simulation/trace/fold.ts'
import { ETHERNET_METRICS } from './ethernet.ts'

export const metrics: readonly Metric[] = [...ETHERNET_METRICS]
