// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import { timelineScenes } from './scene.ts'

const document = libraryDocument('whole-system')

async function build(pool) {
  const model = await loadLessonModel(
    trial(document, {
      parameters: { ...document.sessionParameters, pool },
      interventions: [{ time: 0, action: 'type', target: 'W1', text: 'make' }],
    }),
  )
  return (ms) =>
    timelineScenes()(
      [{ model, cursor: { time: ms * 1e6, ordinal: -1 } }],
      { width: 950, height: 340 },
      { tab: 'timeline', timeRange: null, unfolded: [], isLive: true },
    ).range
}

test('a build’s axis has one scale while it plays, however long the build will take', async () => {
  const [usual, slow] = [await build(8), await build(1)]
  const first = usual(50)
  for (const ms of [100, 400, 1900, 3400, 3600]) expect(usual(ms)).toEqual(first)
  expect(slow(400).to / first.to).toBeCloseTo(1)
  const { from, to } = slow(6000)
  expect([from < 6e9, 6e9 < to]).toEqual([true, true])
  expect((to - from) / (first.to - first.from)).toBeCloseTo(1, 1)
})
