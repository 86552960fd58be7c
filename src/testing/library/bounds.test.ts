// @slow
// Any numbers in a document give a run that keeps the simulator's own invariants, or one clear sentence.
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { library } from '../../scenario/registry/catalogue.ts'
import { sweepSize } from '../harness/sweep-size.ts'
import { SENTENCE, tryParameters } from './parameter-tests.ts'

type Path = readonly (string | number)[]

/** Where a document says how many, how long, how far: all numbers outside the texts about them. */
function numbersIn(value: unknown, path: Path = []): Path[] {
  if (typeof value === 'number') return [path]
  if (typeof value !== 'object' || value === null) return []
  const all = Array.isArray(value) ? [...value.entries()] : Object.entries(value)
  return all
    .filter(([key]) => !TOLD.includes(String(key)))
    .flatMap(([key, item]) => numbersIn(item, [...path, key]))
}
const TOLD = ['story', 'predictions', 'metrics', 'figures', 'format', 'revision', 'minutes']

function withNumber(document: unknown, path: Path, value: number): unknown {
  const [key, ...rest] = path
  if (key === undefined) return value
  if (Array.isArray(document))
    return document.map((item, i) => (i === key ? withNumber(item, rest, value) : item))
  const parts = document as Record<string, unknown>
  return { ...parts, [key]: withNumber(parts[key], rest, value) }
}

const anyNumber = fc.oneof(
  fc.constantFrom(
    0,
    1,
    -1,
    2,
    0.5,
    1e-9,
    63,
    64,
    1_023,
    1_024,
    1_500,
    1_501,
    65_535,
    1e5,
    1e6,
    1e9,
  ),
  fc.integer({ min: 0, max: 2_000 }),
  fc.double({ min: 0, max: 1e6, noNaN: true }),
)

test('a document with any numbers in it is refused in a sentence, or runs', async () => {
  const places = library.map((document) => numbersIn(document))
  const at = fc.nat(library.length - 1).chain((n) =>
    fc.tuple(
      fc.constant(n),
      fc.array(fc.tuple(fc.constantFrom(...(places[n] as Path[])), anyNumber), {
        minLength: 1,
        maxLength: 3,
      }),
    ),
  )
  const numRuns = sweepSize({ tiers: 80, full: 400 })
  let ran = 0
  let refused = 0
  await fc.assert(
    fc.property(at, ([n, changes]) => {
      const changed = changes.reduce<unknown>(
        (document, [path, value]) => withNumber(document, path, value),
        library[n],
      )
      const load = loadDocument(JSON.stringify(changed), { hosts: HOST_LIMITS.library })
      if (!load.ok) {
        refused++
        expect(load.sentence).toMatch(SENTENCE)
        return
      }
      ran++
      expect(tryParameters(load.document, {}, 1).wrong).toEqual([])
    }),
    { numRuns, seed: 6 },
  )
  expect(ran).toBeGreaterThan(numRuns / 10)
  expect(refused).toBeGreaterThan(numRuns / 10)
})
