import type { Metric } from '../../../simulation/trace/fold.ts'
import { ORDERING_METRICS } from './ordering.ts'
import { TOKEN_SITE_METRICS } from './token-site.ts'

export const metrics: readonly Metric[] = [...ORDERING_METRICS, ...TOKEN_SITE_METRICS]
