import { defineMetrics } from '../../../simulation/metrics/reducers.ts'
import type { Metric } from '../../../simulation/trace/fold.ts'
import { DIRECTORY_METRICS } from './directories.ts'
import { transferKBps, transferMs } from './version-reads.ts'
import { VERSION_METRICS } from './versions.ts'

export const metrics: readonly Metric[] = [
  ...VERSION_METRICS,
  ...defineMetrics({ transferMs, transferKBps }),
  ...DIRECTORY_METRICS,
]
