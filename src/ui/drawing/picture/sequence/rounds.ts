/** Fills the diagram of a counterexample: what it needs, and then whole rounds for as long as they stay legible. */
import type { Item } from '../../../../analysis/lesson/model.ts'
import type { Rounds } from '../../../../analysis/lesson/picture-mode.ts'
import { foldRepeats, withWholeBurst } from '../../../../analysis/lesson/repeats.ts'
import { byRecord } from '../../../../analysis/lesson/sorted.ts'
import { countWhile } from '../../../../base/search.ts'
import type { Moment } from '../moment.ts'
import { COMPRESSED, type Density, FLOOR, fitsIn, widenGaps } from './fit.ts'
import { busyBetween, gapsIn } from './gaps.ts'
import type { Grid } from './grid.ts'
import type { Selection } from './groups.ts'
import { nodesOf } from './lanes.ts'

export interface Fit {
  readonly selection: Selection
  readonly grid: Grid
  readonly density: Density
  readonly isCrowded?: boolean
  /** How many marks were left out to make the messages fit. */
  readonly omitted?: number
}

const LEGIBLE = COMPRESSED.slice(0, 3)
const MOST_ITEMS = 400

function itemsAmong(all: readonly Item[], records: readonly number[]): Item[] {
  const at = (record: number): Item[] =>
    all.slice(
      countWhile(all, (item) => item.at < record),
      countWhile(all, (item) => item.at <= record),
    )
  return [...new Set(records)].flatMap(at).sort(byRecord)
}

/** Completes each burst once, however many selections are tried. */
function burstsAmong(all: readonly Item[]): (item: Item) => Item {
  const bursts = new Map<string, Item>()
  return (item) => {
    if (!item.repeats || item.cycle) return item
    const key = `${item.at} ${item.node.id} ${item.repeats.at(-1)?.at}`
    if (!bursts.has(key)) bursts.set(key, withWholeBurst(all, item))
    return bursts.get(key) as Item
  }
}

/** Whether something that the diagram leaves out separates two items. */
const isApart = (all: readonly Item[], first: Item, second: Item): boolean =>
  first.node === second.node
    ? busyBetween(all, first.at, second.at).some((node) => nodesOf(first).includes(node))
    : all
        .slice(...[first, second].map((item) => countWhile(all, ({ at }) => at <= item.at)))
        .some(({ node, label }) => node === first.node && label === first.label)

export function fitRounds(
  { model }: Moment,
  { needed, wanted, optional }: Rounds,
  whole: Omit<Selection, 'items'>,
  gridOf: (items: readonly Item[]) => Grid,
): Fit {
  const { all } = model.unfolded
  const itemsAt = (records: readonly number[]): Item[] =>
    itemsAmong(
      all,
      records.filter((at) => at < whole.until),
    )
  const kept = new Set(needed)
  // A needed item never folds, so that its number marks nothing else.
  const keyOf = ({ at }: Item): string => (kept.has(at) ? `${at}` : '')
  const wholeBurst = burstsAmong(all)
  const fitOf = (records: readonly number[], densities: readonly Density[]): Fit | undefined => {
    const items = itemsAt(records)
    if (items.length > MOST_ITEMS) return undefined
    const folding = { barriers: model.phases, spans: true, fewest: 3, keyOf }
    const selection = {
      ...whole,
      isApart: (first: Item, second: Item) => isApart(all, first, second),
      gaps: gapsIn(all, items, whole.until),
      items: foldRepeats(items, folding).map(wholeBurst),
    }
    const grid = gridOf(items)
    const density = densities.find((each) => fitsIn(selection, grid, each))
    return density && { selection, grid, density }
  }
  let records = needed
  for (const round of wanted)
    if (fitOf([...records, ...round], COMPRESSED.slice(-1))) records = [...records, ...round]
  const withFirst = (count: number): number[] => [...records, ...optional.slice(0, count).flat()]
  const count = countWhile(
    [...optional.keys()],
    (i) => !!fitOf(withFirst(i + 1), LEGIBLE.slice(-1)),
  )
  const items = itemsAt(withFirst(count))
  const { selection, grid, density } = fitOf(withFirst(count), COMPRESSED) ?? {
    selection: { ...whole, items, gaps: gapsIn(all, items, whole.until) },
    grid: gridOf(items),
    density: FLOOR,
  }
  return {
    selection,
    grid,
    density: widenGaps(selection, grid, density),
    isCrowded: !fitOf([records, ...wanted].flat(), COMPRESSED.slice(0, 5)),
  }
}
