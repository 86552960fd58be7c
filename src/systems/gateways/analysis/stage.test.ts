import { expect, test } from 'vitest'
import { libraryDocument } from '../../../registry/catalogue.ts'
import { figureOf } from '../../../testing/lesson-run.ts'
import { textsOfSlide } from '../../../testing/library/stage-texts.ts'
import { trial } from '../../../testing/trial.ts'

test.each([
  ['protocol-conversion', 'window', 'window: 4 to 6'],
  ['gateway-firewall', 'ask-storm', '30 queued | 49 dropped'],
])('%s, %s: the picture says “%s”', async (lesson, slide, texts) => {
  expect(await textsOfSlide(lesson, slide)).toContain(texts)
})

test('the colour of the intruder’s call does not depend on the filter’s verdict', async () => {
  for (const published of [1, 2]) {
    const run = trial(libraryDocument('gateway-firewall'), { parameters: { published } })
    const { edges } = (await figureOf(run, 'sites'))()
    expect(edges.find(({ from }) => from === 'X').tone).toBe('loss')
  }
})
