import { expect, test } from 'vitest'
import { failingExtremes } from '../../../../testing/runs/extremes.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { howMuchOfTheWire } from './document.ts'

const run = (parameters) => trial(howMuchOfTheWire, { parameters }, 'nothing').summary.metrics

test('further pairs use the idle time, up to the bandwidth', () => {
  expect(run({ pairs: 2 }).aggregateMbps).toBeGreaterThan(63)
  const { wireBusyPercent } = run({ pairs: 8 })
  expect(wireBusyPercent).toBeGreaterThan(95)
  expect(wireBusyPercent).toBeLessThanOrEqual(100)
})

test('the token gap includes a late token that the station could not use', () => {
  expect(
    run({ pairs: 2, fileKB: 300, overlap: 'on', protocolMicros: 50, hardwareMicros: 50 })
      .tokenGapMaxMs,
  ).toBeGreaterThan(8)
})

test('every parameter works at its extremes', () =>
  expect(failingExtremes(howMuchOfTheWire)).toEqual([]))

test('filling the pipeline costs the time of two packets', () => {
  const rateOf = (fileKB) => run({ overlap: 'on', fileKB }).throughputMbps
  expect(Math.round(rateOf(100))).toBe(Math.round((100 * 10) / 12))
  expect(rateOf(2000)).toBeGreaterThan(90)
})
