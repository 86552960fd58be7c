// @slow
// Each system's library.test.ts compares its own lessons. These are the exercises and users' own scenarios.
import { readdirSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { library, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { testBaseline } from './baseline-tests.ts'
import { baselineIds } from './compare.ts'
import { FOLDER, findMissing } from './corpus.ts'
import { idsOf } from './names.ts'
import { testSuggestions } from './suggestion-tests.ts'

describe.each(findMissing(baselineIds(), idsOf(library)))('%s', (id) => {
  testBaseline({ id })
  const document = libraryDocument(id)
  if (document) testSuggestions(document)
})

test('every baseline file belongs to a scenario', () => {
  const files = baselineIds().map((id) => `${id}.txt`)
  expect(readdirSync(`${FOLDER}/baseline`).sort()).toEqual(files.sort())
})

// It runs only at a release, and no compiler checks its imports.
test('the recorder of a release loads', async () => {
  expect((await import('./record/record.ts')).record).toBeTypeOf('function')
})
