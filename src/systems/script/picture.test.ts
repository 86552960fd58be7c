// How the Lesson view writes and highlights the values of scripts.
import { expect, test } from 'vitest'
import { buildLessonModel } from '../../analysis/lesson/build.ts'
import { directionOf, isolateDirection } from '../../base/text-direction.ts'
import { labelsOf } from '../../scenario/document/annotation/labels.ts'
import { loadDocument } from '../../scenario/document/loading/load.ts'
import { trial } from '../../testing/runs/trial.ts'
import { highlightProblem } from '../../ui/views/timeline/unmatched-highlights.ts'
import { describeLesson } from './analysis/diagram.ts'

/** The client is script 1, so S1 is 2 and S2 is 3. */
function modelOf(client, server = [{ take: { timeoutMs: 9 } }], rest = {}) {
  const hosts = [{ name: 'C' }, { name: 'S', count: 2 }]
  const processes = [
    { name: 'client', host: 'C', args: { do: client } },
    { name: 'server', host: 'S', args: { do: server } },
  ]
  const { document, sentence } = loadDocument({ hosts, processes, ...rest }, { hosts: 8 })
  expect(sentence).toBeUndefined()
  const run = trial(document)
  return { ...buildLessonModel(run, [describeLesson]), summary: run.summary }
}
const rowsOf = ({ cards }, name) =>
  Object.fromEntries(
    cards
      .find((card) => card.name === name)
      .rows.map(({ label, history }) => [label, history.at(-1).chips.join(' ')]),
  )
const labelsIn = ({ items }) => items.all.map(({ label }) => label)
const post = (message, fields) => ({ post: { to: 'S1', message, with: fields } })

test('a message waits until the script takes it, if the script posts first', () => {
  const reply = { post: { to: 'client', message: 'SECOND' } }
  const model = modelOf(
    [post('FIRST'), { take: true }],
    [{ sleep: { ms: 5 } }, reply, { take: { timeoutMs: 9 } }],
  )
  const [first] = model.items.all
  const second = model.items.all.find(({ node }) => node.name === 'S1')
  expect(first.arrivals[0].at).toBeLessThan(second.at)
  expect(first.arrivals[0].taken).toBeGreaterThan(second.at)
})

test.each([
  ['x = S1', 'S1'],
  ['x = 0; x = max(x, S2)', 'S2'],
  ['x = [1, S1, S2]', '1 S1 S2'],
  ['v = [1, S1, S2]; x = [v[1] + 1, v[3], 0]', '2 S2 0'],
  ['x = peers - [S1]', 'S2'],
  ['x = []; x = x + [[2, self]]', '[2,C]'],
  ['x = [p for p in processes if p > 1]', 'S1 S2'],
  ['x = [0, 0, 0]; x[S1] = 3', '0 3 0'],
  ['x = self + 1', '2'],
  ['x = len(peers)', '2'],
  ['x = S2; x = 2', '2'],
])('after “%s” the row shows %s', (source, chips) => {
  expect(rowsOf(modelOf([{ let: source }]), 'C').x).toBe(chips)
})

test('a name follows a process through messages, marks, stable storage and violations', () => {
  const handler = [{ let: 'view = msg.view; from = sender' }, { save: ['from'] }]
  const model = modelOf(
    [post('VIEW', 'round = 2; view = [1, S1, S2]'), { mark: 'round {value:2} of {value:peers}' }],
    [{ take: { timeoutMs: 9 }, on: { VIEW: handler } }],
    { assertions: [{ id: 'none', eventually: 'not S1.from' }] },
  )
  expect(labelsIn(model)).toEqual(
    expect.arrayContaining(['VIEW(2, [1,S1,S2])', 'round 2 of [S1,S2]']),
  )
  expect(rowsOf(model, 'S1')).toEqual({ view: '1 S1 S2', from: 'C', saved: 'from = C' })
  expect(model.summary.violations[0].says).toContain('S1.server has from = C')
})

test('a calculated process is named if it is a receiver, or if show says so', () => {
  const model = modelOf([
    { show: { rows: ['next', 'last'], processes: ['last'] } },
    { let: 'next = self + 1; last = self + 2' },
    { post: { to: 'next', message: 'TOKEN' } },
  ])
  expect(rowsOf(model, 'C')).toEqual({ next: 'S1', last: 'S2' })
})

test.each([
  ["x = 'שלום'; y = 1; z = 2", 'N(\u2067שלום\u2069, 1, 2)'],
  ["x = 'مرحبا, عالم'; y = self", 'N(\u2067مرحبا, عالم\u2069, C)'],
  ["x = ['א', 'ב']", 'N([\u2067"א"\u2069,\u2067"ב"\u2069])'],
])('each right-to-left field of “%s” is isolated', (fields, label) => {
  expect(labelsIn(modelOf([post('N', fields)]))).toContain(label)
  expect(isolateDirection(label)).toBe(label)
})

test.each([
  ['התהליך A שולח הודעה אל B.', 'rtl'],
  ['P1 يرسل PREPARE', 'rtl'],
  ['שלום is the first field.', 'ltr'],
  ['A, B', 'ltr'],
])('“%s” is %s', (text, direction) => {
  expect(directionOf(text)).toBe(direction)
})

test.each([
  ['ACCEPT', null],
  ['ACCEPT(11, X, C)', null],
  ['S1, ACCEPT(11,X,C), C: ACCEPT, ACC*', null],
  ['ACCEPT(11, X, 1)', null],
  ['ACCEPT(12, X, C), S1, ACEPT', '“ACCEPT(12, X, C)” or “ACEPT”'],
])('the highlight “%s” leaves unmatched: %s', (typed, unmatched) => {
  const model = modelOf([post('ACCEPT', "n = 11; v = 'X'; self")])
  const step = { to: { time: 5e6, ordinal: -1 }, highlight: labelsOf(typed) }
  expect(highlightProblem(model, step)).toEqual(unmatched && expect.stringContaining(unmatched))
})

test('rows stand in the order in which show lists them', () => {
  const model = modelOf([
    { show: { rows: ['term', 'vote', 'log'] } },
    { let: 'log = 1; vote = 2; term = 3' },
  ])
  expect(Object.keys(rowsOf(model, 'C'))).toEqual(['term', 'vote', 'log'])
})
