// @slow
import { expect, test } from 'vitest'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import {
  panelsOf,
  slideOf,
  slidesOfStep,
  textOf,
} from '../../../../testing/library/lesson-pages.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../../testing/runs/two-instances.ts'
import { wholeFileOrPages } from './document.ts'

test.each([
  ['pages', 8, 2],
  ['whole-file', 64, 16],
  ['immutable', 128, 0],
])('%s moves %i KB to read the start of a 64 KB file twice', (service, kilobytes, diskOps) => {
  const { summary } = trial(wholeFileOrPages, {
    parameters: { service, fileKB: 64, readPercent: 1, serverMemoryMB: 0 },
  })
  expect(summary.metrics).toMatchObject({
    dataBytesMoved: kilobytes * 1024,
    diskOps,
    recoveredState: 'new',
  })
})

test('the largest file survives a reboot, and Bullet refuses it clearly', () => {
  const { trace, summary } = trial(wholeFileOrPages, {
    parameters: { fileKB: 1024, opens: 1 },
    interventions: [{ time: 280e9, action: 'reboot', target: 'A' }],
  })
  expect(summary).toMatchObject({ violations: [], metrics: { recoveredState: 'new-new' } })
  expect(trace.string(trace.b(records(trace, Kind.note)[0]))).toMatch(/immutable.*File too large/)
})

const textsOn = (slide) =>
  panelsOf(slide).flatMap(({ sketch }) => sketch.shapes.flatMap(({ text }) => text ?? []))

test('the bars compare first reads, and mark the fixed cost of their requests', async () => {
  const texts = textsOn(await slideOf(wholeFileOrPages.id, 'times'))
  expect(texts.filter((text) => /requests$/.test(text))).toEqual([
    'First read: 5 requests',
    'First read: 2 requests',
  ])
  expect(texts.filter((text) => / ms$/.test(text))).toEqual(
    [50, 36.3, 86.3, 20, 29, 49].map((ms) => `${ms} ms`),
  )
  expect(textOf(wholeFileOrPages.id, 'part')).toContain('49 ms, including 20 ms')
})

test('each page adds about 6 ms to a whole file, and about 5 ms are left over', () => {
  const [four, sixteen] = [16, 64].map(
    (fileKB) =>
      trial(wholeFileOrPages, { parameters: { service: 'whole-file', fileKB, opens: 1 } }).summary
        .metrics.readMs,
  )
  const perPage = (sixteen - four) / 12
  expect([perPage, four - 20 - 4 * perPage].map(Math.round)).toEqual([6, 5])
})

test('the whole file wins from six of its 16 pages on', () => {
  const ratioFor = (readPercent) =>
    trial(wholeFileOrPages, { parameters: { fileKB: 64, opens: 1, readPercent } }).summary.metrics
      .pagesToWholeRatio
  // Five pages hold 31.25 % of the file.
  expect([31, 32].map((percent) => ratioFor(percent) > 1)).toEqual([false, true])
})

test('the edit does not show the third server, which no step discusses', async () => {
  for (const slide of await slidesOfStep(wholeFileOrPages.id, 'edit')) {
    expect(textsOn(slide)).toContain('P')
    expect(textsOn(slide)).not.toContain('B')
  }
})

test('two instances give no false violation', () => {
  expect(trialDoubled(wholeFileOrPages, {}, { offsetMs: 1 }).summary.violations).toEqual([])
})

test('a file too large for the only service is an error, not an empty run', () => {
  const run = (fileKB) =>
    trial(wholeFileOrPages, { parameters: { service: 'immutable', fileKB, opens: 1 } })
  expect(run(465).summary.metrics.recoveredState).toBe('new')
  expect(() => run(466)).toThrow(/up to 465 KB/)
})
