import { defineMetrics } from '../../../simulation/metrics/reducers.ts'
import { diskOps, stablePutMs } from './stable-storage.ts'

export const metrics = defineMetrics({ stablePutMs, diskOps })
