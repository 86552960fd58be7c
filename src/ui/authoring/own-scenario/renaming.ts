/** Gives the Sandbox on screen other words, or another id. */
import type { StoreApi } from 'zustand/vanilla'
import type { OwnScenario } from '../../../sharing/links/state.ts'
import { isOpeningLine } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import type { Bookmark } from '../../store/modes/bookmark.ts'
import { placeOf } from '../../store/modes/mode.ts'
import { asVersionOf, isSameScenario } from '../../store/own-scenario.ts'
import { reworded, type Words } from './scenario-text.ts'
import type { StoredScenario } from './stored-scenarios.ts'
import { versions } from './versions.ts'

/** Undo takes back actions and not these, so the scenario's bookmarks change with it. `stored` is the version that it may replace. */
export function replaceScenario(
  store: StoreApi<Store>,
  { id, ...words }: Partial<Words> & { readonly id: string },
  stored: StoredScenario | undefined,
): void {
  const state = store.getState()
  const former = state.ownScenario
  const changed = (own: OwnScenario | null): OwnScenario => ({
    ...reworded(own ?? { title: '', instructions: '' }, words),
    id,
  })
  const ownScenario = changed(former)
  // Without a title, only an empty Sandbox marks where this session began.
  const earlier = ({ back, inputs }: AppState | Bookmark): Bookmark | null =>
    back && (former || (placeOf(back) === 'sandbox' && !inputs?.interventions.every(isOpeningLine)))
      ? renamed(back)
      : back
  const renamed = (bookmark: Bookmark): Bookmark => {
    const own = bookmark.ownScenario
    if (!isSameScenario(own, former)) return bookmark
    const version = own === former ? ownScenario : asVersionOf(ownScenario, changed(own))
    return { ...bookmark, ownScenario: version, back: earlier(bookmark) }
  }
  versions.set(ownScenario, { shown: '', stored })
  store.setState({
    ownScenario,
    back: earlier(state),
    ...(former && { bookmarks: state.bookmarks.map(renamed) }),
  })
}
