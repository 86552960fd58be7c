/** A scenario whose messages have no room in the chart keeps its whole axis. The chart magnifies that, and scrolls along it. */

import type { Axis } from '../../../analysis/timeline/axis.ts'
import { wholeStory } from '../../../analysis/timeline/frames.ts'
import { MESSAGE_WIDTH, newsOf } from '../../../analysis/timeline/room.ts'
import { spansIn, type TimeRange } from '../../../analysis/timeline/track.ts'
import { clamp } from '../../../base/arithmetic.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import { isWholeSession, type Settings } from './arrange.ts'
import { withOwnModel } from './framing.ts'
import { levelOf } from './level-view.ts'

/** In px: the room of a message with its label, and the height of the scroll bar. */
const LABELLED_WIDTH = 80
export const SCROLL_BAR = 28
/** The view moves on by half its width when the cursor has come this far across it. */
const MOVES_FROM = 0.85

/** How many times wider than the chart a scenario's axis is. It is 1 if all of it is in view. */
export function storyMagnification(run: PictureRun, settings: Settings, width: number): number {
  const plan = run.step?.show?.plan
  if (!plan || settings.timeRange?.fitsRun || !isWholeSession([run]) || levelOf(run)) return 1
  const { model } = withOwnModel(run, { tab: settings.tab, timeRange: null })
  const range = wholeStory(model, plan, run.cursor.time)
  const { length } = spansIn(model.trace, newsOf(model)(model.unfolded), range, NONE)
  return length * MESSAGE_WIDTH > width ? (length * LABELLED_WIDTH) / width : 1
}

/** The part of the axis that begins at a place. */
export function viewFrom(axis: Axis, place: number, magnification: number): TimeRange {
  const timeAt = (at: number): number => Math.max(0, Math.round(axis.place.invert(at)))
  const from = timeAt(place)
  return { from, to: Math.max(from + 1, timeAt(axis.place(from) + 1 / magnification)) }
}

/** Where the view begins that has the cursor. It changes seldom, so that playback can reuse the layout. */
export function placeOfCursor(axis: Axis, { cursor, step }: PictureRun, times: number): number {
  const last = 1 - 1 / times
  // The margin of an axis to scale may be wider than the view.
  if (cursor.time === step?.show?.plan?.endNs)
    return axis.isElastic ? last : clamp(axis.place(cursor.time) - MOVES_FROM / times, 0, last)
  const halves = Math.ceil(2 * (axis.place(cursor.time) * times - MOVES_FROM))
  return clamp(halves / 2 / times, 0, last)
}
