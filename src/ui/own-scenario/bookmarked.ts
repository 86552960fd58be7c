/** A bookmark of the author's own scenario holds the students' link, whose edits are not stored. The author is told so. */
import type { StoreApi } from 'zustand/vanilla'
import type { OwnScenario } from '../../share/state.ts'
import type { Store } from '../store/app-state.ts'
import { shownTitle } from '../store/own-scenario.ts'
import { openStored } from './opening.ts'
import { replaceScenario } from './renaming.ts'
import { SCENARIOS, storedScenario } from './stored-scenarios.ts'

/** `opened` is the link with which the scenario opened, and `shown` the one on screen. */
export function offerStored(
  store: StoreApi<Store>,
  own: OwnScenario,
  opened: string,
  shown: string,
): void {
  const { notify, presenting, embed } = store.getState()
  const base = storedScenario(own, opened)
  const { id, title = '' } =
    SCENARIOS.latestOf(base) ??
    SCENARIOS.latest().entries.find((each) => each.title !== '' && each.title === own.title) ??
    {}
  if (id === undefined || presenting || embed) return
  const keep = (): void => {
    notify(null)
    if (store.getState().ownScenario === own) replaceScenario(store, { ...own, id }, base)
  }
  notify({
    sentence: `This is the students’ link to your scenario “${shownTitle({ title })}”, so changes here are not stored.`,
    action:
      shown === opened
        ? { label: 'Open your scenario', run: () => openStored(store, id) }
        : { label: 'Store them', run: keep },
  })
}
