import { defineMetrics } from '../../../simulation/metrics/reducers.ts'
import type { Metric } from '../../../simulation/trace/fold.ts'
import { COST_METRICS } from './commit-costs.ts'
import { COMMITMENT_METRICS } from './commitment.ts'
import { NESTING_METRICS } from './nesting.ts'
import { balanceErrorUnits, recoveredState, recoveryMs } from './recovered-state.ts'
import { RECOVERY_METRICS } from './recovery-management.ts'
import { TRANSACTION_METRICS } from './transactions.ts'

export const metrics: readonly Metric[] = [
  ...COMMITMENT_METRICS,
  ...defineMetrics({ recoveredState, balanceErrorUnits, recoveryMs }),
  ...TRANSACTION_METRICS,
  ...COST_METRICS,
  ...NESTING_METRICS,
  ...RECOVERY_METRICS,
]
