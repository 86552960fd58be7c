/**
 * Lays out the part of a complete history that is in view. The part is a run of consecutive items, so nothing is missing
 * between its edges. Only exact repeats are folded, and no edge cuts a folded round. The work does not grow with the run,
 * apart from folding it once.
 */
import { chartKindOf } from '../../../../analysis/lesson/chart-kind.ts'
import type { Item } from '../../../../analysis/lesson/model.ts'
import type { History } from '../../../../analysis/lesson/picture-mode.ts'
import { foldRepeats } from '../../../../analysis/lesson/repeats.ts'
import { byRecord, Intervals } from '../../../../analysis/lesson/sorted.ts'
import { countWhile } from '../../../../base/search.ts'
import { NONE, type RecordIndex } from '../../../../simulation/trace/record.ts'
import { cacheLayout } from '../layout-cache.ts'
import type { Moment } from '../moment.ts'
import type { Size } from '../scene.ts'
import { type Density, FLOOR, fitsIn, settleSpacing, widenGaps } from './fit.ts'
import type { Grid } from './grid.ts'
import type { Selection } from './groups.ts'
import type { Layout } from './layout.ts'
import {
  flyingAt,
  latestFlyingAt,
  MOST_IN_VIEW,
  pageItems,
  rightEdge,
  roundEnd,
  roundStart,
} from './page-items.ts'

export interface Scroll {
  /** The whole history, with its folds. */
  readonly items: readonly Item[]
  /** How many of these lie beyond the left edge. */
  readonly earlier: number
  /** The index of the first that lies beyond the right edge. */
  readonly end: number
  /** The record at the left edge. */
  readonly from: RecordIndex
  /** Where the next page ends, if the user has scrolled into the past. */
  readonly later?: number
  /** It leaves out the retransmissions that are lost too. */
  readonly omitsRetries?: boolean
}

const LEGIBLE: Density = { size: 14, slant: 14, wraps: true }
/** The first of these is used at which everything since the user's first entry fits. Otherwise the history scrolls. */
const DENSITIES: readonly Density[] = [
  { size: 16, slant: 22 },
  LEGIBLE,
  { size: 13, slant: 11, wraps: true },
]
const TIGHTEST: Density = { size: 12, slant: 10, wraps: true }
/** The history scrolls several items at a time, so that it does not move at every event. A narrow view takes a smaller stride. */
const STRIDES = [8, 4, 2]

/** How many items a button scrolls by. A third of the view stays, so that the eye finds its place again. */
export const buttonStride = ({ earlier, end }: Scroll): number =>
  Math.max(1, Math.floor((2 * (end - earlier)) / 3))

export const foldName = ({ cycle, at }: Item): string => `fold-${cycle?.rounds[0] ?? at}`

const isLostRetry = ({ dashed, arrivals }: Item): boolean =>
  !!dashed && arrivals.length > 0 && arrivals.every(({ lost }) => lost)

/** The record at which two compared runs part. It is 0 for a run that is drawn alone. */
const partingIn = ({ model }: Moment, { sharedNs = 0 }: History): RecordIndex =>
  model.trace.firstAt(sharedNs)

/** A brief history lacks the lost retries, and the marks that an explanation has added for its decisions. */
function itemsOf(moment: Moment, history: History, isBrief = false): Intervals<Item> {
  const { model, show } = moment
  const { entries, end, opened = [] } = history
  const isAdded = ({ type, at, label }: Item): boolean =>
    type === 'mark' &&
    !!show.additions?.some(
      (each) => each.at === at && each.label === label && each.tone === 'plain',
    )
  const isNeeded = (item: Item): boolean =>
    entries.includes(item.at) || !(isLostRetry(item) || isAdded(item))
  const items = isBrief ? model.unfolded.all.filter(isNeeded) : model.unfolded.all
  const records = [...entries.flatMap((at) => [at, at + 1]), partingIn(moment, history), end]
  const barriers = [...model.phases, ...records.map((at) => ({ at }))].sort(byRecord)
  const folded = foldRepeats(items, { barriers, spans: true, fewest: 3 })
  return new Intervals(
    folded.flatMap((item) => (opened.includes(foldName(item)) && item.repeats) || item),
  )
}

/** Unfolds each round that no page can hold, because a part of its bracket would lack arrows of every later round. */
function withRoundsThatFit(
  moment: Moment,
  items: Intervals<Item>,
  gridOf: (items: readonly Item[]) => Grid,
): Intervals<Item> {
  const { all } = items
  const isTooWide = ({ cycle }: Item, first: number): boolean => {
    if (!cycle || roundStart(all, first) < first) return false
    const end = roundEnd(all, first + 1)
    const page = pageItems(moment, items, [first, end], rightEdge(all, end))
    return !fitsIn(page, gridOf(page.items), TIGHTEST)
  }
  const wide = new Set(all.filter(isTooWide).map(({ cycle }) => cycle))
  if (wide.size === 0) return items
  return new Intervals(all.flatMap((item) => (wide.has(item.cycle) && item.repeats) || item))
}

