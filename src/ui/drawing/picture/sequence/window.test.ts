import { expect, test } from 'vitest'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { PICTURE_SIZE } from '../../../../testing/library/sampled-runs.ts'
import { causesGoLast } from '../../../../testing/library/sequence-requirements.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { loadLessonModel } from '../load-model.ts'
import { sceneOf } from '../scene.ts'

test.each([
  ['inside, stamp 1.1', { time: 12e6, ordinal: 8 }],
  ['REPLY', { time: 16e6, ordinal: -1 }],
])('a step that begins with the run keeps the cause of “%s”', async (highlight, cursor) => {
  const interventions = [
    { time: 0, action: 'delay', target: 'P3/request.1', amount: 5000 },
    { time: 16e6, action: 'crash', target: 'P2' },
  ]
  const model = await loadLessonModel(trial(libraryDocument('mutual-exclusion'), { interventions }))
  const from = { time: 0, ordinal: 0 }
  const step = { from, to: cursor, figures: ['sequence'], highlight: [highlight] }
  const panels = sceneOf([{ model, cursor }], step, PICTURE_SIZE)
  expect(causesGoLast({ name: highlight, model, cursor, step, panels })).toEqual([])
})

test.each([940, 1006])('at %i px, a cause keeps the bar of its phase', async (width) => {
  const interventions = [{ time: 0, action: 'isolate', target: 'A3,P2' }]
  const inputs = { parameters: { quorum: '1' }, seed: 6, interventions }
  const model = await loadLessonModel(trial(libraryDocument('paxos'), inputs))
  const cursor = { time: 23_108_000, ordinal: -1 }
  const step = { from: { time: 0, ordinal: 0 }, to: cursor, highlight: ['A1', 'X is chosen'] }
  const panels = sceneOf([{ model, cursor }], step, { width, height: 630 })
  const drawn = JSON.stringify(panels.map(({ sketch }) => sketch))
  for (const label of ['PREPARE(11)', 'Phase 1 (11)', 'Phase 2'])
    expect(drawn.includes(`"${label}"`), label).toBe(true)
})
