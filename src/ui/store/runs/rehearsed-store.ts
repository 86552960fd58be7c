/** Opens a card's lesson in a store of its own, from the run that the gallery has made. */
import { createStore, type StoreApi } from 'zustand/vanilla'
import type { Parts } from '../../../base/parts.ts'
import type { FinishedRun } from '../../../worker/client-early-runs.ts'
import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import type { Store } from '../app-state.ts'
import { initialState } from '../initial-state.ts'
import { entryLinksOf } from '../links/entry-links.ts'
import { openCard } from '../screens.ts'
import { awaitsSecondRun, loadModels } from './models.ts'
import { runViewOf } from './run-view.ts'
import { Runs } from './runs.ts'
import { inSlices } from './slices.ts'
import { runWaitingMoves } from './when-ready.ts'

/** The run keeps its model. The store has no actions and requests no further run. It rejects once `isWanted` is false. */
export async function rehearsedStore(
  finished: FinishedRun,
  isWanted: () => boolean,
): Promise<StoreApi<Store>> {
  function* whileWanted<T>(parts: Parts<T>): Parts<T> {
    while (isWanted()) {
      const part = parts.next()
      if (part.done) return part.value
      yield
    }
    throw new Error('The gallery has been left.')
  }
  const { inputs, document } = finished.job
  const run = runViewOf(inputs, document, finished)
  await loadLessonModel(run, (parts) => inSlices(whileWanted(parts)))
  const store = createStore(() => initialState() as Store)
  const runs = new Runs(store)
  runs.early.keep(finished)
  runWaitingMoves(store, awaitsSecondRun)
  loadModels(store)
  store.setState({ runs })
  openCard(store, document)
  // The click also writes the address.
  entryLinksOf(store.getState())
  return store
}
