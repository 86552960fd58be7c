/** Gives each transaction in a range a row with its name, if there is room. */

import type { DeclaredBar } from '../../analysis/lesson/declared-bar.ts'
import { latest } from '../../analysis/lesson/sorted.ts'
import { declaredSpan } from '../../analysis/timeline/declared-tracks.ts'
import {
  ownLook,
  spansIn,
  type TimeRange,
  type Track,
  trackOf,
} from '../../analysis/timeline/track.ts'
import { groupBy } from '../../base/group-by.ts'
import { NONE } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'

/** In a row of its own, an outcome goes on to the cursor, and so has room for its words. */
const ownTrack = (bar: DeclaredBar): Track =>
  trackOf(bar.parent ? `↳ ${bar.name}` : bar.name, [{ ...declaredSpan(bar), end: NONE }], ownLook)

/** More than `most` stay in their shared track. A range without any has the outcome of the last one before it. */
export function transactionRows(
  trace: Trace,
  shared: Track,
  range: TimeRange,
  most: number,
): Track[] {
  const within = spansIn(trace, shared.spans, range, most + 1)
  const last = latest(shared.spans.all, trace.firstAt(range.from))
  const spans =
    within.length === 0 && last ? shared.spans.overlapping(last.at, last.at + 1, most + 1) : within
  const bars = spans.flatMap(({ declared }) => declared ?? [])
  if (bars.length === 0 || bars.length > most) return [shared]
  const children = groupBy(bars, ({ parent }) => bars.find(({ name }) => name === parent))
  const below = (parent?: DeclaredBar): DeclaredBar[] =>
    (children.get(parent) ?? []).flatMap((bar) => [bar, ...below(bar)])
  return below().map(ownTrack)
}
