/** Keeps further simulations a little behind a sandbox's cursor, so that an action need not wait for the whole past. */

import type { StoreApi } from 'zustand/vanilla'
import type { Store } from '../app-state.ts'
import { clockOf, followsClock } from '../playback/sandbox-clock.ts'
import { SECONDS_BEHIND } from './other-users-window.ts'
import { isReady } from './when-ready.ts'

export function trailCursor(store: StoreApi<Store>): void {
  store.subscribe(() => {
    const state = store.getState()
    // In a shell that comes to rest, the worker keeps the end of the run for the next line instead.
    const hasOtherUsers = state.run?.setup.otherUsers !== undefined && followsClock(state)
    const trails =
      (state.mode.kind === 'operations' || hasOtherUsers) && isReady(state) && !state.held
    const clock = trails ? clockOf(state) : null
    if (!clock) return
    const { far, near } = SECONDS_BEHIND
    const instantsNs = (hasOtherUsers ? [far, near] : [far])
      .map((behind) => clock.secondsAt(state.cursor.time) - behind)
      .flatMap((seconds) => (seconds > 0 ? Math.floor(clock.timeAt(seconds)) : []))
    if (instantsNs.length > 0) state.runs.trail(instantsNs)
  })
}
