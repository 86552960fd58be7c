/** The store for React, and the cursor for what is too slow to be drawn with every frame. */
import { createContext, useContext, useEffect, useState } from 'react'
import { useStore } from 'zustand'
import type { StoreApi } from 'zustand/vanilla'
import type { Cursor } from '../../trace/cursor.ts'
import type { Mark, RunView, Store } from './app-state.ts'
import { runOf } from './on-screen.ts'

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
const APART_MS = 20
let toldAt = 0

/** The cursor, at once when it rests and a few times a second while the run plays: every so many ms. */
export function useSettledCursor(every = SETTLE_MS): Cursor {
  const store = useAppStore()
  const [cursor, setCursor] = useState(() => store.getState().cursor)
  useEffect(() => {
    let last = 0
    const follow = (state: Store): void => {
      const now = performance.now()
      if (state.playing && (now - last < every || now - toldAt < APART_MS)) return
      last = now
      toldAt = now
      setCursor(state.cursor)
    }
    follow(store.getState())
    return store.subscribe(follow)
  }, [store, every])
  return cursor
}

export interface RunHere {
  readonly run: RunView
  readonly cursor: Cursor
  /** How many of its records lie before the cursor. */
  readonly prefix: number
}

/** The selection's run and the cursor in it, throttled to `every` ms during playback. */
export function useRunHere(every = SETTLE_MS): RunHere | null {
  const run = useApp((s) => runOf(s, s.selection))
  useApp((s) => s.grown)
  const cursor = useSettledCursor(every)
  return run && { run, cursor, prefix: run.trace.prefix(cursor) }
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
