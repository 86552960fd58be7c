/** What a page of a history draws: its own items, and those that reach into it from the left. */
import type { Item } from '../../../../analysis/lesson/model.ts'
import { byRecord, type Intervals } from '../../../../analysis/lesson/sorted.ts'
import { NONE, type RecordIndex } from '../../../../simulation/trace/record.ts'
import type { Moment } from '../moment.ts'
import type { Selection } from './groups.ts'
import { waitsOnPage } from './timing.ts'
import { openSpans } from './window.ts'

export const MOST_IN_VIEW = 64
const MOST_IN_FLIGHT = 8

const isMessage = ({ type }: Item): boolean => type === 'message'

/** The index of the first item of the folded round that an edge before `index` would cut, or else `index`. */
export function roundStart(all: readonly Item[], index: number): number {
  const cycle = all[index]?.cycle
  return cycle && all[index - 1]?.cycle === cycle ? roundStart(all, index - 1) : index
}

/** The index after the last item of the folded round that an edge before `index` would cut, or else `index`. */
export function roundEnd(all: readonly Item[], index: number): number {
  const cycle = all[index - 1]?.cycle
  return cycle && all[index]?.cycle === cycle ? roundEnd(all, index + 1) : index
}

/** The record at the right edge of a page that ends before the item `end`. */
export const rightEdge = (all: readonly Item[], end: number): RecordIndex =>
  Math.max(all[end]?.at ?? NONE, (all[end - 1]?.at ?? 0) + 1)

/** The messages in flight at the edge before the item `first`. */
export function flyingAt(items: Intervals<Item>, first: number): Item[] {
  const edge = items.all[first]?.at ?? 0
  return items.overlapping(edge, edge, MOST_IN_VIEW).filter(isMessage)
}

/**
 * Those of them that were sent after all that have arrived, and after every folded round. Drawing any other would leave a gap
 * behind it.
 */
export function latestFlyingAt(items: Intervals<Item>, first: number): Item[] {
  const { all } = items
  const [edge, flying] = [all[first]?.at ?? 0, flyingAt(items, first)]
  const arrived = all
    .slice(flying[0] ? all.lastIndexOf(flying[0], first) : first, first)
    .findLast((each) => each.cycle || (isMessage(each) && each.at < edge && !flying.includes(each)))
  return flying.filter(({ at }) => at > (arrived?.at ?? -1))
}

/** The bars that are open at the left edge are drawn from there, and so are the messages in flight if there is room. */
export function pageItems(
  moment: Moment,
  items: Intervals<Item>,
  [first, end]: readonly [number, number],
  until: RecordIndex,
  { inFlight = MOST_IN_FLIGHT, hasWaits = true } = {},
): Selection {
  const { all } = items
  const edge = all[first]?.at ?? 0
  const flying = latestFlyingAt(items, first)
  // A bar of a folded round is carried over alone, without the bracket of its round.
  const bars = openSpans(items, edge + 1)
    .filter((each) => each.at < edge || all.lastIndexOf(each, first) >= 0)
    .map((each) => (each.cycle && each.cycle !== all[first]?.cycle && each.repeats?.[0]) || each)
  const carried = [...bars, ...(flying.length <= inFlight ? flying : [])].sort(byRecord)
  const drawn = [...new Set([...carried, ...all.slice(first, end)])]
  const page = { first: edge, prefix: until }
  return {
    items: drawn,
    startTime: moment.model.trace.time(
      drawn.find(({ type, at }) => type !== 'span' || at >= edge)?.at ?? edge,
    ),
    waits: hasWaits ? waitsOnPage(moment.model.trace, drawn, page) : [],
    until,
    gaps: [],
    matchesOf: (item) => moment.highlights.ofItem(item, until),
  }
}
