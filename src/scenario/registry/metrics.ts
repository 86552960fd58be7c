/** Every metric that one run gives, by name. The runner adds `invariantViolations`, which is the checkers'. */

import { bufferPeak } from '../../simulation/metrics/buffer-peak.ts'
import { COMMON_METRICS } from '../../simulation/metrics/common-metrics.ts'
import { frameMicros } from '../../simulation/metrics/machines.ts'
import { defineMetrics } from '../../simulation/metrics/reducers.ts'
import { staleReads } from '../../simulation/metrics/stale-reads.ts'
import type { Metric } from '../../simulation/trace/fold.ts'
import { metrics } from './generated/metrics.ts'

export const SHARED_METRICS: readonly Metric[] = [
  ...COMMON_METRICS,
  ...defineMetrics({ frameMicros, bufferPeak, staleReads }),
]
export const ALL_METRICS: readonly Metric[] = [...SHARED_METRICS, ...Object.values(metrics).flat()]

export const METRICS: Readonly<Record<string, Metric>> = Object.fromEntries(
  ALL_METRICS.map(({ name }) => [name, definitionFor(name)]),
)

function definitionFor(name: string): Metric {
  const all = ALL_METRICS.filter((metric) => metric.name === name)
  return {
    name,
    appliesTo: (setup) => all.some(({ appliesTo }) => appliesTo?.(setup) ?? true),
    start(context) {
      const running = Object.values(context.setup.programs ?? {}).map(({ program }) => program)
      const metric =
        all.find(({ programs }) => programs?.some((each) => running.includes(each))) ??
        all.find(({ programs }) => !programs)
      return metric?.start(context) ?? (() => null)
    },
  }
}
