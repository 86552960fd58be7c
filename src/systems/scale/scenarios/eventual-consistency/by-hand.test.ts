// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { readExperiment } from '../../../../testing/experiments/experiment-text.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { document } from './document.ts'

const byHand = (calls, values = {}) =>
  readExperiment(document, calls, { parameters: { byHand: 'on', ...values } })

test.each([
  ['crdt', 'milk', 'milk'],
  ['crdt', 'tea', 'tea'],
  ['vectors', 'tea', 'milk, tea'],
  ['lww', 'tea', 'empty'],
])('under %s, adding %s while the milk is removed leaves %s', async (merge, item, cart) => {
  const calls = [
    '1ms:call:A:add milk',
    `105ms:call:A:add ${item}`,
    '106ms:call:B:remove milk',
    '300ms:call:C:read',
  ]
  expect((await byHand(calls, { merge })).operations).toContain(`C read: done, ${cart}`)
})

test('a replica may hold an item whose second removal it has not heard of', () => {
  const interventions = ['100ms:call:C:add milk', '205ms:call:A:remove milk'].map(parseFault)
  expect(trial(document, { interventions }).summary).toMatchObject({
    violations: [],
    metrics: { final_cart: 'tea, eggs' },
  })
})

test('a merge says why an addition survives a concurrent removal', async () => {
  const calls = [
    '1ms:call:A:add milk',
    '42ms:call:B:remove milk',
    '42ms:call:A:add milk',
    '82ms:call:B:read',
  ]
  expect((await byHand(calls)).causes).toMatch(
    /keeps the milk, .* no removal has seen the latest addition/,
  )
})

test.each([
  ['vectors', '2ms', 'B adds tea, in conflict with A’s concurrent addition of milk'],
  ['vectors', '150ms', 'B adds tea to its cart'],
  ['crdt', '2ms', 'B adds tea to its cart'],
])('under %s, a second addition at %s is told as “%s”', async (merge, time, title) => {
  const calls = ['1ms:call:A:add milk', `${time}:call:B:add tea`]
  expect(await byHand(calls, { merge })).toMatchObject({ title })
})
