/**
 * Lays out a scenario's Diagram from its first drawn line to its end. Repeats are folded before the type becomes small, and
 * what still does not fit continues in further rows.
 */
import type { FigurePlan } from '../../../../analysis/lesson/figure-plan.ts'
import type { Item } from '../../../../analysis/lesson/model.ts'
import { byRecord } from '../../../../analysis/lesson/sorted.ts'
import { countWhile } from '../../../../base/search.ts'
import { NONE, type RecordIndex } from '../../../../simulation/trace/record.ts'
import type { Moment, Range } from '../moment.ts'
import type { Size } from '../scene.ts'
import { type Density, FLOOR, fitsIn, settleSpacing, widenGaps } from './fit.ts'
import type { Grid } from './grid.ts'
import type { Selection } from './groups.ts'
import { foldName } from './history.ts'
import { gridOf, type Layout } from './layout.ts'
import { MOST_IN_VIEW, rightEdge, roundEnd, roundStart } from './page-items.ts'
import { struckMatches, withFolds } from './planned-items.ts'
import { knownBefore } from './sandbox-layout.ts'
import { waitsOnPage } from './timing.ts'

export const LARGE: readonly Density[] = [
  { size: 16, slant: 22 },
  { size: 16, slant: 14, wraps: true },
]
const LEGIBLE: Density = { size: 14, slant: 14, wraps: true }
/** A figure takes further rows before its type is smaller than in the last of these. */
export const USUAL: readonly Density[] = [
  ...LARGE,
  LEGIBLE,
  { size: 13, slant: 11, wraps: true },
  { size: 12, slant: 10, wraps: true },
]
/** A few arrows that filled the width would lie nearly flat. */
const WIDEST_SLANT = 120
/** A click to the right of the last event acts in the present. */
const HEADROOM = 24
/** A row may have this many items more than its share, to end at a quiet place. */
const SLACK = 3

/** The items of a row, as indexes from its first to the one after its last. */
export type Row = readonly [first: number, end: number]

export interface Division {
  readonly items: readonly Item[]
  readonly rows: readonly Row[]
  readonly density: Density
  /** Of each row. */
  readonly size: Size
}

/** `moment` has the drawn model, and `until` is the record before which the figure ends. */
export interface Whole {
  readonly moment: Moment
  readonly plan: FigurePlan
  readonly until: RecordIndex
}

function gridIn({ moment }: Whole, size: Size): Grid {
  const grid = { ...gridOf(moment, size, []), clearsMarks: true }
  return moment.show.isSaved ? grid : { ...grid, width: grid.width - HEADROOM }
}

const edgeOf = ({ until }: Whole, items: readonly Item[], end: number): RecordIndex =>
  Math.min(until, rightEdge(items, end))

/** The bars and messages that reach into a row from the one above. */
const carriedInto = (items: readonly Item[], first: number): Item[] =>
  items.slice(0, first).filter(({ end, type }) => type !== 'mark' && end > (items[first]?.at ?? 0))

/** Of a multicast, only the arrows that are still on their way go on in the next row. Another would seem to arrive twice. */
function restOf(item: Item, from: RecordIndex): Item {
  const arrivals = item.arrivals.filter(({ at, taken = at }) => taken >= from)
  const [only, other] = arrivals
  if (!only || arrivals.length === item.arrivals.length) return item
  if (other || !only.label) return { ...item, arrivals }
  return { ...item, label: only.label, arrivals: [{ ...only, label: undefined }] }
}

function selectionOf(whole: Whole, items: readonly Item[], [first, end]: Row): Selection {
  const { trace, setup } = whole.moment.model
  const until = edgeOf(whole, items, end)
  const from = first > 0 ? (items[first]?.at ?? 0) : trace.firstAt(whole.plan.fromNs)
  // An arrow that ends in the next row is still on its way in this one.
  const carried = carriedInto(items, first).map((item) => restOf(item, from))
  const drawn = [...carried, ...items.slice(first, end)].map((item) =>
    item.type === 'message' && item.end >= until ? knownBefore(item, until) : item,
  )
  return {
    items: drawn,
    startTime: first > 0 ? trace.time(from) : whole.plan.fromNs,
    // A protocol's handlers take no time, so a bar such as “leader” does not account for a silence.
    waits: waitsOnPage(trace, drawn, { first: from, prefix: until }, !!setup.protocol),
    until,
    gaps: [],
    matchesOf: struckMatches(whole.plan),
  }
}

