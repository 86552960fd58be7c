/** The axis that is to scale. It is linear, except that long idle gaps and waits are folded to a fixed width. */

import { scaleLinear } from 'd3-scale'
import type { Item } from '../../../analysis/lesson/model.ts'
import type { Axis } from '../../../analysis/timeline/axis.ts'
import { messagesOf } from '../../../analysis/timeline/lane-tracks.ts'
import { type Span, spansIn, type TimeRange } from '../../../analysis/timeline/track.ts'
import { clamp, sum } from '../../../base/arithmetic.ts'
import type { Moment } from '../../drawing/picture/moment.ts'
import { MOST_MESSAGES, type Row } from './rows.ts'

const FOLD_WIDTH = 58
/** Each fold needs this much of the picture's width. */
export const ROOM_PER_FOLD = 190
/** Waits are folded if the rest becomes this many times wider, as 2 ms of messages do beside a timeout of 100 ms. They then share this part of the width. */
const SQUEEZE = 3
const WAITS_SHARE = 0.3
/** In messages. A lone request with its retransmissions keeps its waits. */
const FEWEST_BESIDE_WAIT = 3

export const lengthOf = ({ from, to }: TimeRange): number => to - from
export const total = (ranges: readonly TimeRange[]): number =>
  ranges.reduce((sum, each) => sum + lengthOf(each), 0)

/** A stretch that the axis shortens. A wait has a timer or repeated attempts in it, and keeps room for them. */
export interface Fold extends TimeRange {
  readonly isWait?: boolean
}

/** What is drawn of one run, and how much later than the first run's its range is. */
export interface Drawn {
  readonly moment: Moment
  readonly rows: readonly Row[]
  readonly offset: number
  readonly fitsRun?: boolean | undefined
}

/**
 * Finds the times that must not be folded: those of messages, work and timers that fire. Of a state, only the start and
 * the end count, so a machine that is down from 10 to 900 ms leaves the time between free to fold.
 */
function busyTimes(
  { moment: { model, prefix }, rows, offset, fitsRun }: Drawn,
  shared: TimeRange,
): Fold[] {
  const { trace } = model
  const range = { from: shared.from + offset, to: shared.to + offset }
  const timesOf = ({ at, end }: Span, isWork: boolean, isWait = false): Fold[] => {
    const from = trace.time(at) - offset
    const to = end < prefix ? trace.time(end) - offset : shared.to
    const instants = [from, to].map((time) => ({ from: time, to: time, isWait }))
    return isWork ? [{ from, to, isWait }] : instants
  }
  const items = spansIn(trace, model.unfolded, range, MOST_MESSAGES).filter(({ at }) => at < prefix)
  const messages = items.filter(({ type }) => type === 'message')
  // A bar around all the messages, such as their command, says nothing about the time between them.
  const surrounds = ({ at, end }: Span): boolean =>
    messages.length > 1 && messages.every((each) => at < each.at && each.end < end)
  if (items.length === MOST_MESSAGES) return [shared]
  const isFutile = ({ type, tone, arrivals }: Item): boolean =>
    type === 'mark' ? tone === 'timer' : type === 'message' && arrivals.every(({ lost }) => lost)
  const isRetry = (item: Item): boolean =>
    isFutile(item) &&
    (item.type === 'mark' ||
      items.some(
        ({ at, node, label }) => at < item.at && node === item.node && label === item.label,
      ))
  // Without an exchange beside it, the wait is what there is to see, as when one SEND is lost five times.
  const mayFold = messages.filter((item) => !isRetry(item)).length >= FEWEST_BESIDE_WAIT
  return [
    ...items.flatMap((item) => timesOf(item, item.type === 'message', mayFold && isRetry(item))),
    ...rows.flatMap(({ type, stack }) =>
      type !== 'lane'
        ? []
        : (stack?.spans?.flatMap(([span, , track]) => {
            const { isState, tone, due } = track.lookOf(span, prefix)
            // A wait such as “in doubt” may be a step's subject, but it would squeeze a whole run.
            const isWaiting = tone === 'pending' || (fitsRun && tone === 'timer')
            const isWork = !isWaiting && !surrounds(span)
            const isTimer = due !== undefined
            return timesOf(
              span,
              !isState && tone !== 'loss' && (isTimer || isWork),
              mayFold && isTimer,
            )
          }) ?? [shared]),
    ),
  ]
}

/**
 * Chooses the gaps to fold. The shortest of them must exceed half of what stays unfolded, and 1.5 times the next gap.
 * A range of 110 ms has gaps of 98, 3 and 2 ms. The first leaves 12 ms, and is folded. The second would leave 9, and
 * stays.
 * A fold spares a thirtieth of the rest at each end, here 0.4 ms, so that it touches no event.
 */
