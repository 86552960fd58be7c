/** The edits of a scenario's text. Each is stored at once, and `follower.ts` brings its run. */
import type { StoreApi } from 'zustand/vanilla'
import { withHidden, withValues } from '../../../scenario/text/edit.ts'
import type { Store } from '../../store/app-state.ts'
import { undoBookmark } from '../../store/modes/change-run.ts'
import { updateMode } from '../../store/modes/go.ts'
import { isClocked } from '../../store/modes/mode.ts'
import { whenReady } from '../../store/runs/when-ready.ts'
import { keepScenarios, reword } from '../own-scenario/keeping.ts'
import { withText } from '../own-scenario/scenario-text.ts'
import { followerOf } from './follower.ts'

export { followerOf }

/** If it `continues` the last edit, one Undo takes back both. */
export function editText(store: StoreApi<Store>, text: string, continues = false): void {
  followerOf(store)
  const state = store.getState()
  const { ownScenario: own, back } = state
  if (!own || own.text === text) return
  store.setState({ ownScenario: withText(own, text), back: continues ? back : undoBookmark(state) })
}

/** The stores whose user has just asked for the editor. If it merely comes back, a shortcut must not be typed into it. */
export const awaitingFocus = new WeakSet<StoreApi<Store>>()

/** Opens the editor. A session becomes a scenario, and the follower writes its text. */
export function editAsText(store: StoreApi<Store>): void {
  followerOf(store)
  keepScenarios(store)
  awaitingFocus.add(store)
  whenReady(store, () => {
    if (!isClocked(store.getState().mode)) return
    updateMode(
      store,
      (mode) => {
        if (!isClocked(mode)) return mode
        const { answer: _ended, ...session } = mode
        return { ...session, isReplayed: false }
      },
      { editsText: true, selection: null, listsSuggestions: false },
    )
    if (!store.getState().ownScenario) reword(store, {})
  })
}

export function removeCompareLine(store: StoreApi<Store>): void {
  editText(store, withValues(store.getState().ownScenario?.text ?? '', 'compare', {}))
}

export function addToHideLine(store: StoreApi<Store>, label: string): void {
  editText(store, withHidden(store.getState().ownScenario?.text ?? '', label))
}
