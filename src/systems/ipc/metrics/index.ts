import type { Metric } from '../../../simulation/trace/fold.ts'
import { BUDGET_METRICS } from './budget.ts'
import { EXCHANGE_METRICS } from './exchange.ts'
import { LIVENESS_METRICS } from './liveness.ts'
import { MOVE_METRICS } from './moves.ts'
import { PENALTY_METRICS } from './penalty.ts'
import { PROCESSOR_METRICS } from './processors.ts'
import { RECOVERY_METRICS } from './recovery.ts'

export const metrics: readonly Metric[] = [
  ...EXCHANGE_METRICS,
  ...PENALTY_METRICS,
  ...PROCESSOR_METRICS,
  ...BUDGET_METRICS,
  ...RECOVERY_METRICS,
  ...LIVENESS_METRICS,
  ...MOVE_METRICS,
]
