import type { Metric } from '../../../simulation/trace/fold.ts'
import { NOTATION_METRICS } from './notations.ts'
import { SERVER_METRICS } from './server.ts'

export const metrics: readonly Metric[] = [...SERVER_METRICS, ...NOTATION_METRICS]
