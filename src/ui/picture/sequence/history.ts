/**
 * Lays out the part of a complete history that is in view. The part is a run of consecutive items, so nothing is missing
 * between its edges. Only exact repeats are folded. The work does not grow with the run, apart from folding it once.
 */
import type { Item } from '../../../analysis/lesson/model.ts'
import { foldRepeats } from '../../../analysis/lesson/repeats.ts'
import { byRecord, Intervals } from '../../../analysis/lesson/sorted.ts'
import type { History } from '../../../analysis/lesson/subject.ts'
import { NONE, type RecordIndex } from '../../../trace/record.ts'
import { countWhile } from '../../../trace/search.ts'
import type { Moment } from '../moment.ts'
import { remembered } from '../remembered.ts'
import type { Size } from '../scene.ts'
import { type Density, FLOOR, fitsIn, settled, stretched } from './fit.ts'
import type { Grid } from './grid.ts'
import type { Selection } from './groups.ts'
import type { Layout } from './layout.ts'
import { waitsOnPage } from './timing.ts'
import { openSpans } from './window.ts'

export interface Scroll {
  /** The whole history, with its folds. */
  readonly items: readonly Item[]
  /** How many of these lie beyond the left edge. */
  readonly earlier: number
  /** The index of the first that lies beyond the right edge. */
  readonly end: number
  /** The record at the left edge. */
  readonly from: RecordIndex
}

const LEGIBLE: Density = { size: 14, slant: 14, wraps: true }
/** The first of these is used at which everything since the user's first entry fits. Otherwise the history scrolls. */
const DENSITIES: readonly Density[] = [
  { size: 16, slant: 22 },
  LEGIBLE,
  { size: 13, slant: 11, wraps: true },
]
const TIGHTEST: Density = { size: 12, slant: 10, wraps: true }
export const MOST_IN_VIEW = 64
const MOST_IN_FLIGHT = 8
/** The history scrolls several items at a time, so that it does not move at every event. A narrow view takes a smaller stride. */
const STRIDES = [8, 4, 2]

export const foldName = ({ cycle, at }: Item): string => `fold-${cycle?.rounds[0] ?? at}`

function itemsOf({ model }: Moment, { entries, end, opened = [] }: History): Intervals<Item> {
  const records = [...entries.flatMap((at) => [at, at + 1]), end]
  const barriers = [...model.phases, ...records.map((at) => ({ at }))].sort(byRecord)
  const folded = foldRepeats(model.unfolded.all, { barriers, spans: true, fewest: 3 })
  return new Intervals(
    folded.flatMap((item) => (opened.includes(foldName(item)) && item.repeats) || item),
  )
}

type Beginning = readonly [first: number, density: Density]

/**
 * A page that began inside a bracket would lack a part of each later round. It reaches back to the bracket's start if that
 * fits, and otherwise begins after the bracket.
 */
