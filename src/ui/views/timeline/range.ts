/** The range of time that the Timeline opens on. */

import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import { nowAt } from '../../../analysis/lesson/figure.ts'
import type { Item } from '../../../analysis/lesson/model.ts'
import { isStep } from '../../../analysis/lesson/picture-mode.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { roundsOf } from '../../../analysis/timeline/frames.ts'
import { messagesOf } from '../../../analysis/timeline/lane-tracks.ts'
import { countBefore, spansIn, type TimeRange } from '../../../analysis/timeline/track.ts'
import { clamp } from '../../../base/arithmetic.ts'
import { countBelow } from '../../../base/search.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import type { Moment, PictureStep } from '../../drawing/picture/moment.ts'
import { MOST_MESSAGES } from './rows.ts'

/** A step without a range shows at least this many events. */
const PAGE = 12
/** In messages, marks and spans. */
const SHORT_RUN = 70

/** A figure with a time axis has already chosen what the step is about. */
function rangeOfFigure(
  { model }: Moment,
  step: PictureStep | undefined,
  prefix: number,
  time: number,
): TimeRange | undefined {
  const [name = model.defaultFigure] = step?.figures ?? []
  const figure = model.figures.get(name)?.(nowAt(prefix, time, time))
  const isTimed = figure?.type === 'gantt' || figure?.type === 'space-time'
  return isTimed && figure.from < time ? { from: figure.from, to: time } : undefined
}

/**
 * Begins a range at its first message if more than half of the range is silence before that. Otherwise 49 ms of nothing
 * would leave a round trip of 2 ms only 4 % of the width.
 */
function afterIdleStart({ model }: Moment, { from, to }: TimeRange): TimeRange {
  const { trace, unfolded, events } = model
  const first = unfolded.all[countBefore(unfolded, trace.firstAt(from))]
  if (first?.type !== 'message' || first.dashed) return { from, to }
  const sent = trace.time(first.at)
  const before = trace.time(events[countBelow(events, trace.firstAt(sent)) - 1] ?? 0)
  const isIdle = sent < to && sent - Math.max(from, before) > (to - from) / 2
  return { from: isIdle ? sent : from, to }
}

/**
 * The range that shows what a step is about, where `moment` is the step’s end. The author’s range comes first, and then
 * that of a figure with a time axis.
 * Otherwise a step at the 40th event begins 12 events earlier beside a sequence diagram. Beside another figure it shows
 * the whole run if that is short or over, or else 24 events. It also reaches back to its highlights, and to the
 * previous step.
 */
export function rangeOfStep(moment: Moment, given: PictureStep | undefined): TimeRange {
  const { model, range, highlighted, prefix, time: to } = moment
  const { trace, unfolded, events } = model
  const timeOfEvent = (i: number): number => trace.time(events[clamp(i, 0, events.length - 1)] ?? 0)
  const passed = countBelow(events, prefix)
  // Two compared runs begin where they part.
  const shared = moment.show.history?.sharedNs
  if (range && shared !== undefined && shared < to) return { from: shared, to }
  if (range) {
    // Idle time before the first event is left out.
    const first = Math.min(
      unfolded.all[countBefore(unfolded, range.first)]?.at ?? prefix,
      prefix - 1,
    )
    const from = [trace.time(first), range.from].find((time) => time < to)
    if (from !== undefined) return { from, to }
  }
  const marked = [...highlighted.values()]
    .flatMap((items) => items.slice(0, 1))
    .filter(({ type }) => type !== 'span')
  const earlier = timeOfEvent(countBelow(events, trace.firstAt(to)) - 1)
  const figures = given?.figures?.length ? given.figures : [model.defaultFigure]
  // A figure sums up the run so far, which is shown whole if it is short or over.
  const isWhole = countBefore(unfolded, prefix) <= SHORT_RUN || passed >= events.length - 1
  const shown = figures.includes('sequence') ? PAGE : isWhole ? passed : 2 * PAGE
  const from = Math.min(
    timeOfEvent(passed - shown),
    earlier,
    // Playback begins at the previous step.
    given?.from ? timeOfEvent(countBelow(events, trace.prefix(given.from))) : to,
    ...marked.map(({ at }) => trace.time(at)),
  )
  return rangeOfFigure(moment, given, prefix, to) ?? afterIdleStart(moment, { from, to })
}

/** A round begins with the forced write that its first request has waited for, as PREPARE does for “log COLLECTING”. */
function startOfRound({ trace, unfolded }: Moment['model'], first: Item): number {
  const previous = latest(unfolded.all, first.at)
  const isForced = previous?.node === first.node && trace.kind(previous.at) === Kind.logForced
  return isForced ? previous.at : first.at
}

/** The range, from the first request of every round that it has a message of: a YES brings its PREPARE. */
export function withWholeRounds({ model, show }: Moment, range: TimeRange): TimeRange {
  const { trace } = model
  const messages = spansIn(trace, messagesOf(model), range, MOST_MESSAGES + 1)
  if (messages.length > MOST_MESSAGES) return range
  const sent = messages.filter(({ at }) => trace.time(at) >= range.from)
  const arriving = messages.filter(({ end }) => end >= trace.firstAt(range.from + 1))
  // A step in which nothing is sent is about the messages that arrive. An experiment keeps a COMMITTED that arrives as its sender crashes.
  const ofStep = sent.length > 0 ? sent : arriving
  const isComposed = isStep(show) || chartKindOf(model) === 'summary'
  const starts = (isComposed ? ofStep : messages)
    .map((item) => roundsOf(model)(item)[0] ?? item)
    .map((first) => trace.time(isComposed ? first.at : startOfRound(model, first)))
  return { from: Math.min(range.from, ...starts), to: range.to }
}
