import { expect, test } from 'vitest'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { textsOfSlide } from '../../../../testing/library/stage-texts.ts'
import { failingExtremes } from '../../../../testing/runs/extremes.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../../testing/runs/two-instances.ts'
import { apolloStore } from './document.ts'

test.each([
  ['on', 0],
  ['off', 1],
])('with locking %s there are %d clashes and stale reads', (locking, expected) => {
  expect(
    trial(apolloStore, { parameters: { locking, readersPerObject: 3 } }).summary.metrics,
  ).toMatchObject({ clashesReported: expected, staleReads: expected })
})

test('two objects have different UIDs and are checked separately', () => {
  const { trace, summary } = trialDoubled(apolloStore, {}, { offsetMs: 0 })
  expect(new Set(records(trace, Kind.homeCreated).map((i) => trace.b(i))).size).toBe(2)
  expect(summary.violations).toEqual([])
})

test('every parameter works at its extremes', () =>
  expect(failingExtremes(apolloStore)).toEqual([]))

test('a node shows the version that it was told, until it discards its pages', async () => {
  expect(await textsOfSlide('apollo-store', 'stale')).toMatch(/copy of v2 \| counter 1 /)
  const validated = await textsOfSlide('apollo-store', 'validate')
  expect(validated).toContain('discard v2')
  expect(validated).not.toContain('copy of v2')
})
