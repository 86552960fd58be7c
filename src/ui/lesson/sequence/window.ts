/** Chooses what is in view: the highlighted items first, then as many recent ones as fit. */
import type { Item } from '../../../analysis/lesson/model.ts'
import { byRecord } from '../../../analysis/lesson/sorted.ts'
import { NONE } from '../../../trace/record.ts'
import { countWhile } from '../../../trace/search.ts'
import type { Moment } from '../moment.ts'
import { type Grid, type Spacing, spaceItems } from './spacing.ts'

const MOST_ITEMS = 64
/** Outside a step the window moves on by this many items at a time, if they fit. */
const PAGES = [8, 4, 2]

export interface SequenceWindow extends Spacing {
  /** The index of the first item from which none is left out. */
  readonly first: number
  /** Items that begin at this record or later are beyond the right edge. */
  readonly until: number
}

function windowEndingAt(
  { model, highlighted }: Moment,
  grid: Grid,
  end: number,
  limit = NONE,
): SequenceWindow {
  const { all } = model.items
  const until = Math.min(limit, all[end]?.at ?? NONE)
  const space = (items: readonly Item[]): Spacing =>
    spaceItems([...new Set(items)].sort(byRecord), until, grid)
  const hasRoom = (items: readonly Item[]): boolean => space(items).width <= grid.width
  const matches = [...highlighted.values()].map((items) => items.filter(({ at }) => at < until))
  const recent = all.slice(Math.max(0, end - MOST_ITEMS), end)
  const unfinished = model.items.overlapping(recent.at(-1)?.at ?? 0, until, 2 * grid.lanes)
  const pinned: Item[] = []
  for (const item of new Set([
    ...matches.flatMap((items) => items.slice(0, 1)),
    ...recent.slice(-1),
    ...matches.flat(),
  ]))
    if (hasRoom([...pinned, item])) pinned.push(item)
  const since = (item: Item): Item[] => {
    // One span per lane that began earlier is carried in at the left edge.
    const open = model.items
      .overlapping(item.at + 1, item.at, MOST_ITEMS)
      .filter(({ type }) => type === 'span')
    const carried = new Map(open.map((span) => [grid.laneOf(span.node), span]))
    const delayed = unfinished.filter(({ type }) => type === 'message').slice(0, 2)
    return [...carried.values(), ...delayed, ...recent.slice(recent.indexOf(item)), ...pinned]
  }
  const least = countWhile(recent, (item) => !hasRoom(since(item)))
  // Begin with a phase rather than with the last few items of the one before.
  const phase = model.phases[countWhile(model.phases, ({ at }) => at < (recent[least]?.at ?? NONE))]
  const before = countWhile(recent, ({ at }) => at < (phase?.at ?? NONE))
  const dropped = least > 0 && before - least < (recent.length - least) / 3 ? before : least
  const oldest = recent[dropped]
  return { ...space(oldest ? since(oldest) : pinned), first: end - recent.length + dropped, until }
}

/** `back` is how many items the user has panned into the past. */
export function chooseWindow(moment: Moment, grid: Grid, back: number): SequenceWindow {
  const { all } = moment.model.items
  const begunBy = (prefix: number): number => countWhile(all, ({ at }) => at < prefix)
  const begun = begunBy(moment.prefix)
  if (back > 0) return windowEndingAt(moment, grid, Math.max(Math.min(begun, 4), begun - back))
  if (moment.step) {
    const end = begunBy(moment.step.prefix)
    const window = windowEndingAt(moment, grid, end, moment.step.prefix)
    if (end === begun || window.first < Math.max(1, begun)) return window
  }
  for (const page of PAGES) {
    const window = windowEndingAt(
      moment,
      grid,
      Math.min(all.length, Math.ceil(begun / page) * page),
    )
    if (window.first <= Math.max(0, begun - page)) return window
  }
  return windowEndingAt(moment, grid, begun)
}
