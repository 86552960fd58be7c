// @slow
// Undo keeps a bookmark for each action, and no bookmark may keep its run alive.
import { setImmediate } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../testing/page/page.ts'
import { sceneOf } from '../../drawing/picture/scene.ts'
import { press } from '../../experimenting/sandbox/pressing.ts'
import { pictureRuns } from '../pictures/step-focus.ts'
import { playLesson } from '../playback/lesson-playback.ts'
import { advanceClock, hasClock } from '../playback/sandbox-clock.ts'

setFlagsFromString('--expose-gc')
const collectGarbage = runInNewContext('gc')

const ACTIONS = 10
/** The run on screen, the two that Undo shows next, and the one in which a value was last changed. */
const MOST_ALIVE = 4

const crashOrRestart = ({ state }, i) =>
  state().intervene({ time: state().cursor.time, action: i % 2 ? 'reboot' : 'crash', target: 'P1' })

test.for([
  ['presses', 'raft-log', true, ({ store }) => press(store, 0)],
  ['typed lines', 'whole-system', true, ({ state }, i) => state().typeLine('W1', `echo ${i} > a`)],
  ['faults in a lesson', 'two-phase-commit', false, crashOrRestart],
  [
    'presses and new values',
    'lost-reply',
    true,
    ({ store, state }, i) =>
      i % 2
        ? state().setParameter('duplicateTable', i % 4 === 1 ? 'off' : 'kept')
        : press(store, 0),
  ],
])('few runs stay alive after many %s', async ([, id, entersSandbox, action]) => {
  const page = testPage(libraryDocument, { plays: false })
  const { store, state, act, open } = page
  await open(libraryDocument(id), { entersSandbox })
  const traces = []
  for (let i = 0; i < ACTIONS; i++) {
    await act(() => action(page, i))
    expect([state().refused, state().run.inputs]).toEqual([null, state().inputs])
    await act(() => (hasClock(state()) ? advanceClock : playLesson)(store, 3))
    sceneOf(pictureRuns(state()), undefined, { width: 1006, height: 630 })
    expect(traces.some((each) => each.deref() === state().run.trace)).toBe(false)
    traces.push(new WeakRef(state().run.trace))
  }
  // A weak reference keeps its target until the current task ends.
  await setImmediate()
  collectGarbage()
  expect(traces.filter((each) => each.deref()).length).toBeLessThanOrEqual(MOST_ALIVE)
  expect(state().back).not.toBeNull()
})
