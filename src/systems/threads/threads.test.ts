// @slow
import { expect, test } from 'vitest'
import { runVariant } from '../../testing/library/variant.ts'
import { metricsOf, testExtremes } from '../../testing/runs/scenario-tests.ts'
import { document as notations } from './scenarios/four-notations/document.ts'
import { document as server } from './scenarios/semaphores-and-threads/document.ts'

testExtremes(server)
testExtremes(notations)

test.each([
  [1, 4, 2],
  [4, 4, 2],
  [8, 1, 2],
  [8, 8, 20],
])(
  '%d threads, %d disks and %d ms of work come close to the throughput bound',
  (threads, disks, cpuMs) => {
    const limit = 1000 * Math.min(threads / (cpuMs + 20), disks / 20, 1 / cpuMs)
    const { requestsPerSecond } = metricsOf(server, { threads, disks, cpuMs })
    expect(requestsPerSecond).toBeLessThanOrEqual(limit)
    expect(requestsPerSecond).toBeGreaterThan(0.85 * limit)
  },
)

test('the race needs preemption', () => {
  expect(metricsOf(server, { semaphores: 'off' }).lostUpdates).toBeGreaterThan(0)
  expect(metricsOf(server, { semaphores: 'off', timeSliceMs: 50 }).lostUpdates).toBe(0)
})

test.each(['modula', 'algol68', 'ada'])('%s is correct under contention', (notation) => {
  for (const capacity of [0, 1, 8])
    for (const processors of [1, 8])
      expect(
        metricsOf(notations, {
          notation,
          capacity,
          processors,
          producers: 4,
          consumers: 4,
          items: 20,
        }).invariantViolations,
      ).toBe(0)
})

test('a restart does not count the threads that touch the buffer twice', () => {
  expect(runVariant('four-notations', { faults: ['15ms:reboot:M'] }).metrics.bufferUsers).toBe(3)
})

test('on four processors the break-even grain is 16', () => {
  expect(metricsOf(notations, { notation: 'implicit', grain: 15 }).speedupRatio).toBeLessThan(1)
  expect(metricsOf(notations, { notation: 'implicit', grain: 16 }).speedupRatio).toBeGreaterThan(1)
})
