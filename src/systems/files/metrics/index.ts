import { defineMetrics } from '../../../simulation/metrics/reducers.ts'
import type { Metric } from '../../../simulation/trace/fold.ts'
import { CLIENT_CACHE_METRICS } from './client-caches.ts'
import { FILE_SERVER_METRICS } from './file-servers.ts'
import { FILE_METRICS } from './files.ts'
import { readMs, storeMs, writeMs } from './reads-and-writes.ts'

export const metrics: readonly Metric[] = [
  ...FILE_METRICS,
  ...defineMetrics({ readMs, writeMs, storeMs }),
  ...FILE_SERVER_METRICS,
  ...CLIENT_CACHE_METRICS,
]