type Beginning = readonly [first: number, density: Density]

/**
 * A page that began inside a bracket would lack a part of each later round. It reaches back to the bracket's start if that
 * fits or if nothing follows the bracket, and otherwise begins after it.
 */
function withWholeRound(
  all: readonly Item[],
  [first, density]: Beginning,
  end: number,
  densityFrom: (first: number) => Density | undefined,
): Beginning {
  const [start, after] = [roundStart(all, first), roundEnd(all, first)]
  if (start === first) return [first, density]
  const denser = densityFrom(start)
  return denser || after >= end ? [start, denser ?? FLOOR] : [after, density]
}

export function layOut(
  moment: Moment,
  items: Intervals<Item>,
  gridOf: (items: readonly Item[]) => Grid,
  end: number,
  limit: RecordIndex,
  { densities = DENSITIES, earliest = 0, hasWaits = true } = {},
): Layout & { scroll: Scroll } {
  const { all } = items
  const until = Math.min(limit, rightEdge(all, end))
  const since = (first: number, inFlight?: number): Selection =>
    pageItems(moment, items, [first, end], until, { inFlight, hasWaits })
  const fits = (first: number, density: Density): boolean => {
    const selection = since(first)
    return fitsIn(selection, gridOf(selection.items), density)
  }
  const starts = Array.from(
    { length: Math.min(end - earliest, MOST_IN_VIEW) },
    (_, i) => end - 1 - i,
  )
  const entry = countWhile(all, ({ at }) => at < (moment.range?.first ?? 0))
  const whole = starts.includes(entry) ? densities.find((each) => fits(entry, each)) : undefined
  const fitting = countWhile(
    starts,
    (first) => (whole && first >= entry) || fits(first, whole ?? LEGIBLE),
  )
  const widest = starts[Math.max(0, fitting - 1)] ?? 0
  // A message that another has overtaken arrives on this page, so the page reaches back to its sending if that fits.
  const carried = latestFlyingAt(items, widest)
  const overtaken = flyingAt(items, widest).find((each) => !carried.includes(each))
  const sent = overtaken ? all.lastIndexOf(overtaken, widest) : -1
  const densityFrom = (first: number): Density | undefined =>
    [...densities, TIGHTEST].find((each) => starts.includes(first) && fits(first, each))
  const denser = densityFrom(sent)
  const beginning: Beginning = denser ? [sent, denser] : [widest, whole ?? LEGIBLE]
  const [earlier, fitted] = withWholeRound(all, beginning, end, densityFrom)
  const [selection, density] = fitting > 0 ? [since(earlier), fitted] : [since(earlier, 0), FLOOR]
  const grid = gridOf(selection.items)
  const scroll = { items: all, earlier, end, from: earlier > 0 ? (all[earlier]?.at ?? 0) : 0 }
  return {
    ...settleSpacing(selection, grid, widenGaps(selection, grid, density)),
    grid,
    until,
    scroll,
  }
}

/** The end of the page after this one. Its items may be wider, and so it advances less far if it would skip any. */
function nextEnd(scroll: Scroll, beginningOf: (end: number) => number): number {
  const { items, end } = scroll
  const ends = Array.from({ length: buttonStride(scroll) }, (_, i) => roundEnd(items, end + i + 1))
  const adjoins = (each: number): boolean => beginningOf(each) <= end
  // Each trial is a whole layout, and the full stride usually adjoins.
  const adjoining = adjoins(ends.at(-1) as number) ? ends.length : countWhile(ends, adjoins)
  return ends[Math.max(0, adjoining - 1)] as number
}

/** The end of the latest page that still holds an item. */
function lastEndWith(item: number, begun: number, beginningOf: (end: number) => number): number {
  const ends = Array.from({ length: Math.min(MOST_IN_VIEW, begun - item) }, (_, i) => item + i + 1)
  return ends[countWhile(ends, (end) => beginningOf(end) <= item) - 1] ?? item + 1
}

const ATTEMPTS = [
  { isBrief: false, hasWaits: true, densities: DENSITIES },
  { isBrief: true, hasWaits: true, densities: [...DENSITIES, TIGHTEST] },
  { isBrief: true, hasWaits: false, densities: [...DENSITIES, TIGHTEST, FLOOR] },
]

/**
 * The page from where two compared runs part up to the history's end, if one page can hold that. Lost retries give way first,
 * and then the bands of waits.
 * After C's crash, for example, the page has “log COMMIT” and each participant's first DECISION?, but not the five later ones.
 */
