/** A scenario whose messages have no room in the chart keeps its whole axis. The chart magnifies that, and scrolls along it. */

import { type Axis, rangeOn } from '../../../analysis/timeline/axis.ts'
import { wholeStory } from '../../../analysis/timeline/frames.ts'
import { MESSAGE_WIDTH, newsOf } from '../../../analysis/timeline/room.ts'
import { spansIn, type TimeRange } from '../../../analysis/timeline/track.ts'
import { clamp } from '../../../base/arithmetic.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import { isSmallSession, type Settings } from './arrange.ts'
import { withOwnModel } from './framing.ts'
import { MOST_MESSAGES } from './rows.ts'

/** In px: the room of a message with its label, and the height of the scroll bar. */
const LABELLED_WIDTH = 80
export const SCROLL_BAR = 28
/** The view moves on by half its width when the cursor has come this far across it. */
const MOVES_FROM = 0.85

/** How many times wider than the chart a scenario's axis is. It is 1 if all of it is in view. */
export function storyMagnification(run: PictureRun, settings: Settings, width: number): number {
  const plan = run.step?.show?.plan
  if (!plan || settings.isToScale || settings.timeRange?.fitsRun) return 1
  if (!isSmallSession([run], settings, width)) return 1
  const { model } = withOwnModel(run, { tab: settings.tab, timeRange: null })
  const range = wholeStory(model, plan, run.cursor.time)
  if (!range || !model.overview) return 1
  const { length } = spansIn(model.trace, newsOf(model)(model.overview), range, MOST_MESSAGES + 1)
  const scrolls = length * MESSAGE_WIDTH > width && length <= MOST_MESSAGES
  return scrolls ? (length * LABELLED_WIDTH) / width : 1
}

/** The part of the axis that begins at a place. */
export const viewFrom = (axis: Axis, place: number, magnification: number): TimeRange =>
  rangeOn(axis, { from: Math.max(0, Math.round(axis.place.invert(place))), to: 0, magnification })

/** Where the view begins that has the cursor. It changes seldom, so that playback can reuse the layout. */
export function placeOfCursor(axis: Axis, { cursor, step }: PictureRun, times: number): number {
  const last = 1 - 1 / times
  if (cursor.time === step?.show?.plan?.endNs) return last
  const halves = Math.ceil(2 * (axis.place(cursor.time) * times - MOVES_FROM))
  return clamp(halves / 2 / times, 0, last)
}
