/** Everything that acts on the store. The gallery appears without it, and `page-store.ts` loads it. */
import type { StoreApi } from 'zustand/vanilla'
import { loadGestures } from '../../drawing/picture/load-gestures.ts'
import { loadGlossary } from '../../lesson/glossary/use-glossary.ts'
import type { Store } from '../../store/app-state.ts'
import { Address } from '../../store/links/address.ts'
import { keepSandboxes } from '../../store/links/kept-sandboxes.ts'
import { loadFailure } from '../../store/load-failure.ts'
import { hasStoredScenarios } from '../../store/own-scenario.ts'
import { startPlayback } from '../../store/playback/playback.ts'
import { Runs } from '../../store/runs/runs.ts'
import { addActions } from '../../store/store.ts'
import { keepRounds } from '../../store/story/kept-rounds.ts'
import { recordProgress } from '../../store/story/progress.ts'
import { listenToKeys, press } from '../keyboard/keyboard.ts'
import { findScenario } from './library.ts'
import { loadScenario } from './parts.ts'
import { recogniseOwnWork } from './recognise-own-work.ts'

export { Spoken } from '../chrome/spoken.tsx'
export { openFile } from './open-file.ts'

/** A worker's first run in Python also compiles the interpreter, so the gallery makes a short one while it is being read. */
const WARM_UP = { lesson: 'paxos', afterMs: 600 }

/**
 * The storage is loaded with the first scenario that may be this browser's own. It is told how that was opened, in case an edit
 * comes first. A reader needs only the tab's Undo.
 */
function keepOwnScenarios(store: StoreApi<Store>): void {
  const stop = store.subscribe((opened, before) => {
    const { ownScenario: own } = opened
    if (!own || own === before.ownScenario) return
    const fail = (): void => opened.notify(loadFailure('The storage of your scenarios'))
    if (!own.id && !hasStoredScenarios())
      return void import('../../authoring/own-scenario/kept-undo.ts').then(
        ({ keepUndo }) => keepUndo(store),
        fail,
      )
    stop()
    import('../../authoring/own-scenario/keeping.ts').then(
      ({ keepScenarios }) => keepScenarios(store, opened),
      fail,
    )
  })
}

/** `pressed` holds the keys that were pressed while this module was loading. */
export function start(store: StoreApi<Store>, pressed: readonly KeyboardEvent[]): void {
  const runs = new Runs(store)
  if (store.getState().screen === 'gallery') {
    runs.startWorker()
    void loadGlossary()
    // The first picture requests them again, and then reports a failure.
    loadGestures().catch(() => undefined)
  }
  // Opening the lesson repeats whatever fails here, and then reports it.
  runs.early.onFinished = (run) =>
    loadScenario()
      .then(({ rehearse }) => rehearse(store, run))
      .catch(() => undefined)
  addActions(store, findScenario, runs)
  startPlayback(store)
  recordProgress(store)
  keepRounds(store)
  keepOwnScenarios(store)
  recogniseOwnWork(store)
  addEventListener('pagehide', keepSandboxes(store))
  for (const event of pressed) press(store, event)
  new Address(store, findScenario).start()
  listenToKeys(store)
  setTimeout(() => store.getState().expectLesson(WARM_UP.lesson), WARM_UP.afterMs)
}
