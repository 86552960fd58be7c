import { expect, test } from 'vitest'
import { sample } from '../testing/samples/sample.ts'
import type { ScenarioDocument, StoryStep } from './document.ts'
import { loadDocument } from './loading/load.ts'

test.each<[readonly string[], string]>([
  [['C', 'F'], 'it loads'],
  [['C2'], 'it loads'],
  [['F2'], 'story[0] "begin": there is no machine "F2" to show a lane of'],
  [[], 'story[0] "begin": lanes must have at least 1'],
])('lanes of a step: %j', (lanes, sentence) => {
  const story = sample.story.map((step) => ({ ...step, lanes }))
  const document: ScenarioDocument = { ...sample, story }
  const load = loadDocument(document, { hosts: 64 })
  expect(load.ok ? 'it loads' : load.sentence).toBe(sentence)
})

test('a step shows lanes or logs, not both', () => {
  const load = (parts: Partial<StoryStep>) =>
    loadDocument(
      { ...sample, story: sample.story.map((step) => ({ ...step, ...parts })) },
      { hosts: 64 },
    )
  expect(load({ logs: true })).toMatchObject({ ok: true })
  expect(load({ logs: true, lanes: ['F'] })).toMatchObject({
    sentence: 'story[0] "begin": lanes and logs cannot be used together',
  })
})
