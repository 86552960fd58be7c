// @slow
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { unstoredEditions } from '../../testing/release/record/editions.ts'
import { changesBetween, withChanges } from '../links/text-changes.ts'

test('the code and display of every protocol in the library are stored', () => {
  const changed = { ...libraryDocument('paxos'), protocolDisplay: '' }
  expect(unstoredEditions([changed])).toEqual(['paxos'])
  expect(
    unstoredEditions(),
    'Links to edited copies would stop opening at the next change. Run: npm run editions',
  ).toEqual([])
})

test('the changes between two texts lead from the first to the second', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'b', '\n', '\r', '\\n', '","', '🙂') })
  await fc.assert(
    fc.property(text, text, (before, after) => {
      expect(withChanges(before, changesBetween(before, after))).toBe(after)
    }),
    { seed: 1 },
  )
})
