// A scenario's title and instruction are lines of its text.
import { expect, test } from 'vitest'
import {
  readScenario,
  scenarioForStudents,
  writeScenario,
} from '../../../sharing/links/own-scenario.ts'
import { reworded, withText, withWords } from './scenario-text.ts'

test.each([
  ['system x\nA get', { title: 'T' }, 'title T\nsystem x\nA get'],
  ['title A # why\nsystem x', { title: 'B' }, '# why\ntitle B\nsystem x'],
  ['title A\nsystem x', { title: ' ' }, 'system x'],
  ['system x\n\nA get', { title: 'T', instructions: 'I' }, 'title T\nsystem x\ncaption I\n\nA get'],
  [
    'system x\nset a=1\ncaption Old\n# mine\ncaption Older\nA get\ncaption Stays',
    { instructions: 'One.\n\nTwo #a #2' },
    'system x\nset a=1\ncaption One.\ncaption Two \\#a #2\n# mine\nA get\ncaption Stays',
  ],
])('%j with %j', (text, words, expected) => {
  expect(withWords(text, words)).toBe(expected)
})

test.each(['Exercise # 3', '# 1 and #2', 'A \\# B', 'C# or \\\\#'])(
  '%j stays as typed',
  (words) => {
    const text = withWords('system x', { title: words, instructions: words })
    expect(withText({ title: '', instructions: '' }, text)).toMatchObject({
      title: words,
      instructions: words,
    })
  },
)

test('students get the last text that had a run, with that text’s title', () => {
  const resolution = {
    main: {
      inputs: { scenario: 'x', revision: 1, parameters: {}, seed: 1, interventions: [] },
      lines: [],
      endNs: 0,
    },
  }
  const own = withText({ title: '', instructions: '' }, 'system x # a\ncaption Look.', resolution)
  expect(own).toMatchObject({ title: '', instructions: 'Look.' })
  const ahead = reworded(withText(own, `${own.text}\ndro`), { title: 'A title ' })
  expect(ahead).toMatchObject({
    title: 'A title ',
    text: 'title A title\nsystem x # a\ncaption Look.\ndro',
  })
  expect(scenarioForStudents(readScenario(writeScenario(ahead)))).toMatchObject({
    title: '',
    text: 'system x\ncaption Look.',
  })
  expect(scenarioForStudents(reworded(own, { title: 'New' }))).toMatchObject({
    title: 'New',
    text: 'title New\nsystem x\ncaption Look.',
  })
  expect(withText(ahead, ahead.text, resolution).title).toBe('A title ')
})
