import { expect, test } from 'vitest'
import { textsOfSlide } from '../../../testing/library/stage-texts.ts'

test.each([
  ['name-lookup', 'moved', 'name cache | n0→F1 |'],
  ['name-lookup', 'central', 'name server | n0→F1'],
])('%s, %s: the picture says “%s”', async (lesson, slide, texts) => {
  expect(await textsOfSlide(lesson, slide)).toContain(texts)
})

test.each(['moved', 'predict', 'end'])(
  'name-lookup, %s: nothing calls C1’s entry stale before a server has refused it',
  async (slide) => {
    const texts = await textsOfSlide('name-lookup', slide)
    expect(texts).toMatch(/name cache \| n0→F\d/)
    expect(texts).not.toContain('stale')
  },
)
