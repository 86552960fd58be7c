// @slow
import { setTimeout as nextTask } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { hasRequests } from '../../../testing/page/fake-client.ts'
import { testPage } from '../../../testing/page/page.ts'
import type { FinishedRun } from '../../../worker/client-early-runs.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { sceneOf } from '../../drawing/picture/scene.ts'
import type { Store } from '../app-state.ts'
import { linkOf } from '../links/link.ts'
import { pictureRuns } from '../pictures/step-focus.ts'
import { rehearsedStore } from './rehearsed-store.ts'
import { isReady } from './when-ready.ts'

async function galleryWith(id: string) {
  const page = testPage(libraryDocument, { plays: false })
  const finished: FinishedRun[] = []
  page.state().runs.early.onFinished = (run) => finished.push(run)
  await page.act((s) => s.gallery())
  await page.act((s) => s.expectLesson(id))
  await page.act(() => undefined)
  return { ...page, finished: finished[0] }
}

const pageOf = (state: Store) => [
  linkOf(state),
  JSON.stringify(
    sceneOf(pictureRuns(state), undefined, { width: 950, height: 620 }).map(
      ({ sketch }) => sketch.shapes,
    ),
  ),
]

test.for(['paxos', 'lost-reply', 'whole-system'])(
  'after its rehearsal, %s opens at once, with the page that it has without one',
  async (id) => {
    const { state, act, finished } = await galleryWith(id)
    const before = state()
    const rehearsed = (await rehearsedStore(finished, () => true)).getState()
    expect([state() === before, hasRequests()]).toEqual([true, false])
    state().open(id)
    expect([isReady(state()), state().waiting]).toEqual([true, []])
    expect(lessonModelOf(state().run)).toBe(lessonModelOf(rehearsed.run))
    await act(() => undefined)
    const plain = testPage(libraryDocument, { plays: false })
    await plain.act((s) => s.open(id))
    expect(pageOf(state())).toEqual(pageOf(plain.state()))
  },
)

test('a rehearsal builds no model once the gallery has been left', async () => {
  const { state, act, finished } = await galleryWith('lost-reply')
  const rehearsal = rehearsedStore(finished, () => state().screen === 'gallery')
  state().openSyllabus()
  await expect(rehearsal).rejects.toThrow('left')
  expect(lessonModelOf({ ...finished, inputs: finished.job.inputs })).toBeNull()
  await act((s) => s.open('lost-reply'))
  expect(isReady(state())).toBe(true)
})

test('a link gets the gallery’s run in a later task, as it would from the worker', async () => {
  const { state, finished } = await galleryWith('paxos')
  const { document } = finished.job
  state().openRun({ document, authored: false, inputs: defaultInputs(document) })
  expect([state().run, hasRequests()]).toEqual([null, false])
  await nextTask(1)
  expect(state().run.trace).toBe(finished.trace)
})
