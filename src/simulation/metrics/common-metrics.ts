import {
  bytesOnWire,
  collisions,
  cpuBusyMs,
  framesLost,
  framesSent,
  simulatedMs,
} from './machines.ts'
import { defineMetrics } from './reducers.ts'

export const COMMON_METRICS = defineMetrics({
  simulatedMs,
  framesSent,
  framesLost,
  bytesOnWire,
  collisions,
  cpuBusyMs,
})
