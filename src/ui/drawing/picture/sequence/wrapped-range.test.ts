import { expect, test } from 'vitest'
import { BEGIN } from '../../../../analysis/cursors.ts'
import { NS_PER_MS } from '../../../../base/time-units.ts'
import { fault } from '../../../../scenario/document/authoring/shorthand.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { loadLessonModel } from '../load-model.ts'
import { sceneOf } from '../scene.ts'

const PHONE = { width: 400, height: 1200, grows: true }

test('a message that is still in flight is drawn in the last part of a wrapped diagram', async () => {
  const run = trial(libraryDocument('raft-election'), {
    parameters: { byHand: 'on', servers: '3' },
    interventions: [
      fault(0.5, 'disconnect', 'S1,S2'),
      fault(1, 'fire', 'S1/timeout'),
      fault(6, 'fire', 'S2/timeout'),
    ],
  })
  const model = await loadLessonModel(run)
  // S3 has voted for S1, while S2's request is on its way.
  const to = { time: 14.9 * NS_PER_MS, ordinal: -1 }
  const step = { first: BEGIN, to, show: { cards: false }, figures: ['sequence'] }
  const inFlight = sceneOf([{ model, step, cursor: to }], undefined, PHONE).map(({ sketch }) =>
    [...sketch.tips.keys()].filter((arrival) => arrival >= model.trace.prefix(to)),
  )
  expect(inFlight.length).toBeGreaterThan(1)
  expect(inFlight.slice(0, -1).flat()).toEqual([])
  expect(inFlight.at(-1).length).toBeGreaterThan(1)
})
