// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { figureOf } from '../../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { document } from './document.ts'

const figure = (name, parameters) => figureOf(trial(document, { parameters }), name)

test('N8 has the fingers of the paper’s example, and N26 becomes one when it joins', async () => {
  const run = trial(document)
  const table = await figureOf(run, 'finger-table')
  const fingers = (prefix) => table(prefix).rows.map(({ cells }) => cells[0].text)
  expect(fingers(1)).toEqual(['N14', 'N14', 'N14', 'N21', 'N32', 'N42'])
  expect(fingers()).toEqual(['N14', 'N14', 'N14', 'N21', 'N26', 'N42'])
})

test.each([
  ['54', [42, 51], 'FOUND N56'],
  ['4', [42, 1], 'FOUND N8'],
  ['24', [21], 'FOUND N32'],
  ['39', [32, 38], 'FOUND N42'],
])('the lookup of K%s passes %j', async (key, path, result) => {
  const { edges } = (await figure('lookup', { key }))()
  expect(edges.map(({ to }) => Number(to))).toEqual([...path, 8])
  expect(edges.at(-1).label).toBe(result)
})

test.each([
  ['modulo', 12 * (3 / 4)],
  ['ring', 12 / 4],
  ['virtual', 12 / 4],
])('a fourth server under %s moves %i of 12 keys', (scheme, moved) => {
  expect(trial(document, { parameters: { scheme } }).summary.metrics.keys_moved).toBe(moved)
})

test.each([
  ['ring', 'B B B'],
  ['virtual', 'A B C'],
])('under %s the new server takes its keys from %s', async (scheme, donors) => {
  const [, before, moves] = (await figure('placement', { scheme }))().rows
  const moved = before.cells.filter((_, i) => moves.cells[i])
  expect(moved.map(({ text }) => text).join(' ')).toBe(donors)
})

test.each([
  ['29ms:crash:D', []],
  ['90ms:crash:D', ['keys_placed']],
])('a server owns keys only once it has joined: %s', (fault, violated) => {
  const inputs = { parameters: { scheme: 'ring' }, interventions: [parseFault(fault)] }
  expect(trial(document, inputs).summary.violations.map(({ check }) => check)).toEqual(violated)
})
