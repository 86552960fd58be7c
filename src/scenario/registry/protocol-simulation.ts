/** Replaces simulation.ts in the simulator of a Python lesson, which uses none of the systems. */

import { COMMON_METRICS } from '../../simulation/metrics/common-metrics.ts'
import type { Registry } from '../runner/registry.ts'

export const WHOLE: Pick<Registry, 'common'> = { common: { checkers: [], metrics: COMMON_METRICS } }
