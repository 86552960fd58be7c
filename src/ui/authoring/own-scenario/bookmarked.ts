/** A bookmark of the author's own scenario holds the students' link, whose edits are not stored. The author is told so. */
import type { StoreApi } from 'zustand/vanilla'
import type { Store } from '../../store/app-state.ts'
import { firstVersion } from '../../store/modes/places.ts'
import { isSameScenario, shownTitle } from '../../store/own-scenario.ts'
import { openStored } from './opening.ts'
import { replaceScenario } from './renaming.ts'
import { linkToStore, SCENARIOS, storedScenario } from './stored-scenarios.ts'

export function offerStored(store: StoreApi<Store>): void {
  const state = store.getState()
  const { ownScenario: own, notify, presenting, embed } = state
  if (!own || own.id || presenting || embed) return
  const opened = linkToStore({ ...state, ...firstVersion(state) })
  const base = storedScenario(own, opened)
  const { id, title = '' } =
    SCENARIOS.latestOf(base) ??
    SCENARIOS.latest().entries.find((each) => each.title !== '' && each.title === own.title) ??
    {}
  if (id === undefined) return
  const keep = (): void => {
    notify(null)
    if (isSameScenario(store.getState().ownScenario, own)) replaceScenario(store, { id }, base)
  }
  notify({
    sentence: `This is the students’ link to your scenario “${shownTitle({ title })}”, so changes here are not stored.`,
    action:
      linkToStore(state) === opened
        ? { label: 'Open your scenario', run: () => openStored(store, id) }
        : { label: 'Store them', run: keep },
  })
}
