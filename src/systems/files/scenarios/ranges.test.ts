// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { failingExtremes } from '../../../testing/runs/extremes.ts'

test.each([
  ['hundred-workstations', { seconds: 5, workstations: 2 }],
  ['whole-file-or-pages', {}],
  ['andrew-or-nfs', { files: 1 }],
  ['optimistic-pages', {}],
])('%s runs with each number at either end of its range', (id, small) => {
  const options = { numbersOnly: true, others: () => small, ends: ['quiescent', 'time'] }
  expect(failingExtremes(libraryDocument(id), options)).toEqual([])
})
