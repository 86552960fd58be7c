/** A range that is too wide for a phone continues in further diagrams below, as a text does on further lines. */
import { writeEndOf } from '../../../../analysis/lesson/lane-events.ts'
import type { Item, LessonNode } from '../../../../analysis/lesson/model.ts'
import { countWhile } from '../../../../base/search.ts'
import { cacheLayout } from '../layout-cache.ts'
import { forLayout, type Moment, type Range } from '../moment.ts'
import type { Size } from '../scene.ts'
import { withFixedRows } from './fixed-rows.ts'
import { FOOTER, type Layout, layoutOf, PHASE_BAR, rangeFits } from './layout.ts'
import { openSpans } from './window.ts'

const MOST_PARTS = 6
/** A range that cannot be divided shrinks a little, which is better than losing events. */
const SCALES = [1, 0.9, 0.8, 0.7]
const MOST_ITEMS = 200
const PITCHES = { usual: 44, compact: 30 }

interface Cut {
  readonly at: number
  /** The time of the last event before it. */
  readonly time: number
  /** The share of the items that come before it. */
  readonly share: number
  /** Whether it separates no events of one instant, and nothing is under way. */
  readonly isClean: boolean
}

interface Wrapped {
  readonly ranges: readonly Range[]
  /** The height of each. */
  readonly height: number
  readonly scale: number
}

type LaneEvent = { readonly to: LessonNode; readonly at: number }

const eventsOf = ({ node, at, arrivals }: Item): LaneEvent[] => [{ to: node, at }, ...arrivals]

/** An arrow is drawn whole in the part in which it begins, so a cut must not bring its arrival before an earlier event of that lane. */
function cutsOf({ model: { unfolded, trace } }: Moment, range: Range): Cut[] {
  const indexOf = (record: number): number => countWhile(unfolded.all, ({ at }) => at < record)
  const items = unfolded.all.slice(indexOf(range.first), indexOf(range.prefix))
  if (items.length > MOST_ITEMS) return []
  const barEnds = [...openSpans(unfolded, range.first), ...items].flatMap(({ type, node, end }) =>
    type === 'span' ? { to: node, at: end } : [],
  )
  return items.flatMap(({ at }, i) => {
    const previous = items[i - 1]
    if (!previous || previous.at === at) return []
    const before = items.slice(0, i).flatMap(eventsOf)
    const after = [...items.slice(i).flatMap(eventsOf), ...barEnds.filter((end) => end.at >= at)]
    const underWay = before.filter((each) => each.at > at)
    // A message that has not arrived by the end must reach the playhead, which is in the last part.
    if (underWay.some((late) => late.at >= range.prefix)) return []
    if (underWay.some((late) => after.some((each) => each.to === late.to && each.at < late.at)))
      return []
    const time = trace.time(Math.max(...before.map((each) => (each.at <= at ? each.at : 0))))
    const isWriting = before.some((each) => (writeEndOf(trace, each.at) ?? 0) > at)
    const isClean = underWay.length === 0 && !isWriting && trace.time(previous.at) < trace.time(at)
    return { at, time, share: i / items.length, isClean }
  })
}

/** Divides the range into at most `count` parts with about as many items each. */
function divided(range: Range, cuts: readonly Cut[], count: number): Range[] {
  const nearest = (share: number): Cut | undefined =>
    cuts.toSorted((a, b) => Math.abs(a.share - share) - Math.abs(b.share - share))[0]
  const shares = Array.from({ length: count - 1 }, (_, i) => (i + 1) / count)
  const chosen = [...new Set(shares.flatMap((share) => nearest(share) ?? []))]
  return [undefined, ...chosen].map((start, i) => ({
    ...range,
    ...(start && { first: start.at, from: start.time, continuesAbove: true }),
    ...(chosen[i] && { prefix: chosen[i].at, to: chosen[i].time, continuesBelow: true }),
  }))
}

const layoutIn = (moment: Moment, range: Range, size: Size): Layout =>
  layoutOf(withFixedRows({ ...moment, range }, size, 0)[0], size, 0)

const fits = (moment: Moment, range: Range, size: Size): boolean =>
  rangeFits(withFixedRows({ ...moment, range }, size, 0)[0], size, range)

const allFit = (moment: Moment, { ranges, height, scale }: Wrapped, width: number): boolean =>
  ranges.every((range) => fits(moment, range, { width: width / scale, height: height / scale }))

function fewestParts(moment: Moment, range: Range, width: number): Wrapped | undefined {
  const { grid, axis } = layoutIn(moment, range, { width, height: width })
  const pitch = grid.isCompact ? PITCHES.compact : PITCHES.usual
  const height = PHASE_BAR + FOOTER + (axis ? 2 : 1) * pitch * grid.all.length
  const all = moment.show.axis === 'time' ? [] : cutsOf(moment, range)
  for (const scale of SCALES)
    for (let count = 1; count <= Math.min(MOST_PARTS, all.length + 1); count++)
      for (const cuts of [all.filter(({ isClean }) => isClean), all]) {
        const wrapped = { ranges: divided(range, cuts, count), height, scale }
        if (allFit(moment, wrapped, width)) return wrapped
      }
  return undefined
}

/** Undefined if the range fits as it is, or if its parts would not fit either. */
export function wrappedRange(whole: Moment, size: Size): Wrapped | undefined {
  const { range, show, grows } = whole
  if (
    !grows ||
    !range ||
    show.history ||
    show.mode === 'sandbox' ||
    show.mode === 'counterexample' ||
    (show.axis === 'time' && whole.peer)
  )
    return undefined
  const moment = forLayout({ ...whole, peer: undefined })
  const { width } = size
  return cacheLayout(moment, size, ['wrapped', range], () => {
    if (fits(moment, range, size)) return undefined
    // A trimmed picture keeps the parts that it had before.
    const usual = { ...moment, isTrimmed: false }
    const least = cacheLayout(usual, { width, height: 0 }, ['parts', range], () =>
      fewestParts(usual, range, width),
    )
    if (!least) return undefined
    const filling = { ...least, height: size.height / least.ranges.length }
    const isLow = filling.height < least.height
    if ((!isLow || moment.isTrimmed) && allFit(moment, filling, width)) return filling
    return isLow ? undefined : least
  })
}
