import { expect, test } from 'vitest'
import { namedInputs } from '../../../scenario/document/story/pictures.ts'
import { finalFigure } from '../../../testing/pictures/lesson-labels.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { reversePath } from '../scenarios/reverse-path/document.ts'
import { storeAndForward } from '../scenarios/store-and-forward/document.ts'
import { describeLesson as describeBroadcast } from './broadcast-diagram.ts'
import { describeLesson } from './transfer-diagram.ts'

test('a line that is cut shows what crossed it and what was lost, and the detour has the later packets', () => {
  const run = trial(storeAndForward, namedInputs(storeAndForward, 'cut'))
  const { edges } = finalFigure(run, describeLesson, 'hops')
  expect(edges.filter(({ from }) => from === 'GA')).toMatchObject([
    { to: 'G1', label: '#1', tone: 'request' },
    { to: 'G1', label: '#2–3 lost', tone: 'loss' },
    { to: 'D1', label: '#4–10' },
  ])
})

test.each([
  ['basic', []],
  ['stale', ['G4', 'G6', 'G8']],
])('the gateways that the broadcast misses in the run %s are marked', (id, missed) => {
  const run = trial(reversePath, namedInputs(reversePath, id))
  const { nodes } = finalFigure(run, describeBroadcast, 'mesh')
  expect(nodes.filter(({ note }) => note === 'missed').map(({ id }) => id)).toEqual(missed)
})
