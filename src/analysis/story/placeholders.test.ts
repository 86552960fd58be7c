import { expect, test } from 'vitest'
import { fillKnownSentences } from './placeholders.ts'

test('a sentence waits for its figure, the others are told', () => {
  const text = 'It ends at once. All jobs took **{metric:allMs}**. There are {switch:jobs}.'
  const told = (metrics: Record<string, number | null> | null): string =>
    fillKnownSentences(text, {
      metrics,
      named: [{ name: 'allMs', label: 'all jobs', unit: 'ms' }],
      switches: [{ key: 'jobs', kind: 'number', default: 4, unit: 'jobs' }],
      turned: {},
    })
  const others = 'It ends at once. There are 4 jobs.'
  expect(told(null)).toBe(others)
  expect(told({ allMs: null })).toBe(others)
  expect(told({ allMs: 0.19 })).toBe(
    'It ends at once. All jobs took **0.19 ms**. There are 4 jobs.',
  )
})

test.each([
  [5371.2, 'ms', '5.37 s'],
  [0.2014, 's', '201 ms'],
  [2.544, 'ms', '2.54 ms'],
  [3.72, '%', '3.7 %'],
  [0.04, '%', '0.04 %'],
])('a caption gives %d %s as %s', (value, unit, words) => {
  const named = [{ name: 'value', label: 'value', unit }]
  expect(
    fillKnownSentences('{metric:value}', { metrics: { value }, named, switches: [], turned: {} }),
  ).toBe(words)
})

test('a cited rule has its number in the run, and a run without it leaves the sentence out', () => {
  const text = 'It is late. P3 holds it by rule {rule:hold}.'
  const told = (...rules) => fillKnownSentences(text, { rules: { roles: [{ rules }] } })
  expect(told({ id: 'hold', number: 3 })).toBe('It is late. P3 holds it by rule 3.')
  expect(told({ id: 'send', number: 1 })).toBe('It is late.')
})
