/** The selection's run and the cursor in it, throttled during playback. */
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import type { PictureStep } from '../../drawing/picture/moment.ts'
import type { RunView } from '../app-state.ts'
import { useApp, useAppStore, useSettledCursor } from '../context.ts'
import { runOf, selectedPicture } from './selected-run.ts'

export interface SelectedRun {
  readonly run: RunView
  readonly cursor: Cursor
  readonly step: PictureStep
  /** How many of its records lie before the cursor. */
  readonly prefix: number
}

export function useSelectedRun(intervalMs?: number): SelectedRun | null {
  const state = useAppStore().getState()
  const run = useApp((s) => runOf(s, s.selection))
  useApp((s) => s.traceVersion)
  const { cursor, step } = selectedPicture({ ...state, cursor: useSettledCursor(intervalMs) })
  return run && { run, cursor, step, prefix: run.trace.prefix(cursor) }
}
