// @slow
import { expect, test } from 'vitest'
import { recordsOf } from '../../../../analysis/lesson/records.ts'
import { inputsOf } from '../../../../testing/library/slides.ts'
import { runVariant } from '../../../../testing/library/variant.ts'
import { figureOf } from '../../../../testing/pictures/lesson-run.ts'
import { failingExtremes } from '../../../../testing/runs/extremes.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../../testing/runs/two-instances.ts'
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
  const { jitterP95Ms } = run({ bulk: 4, network: 'fddi' })
  expect(jitterP95Ms).toBeGreaterThan(4)
  expect(jitterP95Ms).toBeLessThan(16)
  expect(run({ bulk: 4 }).jitterP95Ms).toBeGreaterThan(16)
})

test.each([1, 10])(
  'an overtaken frame plays if it is in time, with compression %d',
  (compressionRatio) => {
    const parameters = { lossPercent: 0, playoutMs: 500, compressionRatio }
    const spoiled = (micros) =>
      runVariant('late-is-lost', {
        parameters,
        faults: [`0ms:delay:A.camera/frame11/DATA.1=${micros}`],
      }).metrics.framesSpoiled
    expect([45_000, 450_000, 600_000].map(spoiled)).toEqual([0, 0, compressionRatio])
  },
)

test('the bulk load lasts as long as the film', () =>
  expect(run({ bulk: 4, frames: 100 }).framesSent).toBeGreaterThan(
    1.8 * run({ bulk: 4, frames: 50 }).framesSent,
  ))

test('two streams are checked separately', () =>
  expect(trialDoubled(lateIsLost, {}, { offsetMs: 5 }).summary.violations).toEqual([]))

test('every parameter works at its extremes', () => expect(failingExtremes(lateIsLost)).toEqual([]))

async function barsIn(id) {
  const played = trial(lateIsLost, inputsOf(lateIsLost, id))
  const seventh = recordsOf(played.trace, ['videoDue']).find(({ frame }) => frame === 7)
  return (await figureOf(played, 'playout'))(seventh.index).rows.map(({ bars }) => bars)
}
const endOf = (bars, name) =>
  Math.max(...bars.filter(({ label }) => label === name).map(({ to }) => to))

test('a time in transit is drawn whole, whatever the playout delay', async () => {
  const timesIn = async (id) =>
    (await barsIn(id)).map((bars) => Math.round((endOf(bars, 'in transit') - bars[0].from) / 1e6))
  const times = await timesIn('short')
  expect([times[1], times[4]]).toEqual([71, 76])
  expect(times).toEqual(await timesIn('long'))
})

test('frames are drawn as held back until the lost packet has been resent', async () => {
  const [lost, ...later] = (await barsIn('reliable')).slice(3)
  for (const bars of later) expect(endOf(bars, 'held back')).toBeGreaterThan(endOf(lost, 'resent'))
})

test('the decoder is drawn on the processor between two time slices of the compiler', async () => {
  const [decoder, [first, second]] = (await barsIn('batch')).slice(-2)
  const decodes = decoder.find(({ to }) => to > first.to)
  const errors = [first.to - 210e6, decodes.from - first.to, second.from - decodes.to]
  for (const ns of errors) expect(Math.abs(ns)).toBeLessThan(2e6)
})
