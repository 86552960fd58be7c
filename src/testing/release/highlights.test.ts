// @slow
// The highlights of users' own scenarios. Those of a lesson are tested beside its other tests.
import { describe, expect, test } from 'vitest'
import { library } from '../../scenario/registry/catalogue.ts'
import { RELEASES } from './corpus.ts'
import { testHighlights } from './highlight-tests.ts'
import { RECORDED } from './stored-highlights.ts'

test('the latest release has recorded its highlights', () => {
  expect(RECORDED.at(-1).release).toBe(RELEASES.at(-1))
})

for (const id of new Set(RECORDED.map(({ scenario }) => scenario)))
  if (!library.some((lesson) => lesson.id === id)) describe(id, () => testHighlights({ id }))
