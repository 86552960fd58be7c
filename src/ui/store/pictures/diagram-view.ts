/** Zooms the Diagram, and pans it into the past. */
import type { StoreApi } from 'zustand/vanilla'
import type { AppState, Store } from '../app-state.ts'
import { hasClock, isPaused, setPaused } from '../playback/sandbox-clock.ts'

export function viewDiagram(store: StoreApi<Store>, diagramZoom: AppState['diagramZoom']): void {
  // A running clock would bring the Diagram back to the present at once.
  const state = store.getState()
  if (diagramZoom?.pan && hasClock(state) && !isPaused(state)) setPaused(store, true)
  store.setState({ diagramZoom })
}

/** A sandbox's cursor moves all the time, so its Diagram keeps the zoom. */
export function returnToCursor(store: StoreApi<Store>): void {
  const state = store.getState()
  if (!state.diagramZoom) return
  const { zoom, pan } = state.diagramZoom
  if (!hasClock(state) || zoom === 1) store.setState({ diagramZoom: null })
  else if (pan !== 0) store.setState({ diagramZoom: { zoom, pan: 0 } })
}
