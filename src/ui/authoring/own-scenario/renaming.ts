/** Gives the Sandbox on screen other words, or another id. */
import type { StoreApi } from 'zustand/vanilla'
import type { OwnScenario } from '../../../sharing/links/state.ts'
import { isOpeningLine } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import type { Bookmark } from '../../store/modes/bookmark.ts'
import type { StoredScenario } from './stored-scenarios.ts'
import { versions } from './versions.ts'

/** Undo takes back actions and not words, so the scenario's bookmarks change with it. `stored` is the version that it may replace. */
export function replaceScenario(
  store: StoreApi<Store>,
  ownScenario: OwnScenario,
  stored: StoredScenario | undefined,
): void {
  const state = store.getState()
  const former = state.ownScenario
  // Without a title, only an empty Sandbox marks where this session began.
  const earlier = ({ back, inputs }: AppState | Bookmark): Bookmark | null =>
    back && (former || (back.mode.kind === 'shell' && !inputs?.interventions.every(isOpeningLine)))
      ? renamed(back)
      : back
  const renamed = (bookmark: Bookmark): Bookmark =>
    bookmark.ownScenario === former
      ? { ...bookmark, ownScenario, back: earlier(bookmark) }
      : bookmark
  versions.set(ownScenario, { shown: '', stored })
  store.setState({
    ownScenario,
    back: earlier(state),
    ...(former && { bookmarks: state.bookmarks.map(renamed) }),
  })
}
