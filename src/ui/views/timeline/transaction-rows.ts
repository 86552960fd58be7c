/** Gives each transaction in a range a row with its name, if there is room. */

import type { DeclaredBar } from '../../../analysis/lesson/declared-bar.ts'
import { byRecord, latest } from '../../../analysis/lesson/sorted.ts'
import { declaredSpan } from '../../../analysis/timeline/declared-tracks.ts'
import {
  ownLook,
  spansIn,
  type TimeRange,
  type Track,
  trackOf,
} from '../../../analysis/timeline/track.ts'
import { groupBy } from '../../../base/group-by.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import type { Moment } from '../../drawing/picture/moment.ts'
import { MOST_SPANS } from './bars.ts'

/** In a row of its own, an outcome goes on to the cursor, and so has room for its words. */
const ownTrack = (bar: DeclaredBar, depth: number): Track =>
  trackOf('↳ '.repeat(depth) + bar.name, [{ ...declaredSpan(bar), end: NONE }], ownLook)

/** A histogram of transactions shows no outcomes, so each abort has a mark below it. */
function abortsOf({ spans }: Track): Track {
  const marks = spans.all.flatMap(({ declared, end }) => {
    const last = declared?.stretches.at(-1)
    return last?.tone === 'loss' && end !== NONE
      ? { at: last.at, end: last.at, label: `${declared?.name} ${last.words[0]}`, tone: last.tone }
      : []
  })
  return trackOf('Aborts', marks.sort(byRecord), ownLook)
}

/**
 * Gives each transaction a row, below its parent’s, so that its states have room for their words: “T1”, “↳ T2” and
 * “T3”. More than `most` stay in their shared track. A range without any has the outcome of the last one before it.
 */
export function transactionRows(
  { model: { trace }, isQuestionOpen }: Moment,
  shared: Track,
  range: TimeRange,
  most: number,
): Track[] {
  const within = spansIn(trace, shared.spans, range, MOST_SPANS + 1)
  if (within.length > MOST_SPANS && !isQuestionOpen) return [shared, abortsOf(shared)]
  const last = latest(shared.spans.all, trace.firstAt(range.from))
  const spans =
    within.length === 0 && last ? shared.spans.overlapping(last.at, last.at + 1, most + 1) : within
  const bars = spans.flatMap(({ declared }) => declared ?? [])
  if (bars.length === 0 || bars.length > most) return [shared]
  const children = groupBy(bars, ({ parent }) => bars.find(({ name }) => name === parent))
  const below = (parent: DeclaredBar | undefined, depth: number): Track[] =>
    (children.get(parent) ?? []).flatMap((bar) => [ownTrack(bar, depth), ...below(bar, depth + 1)])
  return below(undefined, 0)
}
