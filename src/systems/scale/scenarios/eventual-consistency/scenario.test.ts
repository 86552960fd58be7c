// @slow
import { expect, test } from 'vitest'
import { namedInputs } from '../../../../scenario/document/story/pictures.ts'
import { figureOf } from '../../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { document } from './document.ts'

test.each([
  ['lww', 'milk, eggs', '37 ms'],
  ['vectors', 'milk, tea, eggs', 'a read: the union of 3 siblings'],
  ['crdt', 'tea, eggs', 'milk A1, tea A2, eggs C1, tombstone A1'],
])('%s merges three concurrent writes into “%s”', async (merge, label, note) => {
  const versions = await figureOf(trial(document, { parameters: { merge } }), 'versions')
  expect(versions().nodes.at(-1)).toMatchObject({ label, note, who: ['now at A, B, C'] })
})

test.each([
  [
    { merge: 'lww' },
    'milk, eggs',
    'the tea is lost, the milk is back',
    ['A adds tea', 'B removes milk'],
  ],
  [{ merge: 'vectors' }, 'milk, tea, eggs', 'the milk is back', []],
  [{ merge: 'crdt' }, 'tea, eggs', 'no write is undone', []],
])(
  'under %j the takeaway draws the run’s own cart',
  async (parameters, label, note, overwritten) => {
    const run = trial(document, { parameters })
    const { nodes, edges } = (await figureOf(run, 'result'))()
    expect(run.summary.metrics.final_cart).toBe(label)
    expect(nodes.slice(3)).toMatchObject([{ label, note }])
    const isOverwritten = ({ id }) => edges.some(({ from, lost }) => lost && from === id)
    expect(nodes.filter(isOverwritten).map((each) => each.note)).toEqual(overwritten)
  },
)

test('the takeaway shows the milk back if the CRDT has no tombstones', async () => {
  const result = await figureOf(trial(document, { parameters: { tombstones: 'off' } }), 'result')
  expect(result().nodes.at(-1)).toMatchObject({ label: 'milk, tea, eggs', tone: 'loss' })
})

test('each replica starts one exchange in 30 ms, and a reply is sent only if it has news', () => {
  const { messagesSent } = trial(document).summary.metrics
  const exchanges = 200 / 10
  expect(messagesSent - exchanges).toBe(3)
})

test('an addition wins over a concurrent removal, and violates nothing', async () => {
  const run = trial(document, namedInputs(document, 'added-again'))
  const { at } = document.story.find(({ id }) => id === 'added-again')
  const versions = await figureOf(run, 'versions')
  expect(versions(run.trace.prefix({ time: at.ms * 1e6, ordinal: -1 })).nodes).toMatchObject([
    { label: 'milk' },
    { label: 'milk', note: 'milk A1, milk C1' },
    { label: 'empty', note: 'milk A1, tombstone A1' },
    { label: 'milk', note: 'milk A1, milk C1, tombstone A1', who: ['now at B, C'] },
  ])
  expect(run.summary.violations).toEqual([])
})
