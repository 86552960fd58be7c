/** Keeps a link to a Python lesson's step on that step. */
import type { Cursor } from '../../../simulation/trace/cursor.ts'

/** A handler writes more records than this, so a cursor within this distance is in the same handler. */
const DISPLAY_RECORDS = 2

/**
 * A lesson's figures are records too. Adding or removing one moves a step by a record within its instant, although the run
 * is the same.
 */
export function linkedCursor(cursor: Cursor, step: Cursor | null | undefined): Cursor {
  const isSameInstant = step?.time === cursor.time && step.ordinal >= 0 && cursor.ordinal >= 0
  return isSameInstant && Math.abs(step.ordinal - cursor.ordinal) <= DISPLAY_RECORDS ? step : cursor
}
