/** The page's store without a browser: runs are simulated in this process. */

import { vi } from 'vitest'
import { defaultInputs } from '../document/default-inputs.ts'
import { libraryDocument } from '../registry/catalogue.ts'
import { runScenario } from '../runner/run.ts'
import { loadLessonModel } from '../ui/picture/load-model.ts'
import { secondRunOf } from '../ui/store/pictures/step-focus.ts'
import { playLesson } from '../ui/store/playback/lesson-playback.ts'
import { clockOf, hasClock, skipToResult } from '../ui/store/playback/sandbox-clock.ts'
import { whenIdle } from '../ui/store/runs/slices.ts'
import { createAppStore } from '../ui/store/store.ts'
import { SimulationClient } from '../worker/client.ts'
import { cachedDerivedMetrics } from './library/cached-runs.ts'

globalThis.requestAnimationFrame ??= () => 0
globalThis.Element ??= class {}

const MOST_ROUNDS = 500

/** The latest request of each worker. */
const requests = new Map()

function simulate({ document, inputs, level, derived }, listener) {
  const sink = {
    setup: (setup) => listener.setup?.(setup),
    chunk: (each) => listener.chunk?.(each),
  }
  const summary = runScenario(document, inputs, { level }, sink)
  const sweeps = derived ? cachedDerivedMetrics(document, inputs) : {}
  listener.done({ ...summary, metrics: { ...summary.metrics, ...sweeps } })
}

export function testPage(find = libraryDocument, { plays = true } = {}) {
  vi.spyOn(SimulationClient.prototype, 'isIdle', 'get').mockImplementation(function () {
    return !requests.has(this)
  })
  vi.spyOn(SimulationClient.prototype, 'run').mockImplementation(function (...request) {
    requests.set(this, request)
    return () => requests.get(this) === request && requests.delete(this)
  })
  const store = createAppStore(find)
  const state = store.getState
  /** Works until the store asks for nothing more, and plays to where playback stops. */
  async function settle() {
    for (let before = null, round = 0; before !== state() || requests.size > 0; round++) {
      if (round > MOST_ROUNDS) throw new Error('The store does not come to rest.')
      before = state()
      for (const [client, request] of [...requests]) {
        if (requests.get(client) !== request) continue
        requests.delete(client)
        simulate(...request)
      }
      await whenIdle()
      // The store builds the same models, and has them when these promises have settled.
      for (const run of [state().run, secondRunOf(state())])
        if (run?.summary) await loadLessonModel(run)
      await vi.dynamicImportSettled()
      if (!plays || before !== state() || !state().playing) continue
      // A sandbox's clock may never stop, so it goes only as far as anything new happens.
      if (!hasClock(state())) playLesson(store, 1000)
      else if (state().cursor.time < clockOf(state()).settledNs) skipToResult(store)
    }
  }
  async function act(action) {
    action(state())
    await settle()
  }
  const open = (document, opening = {}) =>
    act((s) =>
      s.openRun({ document, authored: false, inputs: defaultInputs(document), ...opening }),
    )
  return { store, state, act, open }
}
