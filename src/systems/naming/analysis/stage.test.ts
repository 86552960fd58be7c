import { expect, test } from 'vitest'
import { textsOfSlide } from '../../../testing/library/stage-texts.ts'

test.each([
  ['name-lookup', 'moved', 'name cache | n0→F1: stale'],
  ['name-lookup', 'central', 'name server | n0→F1'],
])('%s, %s: the picture says “%s”', async (lesson, slide, texts) => {
  expect(await textsOfSlide(lesson, slide)).toContain(texts)
})