function fromParting(
  moment: Moment,
  history: History,
  gridOf: (items: readonly Item[]) => Grid,
): Layout | undefined {
  const until = history.end
  const from = partingIn(moment, history)
  for (const { isBrief, hasWaits, densities } of ATTEMPTS) {
    const items = itemsOf(moment, history, isBrief)
    const begunBy = (record: RecordIndex): number => countWhile(items.all, ({ at }) => at < record)
    const [first, end] = [roundStart(items.all, begunBy(from)), roundEnd(items.all, begunBy(until))]
    if (first >= end || end - first > MOST_IN_VIEW) continue
    const edge = Math.min(until, rightEdge(items.all, end))
    const page = pageItems(moment, items, [first, end], edge, { hasWaits })
    const grid = gridOf(page.items)
    const density = densities.find((each) => fitsIn(page, grid, each))
    if (!density) continue
    const isOmitted = (item: Item): boolean =>
      item.at >= from && item.at < until && isLostRetry(item)
    return {
      ...settleSpacing(page, grid, widenGaps(page, grid, density)),
      grid,
      until: page.until,
      scroll: {
        items: items.all,
        earlier: first,
        end,
        from: first > 0 ? (items.all[first]?.at ?? 0) : 0,
        omitsRetries: isBrief && moment.model.unfolded.all.some(isOmitted),
      },
    }
  }
  return undefined
}

const foldedItems = (moment: Moment, history: History): Intervals<Item> =>
  cacheLayout(moment, { width: 0, height: 0 }, 'history', () => itemsOf(moment, history))

/** How many more items the other of two compared runs has between their parting and its cursor. */
export function itemsBehind(own: Moment, other: Moment | undefined): number {
  const [mine, theirs] = [own, other].map((moment) => {
    const history = moment?.show.history
    if (!moment || history?.sharedNs === undefined) return undefined
    const { all } = foldedItems(moment, history)
    const begunBy = (record: RecordIndex): number => countWhile(all, ({ at }) => at < record)
    return begunBy(moment.prefix) - begunBy(partingIn(moment, history))
  })
  return mine === undefined || theirs === undefined ? 0 : Math.max(0, theirs - mine)
}

/** `back` is how many items the user has scrolled into the past. */
export function historyLayout(
  moment: Moment,
  history: History,
  size: Size,
  back: number,
  gridOf: (items: readonly Item[]) => Grid,
): Layout {
  const folded = foldedItems(moment, history)
  // The lanes are those of the whole history, so that they keep their places while it scrolls. A session has too many for that.
  const grid = cacheLayout(moment, size, 'lanes', () => gridOf(folded.all))
  const lanesOf = chartKindOf(moment.model) !== 'lesson' ? gridOf : (): Grid => grid
  const parting = partingIn(moment, history)
  const hasParted = history.sharedNs !== undefined && moment.prefix > parting
  if (back <= 0 && hasParted && moment.prefix <= history.end) {
    const parted = cacheLayout(moment, size, 'parting', () => fromParting(moment, history, lanesOf))
    if (parted) return parted
  }
  const items = cacheLayout(moment, size, 'rounds', () =>
    withRoundsThatFit(moment, folded, lanesOf),
  )
  const begunBy = (record: RecordIndex): number =>
    countWhile(items.all, ({ at }) => at < Math.max(1, record))
  // No page at the cursor crosses the parting. Otherwise each run would draw another share of what both have in common.
  const shared = countWhile(items.all, ({ at }) => at < parting)
  const ownLimit = moment.prefix <= history.end ? history.end : NONE
  const limit = !hasParted && shared > 0 ? parting : ownLimit
  const [begun, last] = [begunBy(moment.prefix), begunBy(limit)]
  const endingAt = (least: number, earliest = 0): ReturnType<typeof layOut> => {
    const end = roundEnd(items.all, least)
    return cacheLayout(moment, size, ['history', earliest, end, limit, moment.range?.first], () =>
      layOut(moment, items, lanesOf, end, limit, { earliest }),
    )
  }
  const atCursor = (): ReturnType<typeof layOut> => {
    const earliest = hasParted ? Math.max(0, Math.min(shared, begun - 1)) : 0
    const whole = last - begun < MOST_IN_VIEW && endingAt(last, earliest)
    if (whole && whole.scroll.earlier < Math.max(1, begun)) return whole
    for (const stride of STRIDES) {
      const layout = endingAt(Math.min(last, Math.ceil(begun / stride) * stride), earliest)
      const { earlier, end } = layout.scroll
      if (earlier <= Math.max(earliest, Math.min(begun - 1, end - 2 * stride))) return layout
    }
    return endingAt(begun, earliest)
  }
  const entry = begunBy(history.entries[0] ?? NONE)
  if (history.still === 'entry' && atCursor().scroll.earlier > entry)
    return endingAt(lastEndWith(entry, begun, (end) => endingAt(end).scroll.earlier))
  if (back <= 0) return atCursor()
  const beginningOf = (end: number): number =>
    (end < begun ? endingAt(end) : atCursor()).scroll.earlier
  const scrolled = Math.max(0, back - (moment.behind ?? 0))
  let end = Math.min(begun, Math.max(1, roundStart(items.all, begun - scrolled)))
  // At the beginning of the run, the view stays full.
  while (
    end < begun &&
    endingAt(end).scroll.earlier === 0 &&
    endingAt(end + 1).scroll.earlier === 0
  )
    end++
  const layout = endingAt(end)
  return { ...layout, scroll: { ...layout.scroll, later: nextEnd(layout.scroll, beginningOf) } }
}
