// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../testing/runs/two-instances.ts'
import { priceOfConsistency } from './price-of-consistency/document.ts'

const run = (document, parameters, ...faults) =>
  trial(document, { parameters, interventions: faults.map(parseFault) })

const PARTIAL_WRITE = ['215ms:cut:cable=125', '1050ms:heal:cable']

test.each([
  [{}, PARTIAL_WRITE],
  [{ happens: 'partition', r: 1, w: 5 }, []],
])('a failed write makes reads go backwards, unless they write back: %o', (parameters, faults) => {
  const plain = run(priceOfConsistency, parameters, ...faults).summary
  expect(plain.violations.map(({ check }) => check)).toEqual(['linearizable'])
  expect(plain.metrics.readInversions).toBeGreaterThan(0)
  const repaired = run(priceOfConsistency, { ...parameters, writeBack: 'on' }, ...faults).summary
  expect(repaired).toMatchObject({ violations: [], metrics: { readInversions: 0 } })
})

test('overlapping failures count once in the unavailable time', () => {
  const { metrics } = run(priceOfConsistency, { happens: 'partition' }).summary
  expect(metrics.unavailableMs).toBeGreaterThan(1000)
  expect(metrics.unavailableMs).toBeLessThan(2000)
})

test('two replicated files are judged separately', () => {
  const doubled = (parameters) =>
    trialDoubled(priceOfConsistency, { parameters }, { offsetMs: 3000 }).summary
  expect(doubled({})).toMatchObject({
    violations: [],
    metrics: { staleReads: 0, readInversions: 0 },
  })
  expect(doubled({ w: 2 }).metrics.staleReads).toBe(
    2 * run(priceOfConsistency, { w: 2 }).summary.metrics.staleReads,
  )
})
