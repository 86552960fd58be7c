/** React hooks for the store, and a throttled cursor for views that are too slow to draw on every frame. */
import { createContext, useContext, useEffect, useState } from 'react'
import { useStore } from 'zustand'
import type { StoreApi } from 'zustand/vanilla'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import type { Mark, Store } from './app-state.ts'

export const StoreContext = createContext<StoreApi<Store> | null>(null)

export function useAppStore(): StoreApi<Store> {
  const store = useContext(StoreContext)
  if (!store) throw new Error('The component is rendered outside the store provider.')
  return store
}

export function useApp<T>(select: (state: Store) => T): T {
  return useStore(useAppStore(), select)
}

const SETTLE_MS = 150
/** During playback at most one panel updates per frame. */
const PANEL_GAP_MS = 20
let lastUpdateAt = 0

/** The cursor, updated at once while paused and every `intervalMs` during playback. A rewind does not wait. */
export function useSettledCursor(intervalMs = SETTLE_MS): Cursor {
  const store = useAppStore()
  const [cursor, setCursor] = useState(() => store.getState().cursor)
  useEffect(() => {
    let last = 0
    let shownNs = 0
    const follow = (state: Store): void => {
      const now = performance.now()
      const isEarly = now - last < intervalMs || now - lastUpdateAt < PANEL_GAP_MS
      if (state.playing && isEarly && state.cursor.time >= shownNs) return
      shownNs = state.cursor.time
      last = now
      lastUpdateAt = now
      setCursor(state.cursor)
    }
    follow(store.getState())
    return store.subscribe(follow)
  }, [store, intervalMs])
  return cursor
}

/** Which compared run holds the selection; null without a comparison. */
export function useComparedRun(): 1 | 2 | null {
  return useApp((s) => (s.other === null ? null : (s.selection?.comparedRun ?? 1)))
}

/** Selects within the same run: record indexes differ between runs. */
export function useSelectHere(): (mark: Mark) => void {
  const store = useAppStore()
  return (mark) => {
    const { selection, select } = store.getState()
    select(
      selection?.comparedRun === undefined ? mark : { ...mark, comparedRun: selection.comparedRun },
    )
  }
}
