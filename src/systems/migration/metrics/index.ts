import type { Metric } from '../../../simulation/trace/fold.ts'
import { MIGRATION_METRICS } from './migration.ts'

export const metrics: readonly Metric[] = [...MIGRATION_METRICS]
