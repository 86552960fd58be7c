// @slow
import { expect, test } from 'vitest'
import { textsOfSlide } from '../../../testing/library/stage-texts.ts'

test.each([
  ['store-and-forward', 'ask-cut', 'GA | 5 via D1'],
  ['store-and-forward', 'setup', '1 via GB | b → c'],
  ['reverse-path', 'answer to stale', 'G4 missed | via G2'],
])('%s, %s: the picture says “%s”', async (lesson, slide, texts) => {
  expect(await textsOfSlide(lesson, slide)).toContain(texts)
})
