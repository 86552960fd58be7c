/** The page's store without a browser: runs are simulated in this process. */

import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { secondRunOf } from '../../ui/store/pictures/step-focus.ts'
import { playLesson } from '../../ui/store/playback/lesson-playback.ts'
import {
  advanceClock,
  clockOf,
  hasClock,
  skipToResult,
} from '../../ui/store/playback/sandbox-clock.ts'
import { whenIdle } from '../../ui/store/runs/slices.ts'
import { createAppStore } from '../../ui/store/store.ts'
import { importsSettled } from '../harness/pending-imports.ts'
import { hasRequests, installFakeClient, serveRequests } from './fake-client.ts'

globalThis.requestAnimationFrame ??= () => 0
globalThis.Element ??= class {}

const MOST_ROUNDS = 500

export function testPage(find = libraryDocument, { plays = true } = {}) {
  installFakeClient()
  const store = createAppStore(find)
  const state = store.getState
  /** Works until the store asks for nothing more, and plays to where playback stops. */
  async function settle() {
    for (let before = null, round = 0; before !== state() || hasRequests(); round++) {
      if (round > MOST_ROUNDS) throw new Error('The store does not come to rest.')
      before = state()
      serveRequests()
      await whenIdle()
      // The store builds the same models, and has them when these promises have settled.
      for (const run of [state().run, secondRunOf(state())])
        if (run?.summary) await loadLessonModel(run)
      await importsSettled()
      // The model of a longer run is built in slices.
      await whenIdle()
      if (!plays || before !== state() || !state().playing) continue
      // A sandbox's clock may never stop, so it goes only as far as anything new happens.
      if (state().inside) advanceClock(store, 1000)
      else if (!hasClock(state())) playLesson(store, 1000)
      else if (state().cursor.time < clockOf(state()).settledNs) skipToResult(store)
    }
  }
  async function act(action) {
    action(state())
    await settle()
  }
  /** Serves the runs that `work` asks for, until it has ended. */
  async function finish<Result>(work: Promise<Result>): Promise<Result> {
    let isOver = false
    const ending = work.finally(() => {
      isOver = true
    })
    ending.catch(() => undefined)
    do await act(() => undefined)
    while (!isOver)
    await act(() => undefined)
    return ending
  }
  const open = (document, opening = {}) =>
    act((s) =>
      s.openRun({ document, authored: false, inputs: defaultInputs(document), ...opening }),
    )
  return { store, state, act, finish, open }
}
