/** A key that is pressed just after the page has changed was meant for the old page, so it must not reveal an answer. */

import { HOLD_MS } from '../../lesson/story/use-hold.ts'
import type { AppState } from '../../store/app-state.ts'

/** The keys that turn a page, and that reveal the answer at a question. */
const ONWARD: readonly string[] = [' ', 'PageDown']

let lastChangeMs = Number.NEGATIVE_INFINITY

/** A press that was meant to skip a motion may come just after its end. */
export function noteEndOfMotion(state: AppState, before: AppState): void {
  if (before.playing && !state.playing) lastChangeMs = performance.now()
}

/** Returns whether the press is hurried. Each press restarts the wait, so that a run of presses stops at a question. */
export function notePress(state: AppState, key: string, event: KeyboardEvent): boolean {
  if (state.presenting || !ONWARD.includes(key)) return false
  const isSoon = event.timeStamp - lastChangeMs < HOLD_MS
  lastChangeMs = performance.now()
  return isSoon || event.repeat || state.waiting.length > 0
}
