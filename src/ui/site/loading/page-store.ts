/** The store of the page. It begins with the gallery's actions, which wait for the runtime to replace them. */
import { createStore, type StoreApi } from 'zustand/vanilla'
import type { AppState, Store } from '../../store/app-state.ts'
import { initialState } from '../../store/initial-state.ts'
import { loadFailure } from '../../store/load-failure.ts'
import { loadRuntime } from './parts.ts'

type Runtime = Awaited<ReturnType<typeof loadRuntime>>

export function createPageStore(change: Partial<AppState>): StoreApi<Store> {
  const early: Pick<Store, 'notify' | 'open' | 'expectLesson' | 'show' | 'gallery'> = {
    notify: (notice) => store.setState({ notice }),
    open: (id) => withRuntime(store, () => store.getState().open(id)),
    // Nobody has asked for anything, so a failure to load is not reported again.
    expectLesson: (id) =>
      void started?.then(
        () => store.getState().expectLesson(id),
        () => undefined,
      ),
    show: (dialog) => withRuntime(store, () => store.getState().show(dialog)),
    gallery: () => withRuntime(store, () => store.getState().gallery()),
  }
  const store = createStore(() => ({ ...initialState(), ...change, ...early }) as Store)
  return store
}

let started: Promise<Runtime> | undefined

function startRuntime(store: StoreApi<Store>): Promise<Runtime> {
  const pressed: KeyboardEvent[] = []
  const keep = (event: KeyboardEvent): number => pressed.push(event)
  addEventListener('keydown', keep)
  return loadRuntime()
    .finally(() => removeEventListener('keydown', keep))
    .then((runtime) => {
      runtime.start(store, pressed)
      return runtime
    })
}

/** Calls `use` once the store has all its actions. The first call loads them. */
export function withRuntime(store: StoreApi<Store>, use: (runtime: Runtime) => void): void {
  started ??= startRuntime(store)
  started.then(use, () =>
    store.setState({ screen: 'gallery', notice: loadFailure('The lesson player') }),
  )
}
