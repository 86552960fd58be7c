import { expect, test } from 'vitest'
import { exchange } from '../../../testing/runs/trial.ts'
import { byHandParameter, is, numberParameter } from '../authoring/shorthand.ts'
import { storyParameters } from './story-parameters.ts'

const switches = ['a', 'b', 'c'].map((key) =>
  numberParameter(key, key, [0, 1, 9], { description: '' }),
)
const base = { ...exchange(1), switches: [...switches, byHandParameter()] }

test.each([
  [{}, []],
  [{ runs: [{ overrides: { c: 2, a: 2 } }] }, ['a', 'c']],
  [{ runs: [{ overrides: { a: 1, byHand: 'on' } }] }, []],
  [{ predictions: [{ overrides: { b: 2 } }] }, ['b']],
  [{ story: [{ when: [is('b', 1)] }] }, ['b']],
  [{ story: [{ suggestions: [{ set: { a: 1 } }] }] }, ['a']],
  [{ suggestions: [{ set: { c: 3 } }, { action: 'crash', target: 'S' }] }, ['c']],
])('the story of %j uses %j', (fields, keys) => {
  expect(storyParameters({ ...base, ...fields }).map(({ key }) => key)).toEqual(keys)
})
