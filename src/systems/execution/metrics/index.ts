import type { Metric } from '../../../simulation/trace/fold.ts'
import { HOST_METRICS } from './hosts.ts'
import { POOL_METRICS } from './pool.ts'
import { REMOTE_PROGRAM_METRICS } from './remote-programs.ts'
import { RUN_SERVER_METRICS } from './run-server.ts'

export const metrics: readonly Metric[] = [
  ...HOST_METRICS,
  ...POOL_METRICS,
  ...RUN_SERVER_METRICS,
  ...REMOTE_PROGRAM_METRICS,
]
