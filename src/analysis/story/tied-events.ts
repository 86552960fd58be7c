/** Locates the events to which a caption's sentences are tied. */

import { cached } from '../../base/cached.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { compareCursors } from '../cursors.ts'
import { type StepPlace, stepCursors } from './story-steps.ts'

/** Every frame asks for the events, so each search is made once. */
const searched = cached(
  (_: Trace) => new WeakMap<readonly StepPlace[], readonly (Cursor | null)[]>(),
)

/** One cursor for each tie, or none at all unless every event occurs, in order, by the step's end `to`. */
export function tiedEvents(
  trace: Trace,
  ties: readonly StepPlace[] | undefined,
  to: Cursor,
): Cursor[] {
  if (!ties || !trace.isWhole) return []
  const found = searched(trace).get(ties) ?? stepCursors(trace, ties)
  searched(trace).set(ties, found)
  const events: Cursor[] = []
  for (const event of found) {
    const previous = events.at(-1)
    if (!event || event.time > to.time || (previous && compareCursors(event, previous) < 0))
      return []
    // A step may end among the effects of its last event.
    events.push(compareCursors(event, to) > 0 ? to : event)
  }
  return events
}

/** How many of the events have happened at the cursor. */
export const countHappened = (events: readonly Cursor[], cursor: Cursor): number =>
  events.filter((event) => compareCursors(event, cursor) <= 0).length
