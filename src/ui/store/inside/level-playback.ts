/** Moves the cursor within the open level. The mode and its clock are left alone, so that leaving finds them as they were. */

import type { StoreApi } from 'zustand/vanilla'
import { clamp } from '../../../base/arithmetic.ts'
import type { AppState, Store } from '../app-state.ts'
import { prefersNoAnimation } from '../playback/lesson-playback.ts'
import { lastShownNs, levelHere } from './level-here.ts'

export function isAtLevelEnd(state: AppState): boolean {
  const level = levelHere(state)
  return level !== undefined && state.cursor.time >= lastShownNs(state, level)
}

export function seekInLevel(store: StoreApi<Store>, ns: number, plays = false): void {
  const state = store.getState()
  const level = levelHere(state)
  if (!level) return
  const end = lastShownNs(state, level)
  const time = clamp(Math.round(ns), level.from, end)
  store.setState({ cursor: { time, ordinal: -1 }, playing: plays && time < end })
}

export const skipLevel = (store: StoreApi<Store>): void =>
  seekInLevel(store, Number.POSITIVE_INFINITY)

/** Plays the rest of the level, or shows its end if the user prefers reduced motion. */
export function showLevelFrom(store: StoreApi<Store>, ns: number): void {
  if (prefersNoAnimation()) skipLevel(store)
  else seekInLevel(store, ns, true)
}

/** At the level's end, Play begins again. */
export function playLevel(store: StoreApi<Store>): void {
  const state = store.getState()
  seekInLevel(store, isAtLevelEnd(state) ? 0 : state.cursor.time, true)
}
