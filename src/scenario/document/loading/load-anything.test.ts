// @slow
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { sweepSize } from '../../../testing/harness/sweep-size.ts'
import { changeSample } from '../../../testing/samples/changed-sample.ts'
import { sample } from '../../../testing/samples/sample.ts'
import { HOST_LIMITS, loadDocument } from './load.ts'

const limits = { hosts: HOST_LIMITS.link }

test('whatever comes, there is an answer and never an error', async () => {
  const before = Object.getOwnPropertyNames(Object.prototype)
  await fc.assert(
    fc.property(fc.anything({ withNullPrototype: true, withDate: true }), (input) => {
      expect(typeof loadDocument(input, limits).ok).toBe('boolean')
    }),
  )
  const paths = pathsIn(sample)
  let refused = 0
  await fc.assert(
    fc.property(fc.constantFrom(...paths), fc.jsonValue(), (path, value) => {
      const load = loadDocument(changeSample(path, value), limits)
      if (load.ok) return
      refused++
      expect(load.sentence.length).toBeGreaterThan(3)
    }),
    { numRuns: sweepSize({ tiers: 600, full: 3000 }) },
  )
  expect(refused).toBeGreaterThan(0)
  expect(Object.getOwnPropertyNames(Object.prototype)).toEqual(before)
})

function pathsIn(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, item]) => [
    key,
    ...pathsIn(item).map((path) => `${key}.${path}`),
  ])
}
