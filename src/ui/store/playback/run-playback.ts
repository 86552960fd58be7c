/** Play where there is no text to keep pace with: the run itself is played, from the cursor. */
import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../../analysis/cursors.ts'
import type { Store } from '../app-state.ts'
import { hasTyped } from '../changes/faults.ts'
import { endOnScreen } from '../runs/on-screen.ts'
import { leaveTakeaway } from './lesson-playback.ts'
import { playToResult } from './sandbox-clock.ts'
import { playStory } from './story-playback.ts'

/** At the end of the run, it starts again. */
export function playRun(store: StoreApi<Store>): void {
  leaveTakeaway(store)
  const state = store.getState()
  if (!state.run) return
  const isAtEnd = state.run.summary !== null && state.cursor.time >= endOnScreen(state)
  store.setState({
    playing: true,
    approach: null,
    // Playing on skips an open question without revealing it.
    openQuestion: null,
    ...(isAtEnd ? { cursor: BEGIN } : {}),
  })
  if (hasTyped(state)) playToResult(store)
  else if (isAtEnd) playStory(store)
}
