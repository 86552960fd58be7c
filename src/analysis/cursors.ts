/** The beginning of a run, and the order of cursors. */
import type { Cursor } from '../simulation/trace/cursor.ts'

/** The initial cursor, at which the machines are on and the programs have started. */
export const BEGIN: Cursor = { time: 0, ordinal: -1 }

export function compareCursors(one: Cursor, two: Cursor): number {
  if (one.time !== two.time) return one.time - two.time
  const place = ({ ordinal }: Cursor): number => (ordinal < 0 ? Number.MAX_SAFE_INTEGER : ordinal)
  return place(one) - place(two)
}
