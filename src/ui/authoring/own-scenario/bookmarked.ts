/** The students' link stores nothing until its text is edited. An author's bookmark holds that link too, so they are offered their original. */
import type { StoreApi } from 'zustand/vanilla'
import type { OwnScenario } from '../../../sharing/links/state.ts'
import type { Store } from '../../store/app-state.ts'
import { firstVersion } from '../../store/modes/places.ts'
import { newId } from '../../store/new-id.ts'
import { isSameScenario, shownTitle } from '../../store/own-scenario.ts'
import { openStored } from './opening.ts'
import { replaceScenario } from './renaming.ts'
import { linkToStore, SCENARIOS, storedScenario } from './stored-scenarios.ts'

/** The link as it was opened, and the stored scenario from which it comes, if this browser has that. */
function originOf(state: Store, own: OwnScenario) {
  const opened = linkToStore({ ...state, ...firstVersion(state) })
  const base = storedScenario(own, opened)
  const { id, title = '' } =
    SCENARIOS.latestOf(base) ??
    SCENARIOS.latest().entries.find((each) => each.title !== '' && each.title === own.title) ??
    {}
  return { opened, base, id, title }
}

export function keepAsCopy(store: StoreApi<Store>): void {
  const state = store.getState()
  const id = state.ownScenario && originOf(state, state.ownScenario).id
  // This comes first, so that a failure to store takes its place.
  state.notify({
    sentence: 'You are editing a copy, which the gallery lists under Your scenarios.',
    ...(id
      ? { action: { label: 'Open your original', run: () => openStored(store, id) } }
      : { isBrief: true }),
  })
  replaceScenario(store, { id: newId() }, undefined)
}

export function offerStored(store: StoreApi<Store>): void {
  const state = store.getState()
  const { ownScenario: own, notify, presenting, embed } = state
  if (!own || own.id || presenting || embed) return
  const { opened, base, id, title } = originOf(state, own)
  if (id === undefined) return
  const keep = (): void => {
    notify(null)
    if (isSameScenario(store.getState().ownScenario, own)) replaceScenario(store, { id }, base)
  }
  notify({
    sentence: `This is the students’ link to your scenario “${shownTitle({ title })}”, so changes here are not stored in it.`,
    action:
      linkToStore(state) === opened
        ? { label: 'Open your scenario', run: () => openStored(store, id) }
        : { label: 'Store them', run: keep },
  })
}
