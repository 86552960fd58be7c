/**
 * Stores each edit of the user's own scenario. Opening one stores nothing, and an edit replaces only the version that it
 * was made to. An edit of any other, to which Back or a second tab has led, is kept as a copy.
 */
import type { StoreApi } from 'zustand/vanilla'
import { lecturePart } from '../../share/lecture.ts'
import { decodeLink } from '../../share/link.ts'
import type { OwnScenario } from '../../share/state.ts'
import { titleAmong } from '../lecture/browser-store.ts'
import type { AppState, Store } from '../store/app-state.ts'
import { isEmptySandbox } from '../store/modes/operations.ts'
import { newId } from '../store/new-id.ts'
import { newScenario, shownTitle } from '../store/own-scenario.ts'
import { askForPersistentStorage } from '../store/persistent-storage.ts'
import { openStored } from './opening.ts'
import { replaceScenario } from './renaming.ts'
import { linkToStore, SCENARIOS, storedLink } from './stored-scenarios.ts'
import { versions } from './versions.ts'

const NOT_STORED =
  'This browser’s storage is full or turned off, so the scenario lasts only as long as this tab. Save it as a file, under Share.'
const TOO_LARGE =
  'This edit is not kept in the browser, because no link can hold it. Save the scenario as a file, under Share.'

function noteOpening(store: StoreApi<Store>, own: OwnScenario, link: string): void {
  versions.set(own, { shown: link, stored: link })
  const stored = SCENARIOS.find(own.id)
  if (!stored || storedLink(stored) === link) return
  store.getState().notify({
    sentence: `This is an earlier version of “${shownTitle(stored)}”. If you edit it, both are kept.`,
    action: { label: 'Open the latest', run: () => openStored(store, stored.id) },
  })
}

function keepAsCopy(store: StoreApi<Store>, own: OwnScenario): void {
  const title = titleAmong(own.title, 'copy', SCENARIOS.latest().lectures)
  store.getState().notify({
    sentence: `This browser has another version of this scenario, so your edit is kept as “${title}”.`,
  })
  replaceScenario(store, { ...own, id: newId(), title })
}

function keepEdit(
  store: StoreApi<Store>,
  state: AppState,
  id: string,
  own: OwnScenario,
  link: string,
): void {
  const { notify } = store.getState()
  if (!decodeLink(link).ok) return notify({ sentence: TOO_LARGE })
  const stored = storedLink(SCENARIOS.find(id))
  if (stored !== undefined && stored !== versions.get(own)?.stored) return keepAsCopy(store, own)
  versions.set(own, { shown: link, stored: link })
  const wasSaved = SCENARIOS.latest().isSaved
  if (isEmptySandbox(state) && own.title === '' && own.instructions === '') SCENARIOS.delete(id)
  else SCENARIOS.keep({ id, title: own.title, lessons: [lecturePart(shownTitle(own), link)] })
  if (SCENARIOS.latest().isSaved) askForPersistentStorage()
  else if (wasSaved) notify({ sentence: NOT_STORED })
}

const followed = new WeakSet<StoreApi<Store>>()

/** `opened` is the state in which the first scenario was opened. */
export function keepScenarios(store: StoreApi<Store>, opened = store.getState()): void {
  if (followed.has(store)) return
  followed.add(store)
  let last: Partial<AppState> = {}
  function follow(state: AppState): void {
    const { ownScenario: own, inputs, mode, refused } = state
    // The fault that “What if?” adds is no edit.
    if (!own?.id || mode.kind !== 'shell' || refused !== null) return
    if (own === last.ownScenario && inputs === last.inputs) return
    last = { ownScenario: own, inputs }
    const [link, known] = [linkToStore(state), versions.get(own)]
    if (!known) noteOpening(store, own, link)
    else if (known.shown === undefined) versions.set(own, { ...known, shown: link })
    else if (known.shown !== link) keepEdit(store, state, own.id, own, link)
  }
  follow(opened)
  follow(store.getState())
  store.subscribe(() => follow(store.getState()))
}

/** A scenario from somebody's link becomes the user's own copy. */
export function reword(store: StoreApi<Store>, words: Partial<Omit<OwnScenario, 'id'>>): void {
  keepScenarios(store)
  replaceScenario(store, { ...newScenario(), ...store.getState().ownScenario, ...words })
}
