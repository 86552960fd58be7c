/** Where a scenario's text is edited, and where an action belongs that is pointed at beside it. */
import { nextStopNs } from '../../analysis/sandbox/session-pace.ts'
import { isNarrowWindow } from '../drawing/controls/use-narrow.ts'
import type { AppState } from './app-state.ts'
import { isClocked } from './modes/mode.ts'
import { actionsOf, replayEndNs } from './modes/replay.ts'
import { clockOf } from './playback/sandbox-clock.ts'
import { showsCode } from './scenario.ts'

/** A text names a system of the library. A Sandbox in a lecture, or among a teacher's steps, is kept with those. */
export const offersText = (state: AppState): boolean =>
  isClocked(state.mode) &&
  !(state.authored || state.annotation || state.lecture || showsCode(state))

/** Unless they ask for it, only an author at a large window has the editor. A replay has the list. */
export function showsEditor(state: AppState): boolean {
  const { ownScenario: own, editsText, presenting, mode } = state
  if (!own || !offersText(state) || (isClocked(mode) && mode.isReplayed)) return false
  return editsText ?? (!!own.id && own.text !== undefined && !presenting && !isNarrowWindow())
}

/**
 * The cursor's instant, or else the rest to which the editor's picture is still playing. Its lines show their results at once,
 * so an author who writes and then reads means a read after the write. One who has paused or gone back means the cursor.
 */
export function pointedNs(state: AppState): number {
  const { mode, cursor, inside } = state
  const playsToRest = isClocked(mode) && !mode.isPaused && cursor.time >= mode.seenNs && !inside
  const clock = playsToRest && showsEditor(state) ? clockOf(state) : null
  if (!clock) return cursor.time
  // A shell rests at its prompt, so that a job in the background can still be struck.
  const lastNs = actionsOf(state).at(-1)?.time ?? 0
  const promptNs = mode.kind === 'shell' ? nextStopNs(clock.model, lastNs, lastNs) : undefined
  return Math.max(cursor.time, Math.min(promptNs ?? Infinity, replayEndNs(state)))
}
