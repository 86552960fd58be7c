import { expect, test } from 'vitest'
import { trialDoubled } from '../../../../testing/doubled.ts'
import { failingExtremes } from '../../../../testing/extremes.ts'
import { trial } from '../../../../testing/trial.ts'
import { lateIsLost } from './document.ts'

const run = (parameters) =>
  trial(lateIsLost, { parameters: { lossPercent: 0, ...parameters } }, 'nothing').summary.metrics

test('real-time delivery never retransmits, and misses fewer frames', () => {
  const realTime = run({ lossPercent: 5 })
  expect(realTime.retransmissions).toBe(0)
  expect(realTime.lateBlocksPercent).toBeLessThan(
    run({ lossPercent: 5, delivery: 'reliable' }).lateBlocksPercent,
  )
})

test('compression fits a 13 Mb/s film onto an Ethernet', () => {
  expect(run({ frameKB: 64 }).lateBlocksPercent).toBeGreaterThan(50)
  expect(run({ frameKB: 64, compressionRatio: 10 }).lateBlocksPercent).toBe(0)
})

test('the timed token bounds the jitter that bulk traffic causes', () => {
  expect(run({ bulk: 4, network: 'fddi' }).jitterP95Ms).toBeLessThan(16)
  expect(run({ bulk: 4 }).jitterP95Ms).toBeGreaterThan(16)
})

test('two streams are checked separately', () =>
  expect(trialDoubled(lateIsLost, {}, { offsetMs: 5 }).summary.violations).toEqual([]))

test('every parameter works at its extremes', () => expect(failingExtremes(lateIsLost)).toEqual([]))