const folded = ({ model, show }: Moment, plan: FigurePlan, items: readonly Item[]): Item[] =>
  withFolds(model, plan, items).flatMap(
    (item) => (show.history?.opened?.includes(foldName(item)) && item.repeats) || item,
  )

function choicesOf({ moment, plan, until }: Whole): (readonly Item[])[] {
  const items = moment.model.unfolded.all.filter(({ at }) => at < until)
  return [items, folded(moment, plan, items)]
}

/** The most legible single row, if there is one. */
export function singleRow(
  whole: Whole,
  size: Size,
  densities: readonly Density[],
): Division | undefined {
  const grid = gridIn(whole, size)
  const choices = choicesOf(whole)
    .filter(({ length }) => length <= MOST_IN_VIEW)
    .map((items) => ({ items, selection: selectionOf(whole, items, [0, items.length]) }))
  for (const density of densities)
    for (const { items, selection } of choices)
      if (fitsIn(selection, grid, density))
        return { items, rows: [[0, items.length]], density, size }
  return undefined
}

/** Unfolds each round that no row can hold. */
function withRoundsThatFit(all: readonly Item[], fits: (items: Item[]) => boolean): Item[] {
  const cycles = new Set(all.flatMap(({ cycle }) => cycle ?? []))
  const wide = [...cycles].filter((each) => !fits(all.filter(({ cycle }) => cycle === each)))
  const isWide = ({ cycle }: Item): boolean => !!cycle && wide.includes(cycle)
  return all.flatMap((item) => (isWide(item) && item.repeats) || item).sort(byRecord)
}

/** Each row is as long as fits. If it can, it ends where no message is on its way, and before a message or a call. */
export function severalRows(whole: Whole, size: Size, density = LEGIBLE): Division {
  const grid = gridIn(whole, size)
  const fits = (items: readonly Item[], row: Row): boolean =>
    fitsIn(selectionOf(whole, items, row), grid, density)
  const items = withRoundsThatFit(choicesOf(whole)[1] ?? [], (round) =>
    fits(round, [0, round.length]),
  )
  const isQuiet = (end: number): boolean =>
    end === items.length ||
    (carriedInto(items, end).every(({ type }) => type === 'span') &&
      (items[end]?.type === 'message' || items[end]?.tone === 'request'))
  const divide = (longest: number): Row[] => {
    const rows: Row[] = []
    for (let first = 0; first < items.length; first = rows.at(-1)?.[1] ?? items.length) {
      const length = Math.min(longest, items.length - first)
      const ends = Array.from({ length }, (_, i) => first + i + 1).filter(
        (end) => roundStart(items, end) === end,
      )
      const fitting = ends.slice(
        0,
        countWhile(ends, (end) => fits(items, [first, end])),
      )
      const end = fitting.slice(fitting.length >> 1).findLast(isQuiet) ?? fitting.at(-1)
      rows.push([first, end ?? roundEnd(items, first + 1)])
    }
    return rows
  }
  const full = divide(MOST_IN_VIEW)
  // The last row should not be left with a single arrow.
  const even = divide(Math.ceil(items.length / full.length) + SLACK)
  const rows = even.length <= full.length ? even : full
  return { items, rows: rows.length > 0 ? rows : [[0, 0]], density, size }
}

export function layOutRow(
  whole: Whole,
  { items, rows, density, size }: Division,
  row: Row,
): { layout: Layout; range: Range } {
  const [grid, selection] = [gridIn(whole, size), selectionOf(whole, items, row)]
  const { until, startTime = 0 } = selection
  const widest = widenGaps(selection, grid, fitsIn(selection, grid, density) ? density : FLOOR)
  const spaced = { ...widest, slant: Math.min(widest.slant, WIDEST_SLANT) }
  const [first, end] = row
  const from = first > 0 ? (items[first]?.at ?? 0) : 0
  const continuesBelow = row !== rows.at(-1)
  return {
    layout: {
      ...settleSpacing(selection, grid, spaced),
      grid,
      until: continuesBelow ? until : NONE,
      scroll: { items, earlier: 0, end, from },
    },
    range: {
      first: from,
      prefix: until,
      from: startTime,
      to: whole.plan.endNs,
      continuesAbove: first > 0,
      continuesBelow,
    },
  }
}
