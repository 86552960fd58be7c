/**
 * Stores each edit of the user's own scenario. Opening one stores nothing, and an edit replaces only the version that it
 * was made to. An edit of any other, to which Back or a second tab has led, is kept as a copy.
 */
import type { StoreApi } from 'zustand/vanilla'
import { decodeLink } from '../../../sharing/links/link.ts'
import type { OwnScenario } from '../../../sharing/links/state.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { placeOf } from '../../store/modes/mode.ts'
import { isEmptySandbox } from '../../store/modes/operations.ts'
import { newId } from '../../store/new-id.ts'
import { isSameScenario, shownTitle } from '../../store/own-scenario.ts'
import { notStored } from '../../store/own-work/sentences.ts'
import { keepAsCopy, offerStored } from './bookmarked.ts'
import { keepUndo } from './kept-undo.ts'
import { openStored } from './opening.ts'
import { replaceScenario } from './renaming.ts'
import type { Words } from './scenario-text.ts'
import { linkToStore, SCENARIOS, storedScenario } from './stored-scenarios.ts'
import { versions } from './versions.ts'

const TOO_LARGE =
  'This edit is not kept in the browser, because no link can hold it. Use Save your own copy under Share.'

const KEPT_AS_COPY =
  'This browser has another version of this scenario, so your edit is kept as a copy. The gallery lists both.'

function noteOpening(store: StoreApi<Store>, own: OwnScenario, link: string): void {
  const shown = storedScenario(own, link)
  versions.set(own, { shown: link, stored: shown })
  const stored = SCENARIOS.find(own.id)
  if (!stored || SCENARIOS.isSame(stored, shown)) return
  store.getState().notify({
    sentence: `This is an earlier version of “${shownTitle(stored)}”. If you edit it, both are kept.`,
    action: { label: 'Open the latest', run: () => openStored(store, stored.id) },
  })
}

/** The page writes the lines `system` and `set` by itself. */
const hasWords = ({ title, instructions, text = '' }: OwnScenario): boolean =>
  title + instructions + text.replace(/^(system|set)\b[^#\n]*$/gm, '').trim() !== ''

function keepEdit(
  store: StoreApi<Store>,
  state: AppState,
  id: string,
  own: OwnScenario,
  link: string,
): void {
  const { notify } = store.getState()
  if (!decodeLink(link).ok) return notify({ sentence: TOO_LARGE })
  const base = versions.get(own)?.stored
  if (isEmptySandbox(state) && !hasWords(own)) {
    versions.set(own, { shown: link, stored: base })
    if (!SCENARIOS.hasOtherThan(id, base)) SCENARIOS.delete(id)
    return
  }
  const wasSaved = SCENARIOS.latest().isSaved
  const kept = SCENARIOS.keepEdit(storedScenario(own, link), base)
  if (kept.id === id) versions.set(own, { shown: link, stored: kept })
  else {
    notify({ sentence: KEPT_AS_COPY })
    replaceScenario(store, { id: kept.id }, kept)
  }
  if (wasSaved && !SCENARIOS.latest().isSaved) notify({ sentence: notStored(SCENARIOS) })
}

const followed = new WeakSet<StoreApi<Store>>()

/** `opened` is the state in which the first scenario was opened. */
export function keepScenarios(store: StoreApi<Store>, opened = store.getState()): void {
  if (followed.has(store)) return
  followed.add(store)
  keepUndo(store)
  let last: Partial<AppState> = {}
  function follow(state: AppState): void {
    const { ownScenario: own, inputs, mode, refused } = state
    // The fault that “What if?” adds is no edit.
    if (!own || placeOf({ mode }) !== 'sandbox' || refused !== null) return
    if (own === last.ownScenario && inputs === last.inputs) return
    const former = last.ownScenario
    last = { ownScenario: own, inputs }
    // A reader who only tries a fault also gets its line, but has not opened the editor.
    const isEdit = former?.text !== undefined && former.text !== own.text && state.editsText
    if (!own.id)
      return isEdit && isSameScenario(former, own) ? keepAsCopy(store) : offerStored(store)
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
export function reword(store: StoreApi<Store>, words: Partial<Words>): void {
  keepScenarios(store)
  const own = store.getState().ownScenario
  const stored = own ? versions.get(own)?.stored : undefined
  replaceScenario(store, { id: own?.id ?? newId(), ...words }, stored)
}
