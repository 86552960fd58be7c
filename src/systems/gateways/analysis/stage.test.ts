import { expect, test } from 'vitest'
import { textsOfSlide } from '../../../testing/library/stage-texts.ts'

test.each([
  ['protocol-conversion', 'window', 'window: 4 to 6'],
  ['gateway-firewall', 'ask-storm', '30 queued | 49 dropped'],
])('%s, %s: the picture says “%s”', async (lesson, slide, texts) => {
  expect(await textsOfSlide(lesson, slide)).toContain(texts)
})
