import type { MetricSpec } from './document.ts'

/** Metrics that every run reports. */
export const COMMON_METRICS: readonly MetricSpec[] = [
  { name: 'simulatedMs', kind: 'run', label: 'Simulated time', unit: 'ms' },
  { name: 'framesSent', kind: 'run', label: 'Frames sent' },
  { name: 'framesLost', kind: 'run', label: 'Frames lost' },
  { name: 'bytesOnWire', kind: 'run', label: 'Bytes on the wire' },
  { name: 'collisions', kind: 'run', label: 'Collisions' },
  { name: 'cpuBusyMs', kind: 'run', label: 'Processors busy', unit: 'ms' },
  { name: 'invariantViolations', kind: 'run', label: 'Violations and unmet goals' },
]