function withWholeRound(
  all: readonly Item[],
  [first, density]: Beginning,
  end: number,
  densityFrom: (first: number) => Density | undefined,
): Beginning {
  const cycle = all[first]?.cycle
  if (!cycle || all[first - 1]?.cycle !== cycle) return [first, density]
  const start = all.findIndex((each) => each.cycle === cycle)
  const denser = densityFrom(start)
  if (denser) return [start, denser]
  const after = all.findLastIndex((each) => each.cycle === cycle) + 1
  return [after < end ? after : first, density]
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
  const until = Math.min(limit, Math.max(all[end]?.at ?? NONE, (all[end - 1]?.at ?? 0) + 1))
  const isMessage = ({ type }: Item): boolean => type === 'message'
  const flyingAt = (first: number): Item[] => {
    const edge = all[first]?.at ?? 0
    return items.overlapping(edge, edge, MOST_IN_VIEW).filter(isMessage)
  }
  /** The messages in flight at an edge that were sent after all those which have arrived. Drawing any other would leave a gap behind it. */
  const latestFlyingAt = (first: number): Item[] => {
    const [edge, flying] = [all[first]?.at ?? 0, flyingAt(first)]
    const arrived = all
      .slice(flying[0] ? all.lastIndexOf(flying[0], first) : first, first)
      .findLast((each) => isMessage(each) && each.at < edge && !flying.includes(each))
    return flying.filter(({ at }) => at > (arrived?.at ?? -1))
  }
  // The bars that are open at the left edge are drawn from there, and so are the messages in flight if there is room.
  const since = (first: number, inFlight = MOST_IN_FLIGHT): Selection => {
    const edge = all[first]?.at ?? 0
    const flying = latestFlyingAt(first)
    const own = all.slice(first, end)
    const bars = openSpans(items, edge + 1).filter(
      (each) => each.at < edge || all.lastIndexOf(each, first) >= 0,
    )
    const carried = [...bars, ...(flying.length <= inFlight ? flying : [])].sort(byRecord)
    const drawn = [...new Set([...carried, ...own])]
    const page = { first: edge, prefix: until }
    return {
      items: drawn,
      waits: hasWaits ? waitsOnPage(moment.model.trace, drawn, page) : [],
      until,
      gaps: [],
      matchesOf: (item) => moment.highlights.ofItem(item, until),
    }
  }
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
  const [overtaken] = flyingAt(widest).filter((each) => !latestFlyingAt(widest).includes(each))
  const sent = overtaken ? all.lastIndexOf(overtaken, widest) : -1
  const densityFrom = (first: number): Density | undefined =>
    [...densities, TIGHTEST].find((each) => starts.includes(first) && fits(first, each))
  const denser = densityFrom(sent)
  const beginning: Beginning = denser ? [sent, denser] : [widest, whole ?? LEGIBLE]
  const [earlier, fitted] = withWholeRound(all, beginning, end, densityFrom)
  const [selection, density] = fitting > 0 ? [since(earlier), fitted] : [since(earlier, 0), FLOOR]
  const grid = gridOf(selection.items)
  const scroll = { items: all, earlier, end, from: earlier > 0 ? (all[earlier]?.at ?? 0) : 0 }
  return { ...settled(selection, grid, stretched(selection, grid, density)), grid, until, scroll }
}

/** `back` is how many items the user has scrolled into the past. */
export function historyLayout(
  moment: Moment,
  history: History,
  size: Size,
  back: number,
  gridOf: (items: readonly Item[]) => Grid,
): Layout {
  const items = remembered(moment, { width: 0, height: 0 }, 'history', () =>
    itemsOf(moment, history),
  )
  // The lanes are those of the whole history, so that they keep their places while it scrolls. A session has too many for that.
  const grid = remembered(moment, size, 'lanes', () => gridOf(items.all))
  const lanesOf = moment.model.sections.length > 0 ? gridOf : (): Grid => grid
  const begunBy = (record: RecordIndex): number =>
    countWhile(items.all, ({ at }) => at < Math.max(1, record))
  const limit = moment.prefix <= history.end ? history.end : NONE
  const [begun, last] = [begunBy(moment.prefix), begunBy(limit)]
  const endingAt = (end: number): ReturnType<typeof layOut> =>
    remembered(moment, size, ['history', end, limit, moment.range?.first], () =>
      layOut(moment, items, lanesOf, end, limit),
    )
  if (back > 0) {
    let end = Math.min(begun, Math.max(1, begun - back))
    // At the beginning of the run, the view stays full.
    while (
      end < begun &&
      endingAt(end).scroll.earlier === 0 &&
      endingAt(end + 1).scroll.earlier === 0
    )
      end++
    return endingAt(end)
  }
  if (last - begun < MOST_IN_VIEW && endingAt(last).scroll.earlier < Math.max(1, begun))
    return endingAt(last)
  for (const stride of STRIDES) {
    const layout = endingAt(Math.min(last, Math.ceil(begun / stride) * stride))
    if (layout.scroll.earlier <= Math.max(0, layout.scroll.end - 2 * stride)) return layout
  }
  return endingAt(begun)
}
