/** Keeps a second simulation a little behind a sandbox's cursor, so that an action need not wait for the whole past. */

import type { StoreApi } from 'zustand/vanilla'
import type { Store } from '../app-state.ts'
import { clockOf, followsClock } from '../playback/sandbox-clock.ts'
import { isReady } from './when-ready.ts'

/** A fault on a message is dated when the message was sent, which is about a second before the click. */
const SECONDS_BEHIND = 3

export function trailCursor(store: StoreApi<Store>): void {
  store.subscribe(() => {
    const state = store.getState()
    // In a shell that comes to rest, the worker keeps the end of the run for the next line instead.
    const hasOtherUsers = state.run?.setup.otherUsers !== undefined && followsClock(state)
    const trails =
      (state.mode.kind === 'operations' || hasOtherUsers) && isReady(state) && !state.held
    const clock = trails ? clockOf(state) : null
    const seconds = clock ? clock.secondsAt(state.cursor.time) - SECONDS_BEHIND : 0
    if (clock && seconds > 0) state.runs.trail(Math.floor(clock.timeAt(seconds)))
  })
}
