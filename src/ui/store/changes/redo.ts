/** Undo and Redo in a scenario. Both go from one of its versions to another, even if those are of two systems. */
import type { StoreApi } from 'zustand/vanilla'
import type { AppState, Store } from '../app-state.ts'
import type { Bookmark } from '../modes/bookmark.ts'
import { undoBookmark } from '../modes/change-run.ts'
import { returnTo } from '../modes/go.ts'
import { isSameScenario } from '../own-scenario.ts'

/** The versions to which Redo leads, the next one first. A new edit changes `back`, and so ends them. */
export function undoneVersions({ undone, back, ownScenario }: AppState): readonly Bookmark[] {
  const isCurrent =
    undone?.back === back && isSameScenario(undone.versions[0]?.ownScenario ?? null, ownScenario)
  return isCurrent ? undone.versions : []
}

function showVersion(store: StoreApi<Store>, version: Bookmark, along: Partial<AppState>): void {
  const { scenario } = version
  const isOtherSystem = scenario.document !== store.getState().document
  returnTo(store, version, { ...(isOtherSystem && scenario), notice: null, waiting: [], ...along })
}

/** Notes what the mode's own `undo` takes back. */
export function undoForRedo(store: StoreApi<Store>, undo: () => void): void {
  const before = store.getState()
  const { back, ownScenario, document } = before
  if (!ownScenario || !back || !isSameScenario(back.ownScenario, ownScenario)) return undo()
  // A version of a text may differ in its words alone, which the modes would pass over.
  const isOtherText = back.ownScenario?.text !== ownScenario.text
  if (isOtherText || back.scenario.document !== document) showVersion(store, back, {})
  else undo()
  const versions = [undoBookmark(before), ...undoneVersions(before)]
  store.setState((after) => ({ undone: { back: after.back, versions } }))
}

export function redo(store: StoreApi<Store>): void {
  const state = store.getState()
  const [next, ...versions] = undoneVersions(state)
  if (!next) return
  const back = undoBookmark(state)
  const announcement = `Redone. ${versions.length > 0 ? versions.length : 'No'} more can be redone.`
  showVersion(store, next, { back, undone: { back, versions }, announcement })
}