function longGaps(busy: readonly TimeRange[], range: TimeRange, width: number): TimeRange[] {
  const gaps: TimeRange[] = []
  let reached = range.from
  for (const { from, to } of [...busy, { from: range.to, to: range.to }]) {
    if (Math.min(from, range.to) > reached)
      gaps.push({ from: reached, to: Math.min(from, range.to) })
    reached = Math.max(reached, to)
  }
  gaps.sort((a, b) => lengthOf(b) - lengthOf(a))
  const restAfter = (n: number): number => lengthOf(range) - total(gaps.slice(0, n))
  const folded =
    1 +
    gaps.slice(0, clamp(width / ROOM_PER_FOLD, 1, 6)).findLastIndex((gap, i) => {
      const rest = restAfter(i + 1)
      return rest > 0 && lengthOf(gap) > Math.max(rest / 2, 1.5 * total(gaps.slice(i + 1, i + 2)))
    })
  const margin = restAfter(folded) / 30
  return gaps
    .slice(0, folded)
    .map(({ from, to }) => ({ from: from + margin, to: to - margin }))
    .sort((a, b) => a.from - b.from)
}

const hasMessages = (
  { moment: { model, prefix }, offset }: Drawn,
  { from, to }: TimeRange,
): boolean =>
  spansIn(
    model.trace,
    messagesOf(model),
    { from: from + offset, to: to + offset },
    MOST_MESSAGES,
  ).some(({ at }) => at < prefix)

/**
 * Folds the stretches in which all runs are idle. It also folds those in which they only wait or retry, if that makes
 * the rest over three times as wide: 600 ms of retries after a vote of 3 ms would leave the vote 4 px of 800.
 */
export function foldsOf(runs: readonly Drawn[], range: TimeRange, width: number): Fold[] {
  if (!runs.some((run) => hasMessages(run, range))) return []
  const busy = runs.flatMap((run) => busyTimes(run, range)).sort((a, b) => a.from - b.from)
  const idle = longGaps(busy, range, width)
  const waits = busy.filter(({ isWait }) => isWait)
  const all = longGaps(
    busy.filter(({ isWait }) => !isWait),
    range,
    width,
  ).map((gap) => ({
    ...gap,
    isWait: waits.some(({ from, to }) => from < gap.to && gap.from < to),
  }))
  const gain = (folds: readonly Fold[]): number =>
    lengthOf(range) / (lengthOf(range) - total(folds))
  const folds = gain(all) > SQUEEZE * gain(idle) ? all : idle
  // A step that asks for a time axis keeps it whole while its events can be told apart: 30 ms of work beside a gap of 100, but not 10.
  const isTimed = runs.some(({ moment }) => moment.show.axis === 'time')
  return isTimed && gain(folds) < 2 * SQUEEZE ? [] : folds
}

/**
 * A range with room for labels at both ends: 3 % of its unfolded time before it, and usually 8 % after it. So 100 to
 * 200 ms becomes 97 to 208 ms.
 */
export function padRange(
  range: TimeRange,
  folds: readonly TimeRange[],
  shareAfter = 0.08,
): TimeRange {
  const shown = lengthOf(range) - total(folds)
  return {
    from: Math.max(0, Math.floor(range.from - shown * 0.03)),
    to: Math.ceil(range.to + shown * shareAfter),
  }
}

/**
 * Lays `range` over about `width` px. An idle fold takes 58 px, the waits share 30 % of the width, and the rest is to
 * scale.
 * In 800 px, a range of 110 ms with 100 ms folded has 74 px for each other ms if the fold is idle, and 56 px if it is a
 * wait.
 */
export function foldedAxis(range: TimeRange, folds: readonly Fold[], width: number): Axis {
  const waitShare = WAITS_SHARE / folds.filter(({ isWait }) => isWait).length
  const shares = folds.map(({ isWait }) => Math.max(FOLD_WIDTH / width, isWait ? waitShare : 0))
  const before = (n: number): number => sum(shares.slice(0, n))
  const perNs = (1 - before(folds.length)) / (lengthOf(range) - total(folds))
  const places = folds.flatMap(({ from }, i) => {
    const place = (from - range.from - total(folds.slice(0, i))) * perNs
    return [place + before(i), place + before(i + 1)]
  })
  const times = folds.flatMap(({ from, to }) => [from, to])
  // The first and last pieces lie outside the range, so that the axis goes on at its usual scale.
  const place = scaleLinear(
    [range.from - 1 / perNs, ...times, range.to + 1 / perNs],
    [-1, ...places, 2],
  )
  return { place, folds }
}
