/** Chooses what is in view without a range: the highlighted items and their causes first, in whole exchanges. */
import { withExchanges } from '../../../../analysis/lesson/exchanges.ts'
import type { Item, LessonModel, LessonNode } from '../../../../analysis/lesson/model.ts'
import { byRecord } from '../../../../analysis/lesson/sorted.ts'
import { countWhile } from '../../../../base/search.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { type Moment, matchesOf } from '../moment.ts'
import { AMPLE, type Density, FLOOR, fitsIn, LARGE, ROOMY, TIGHT } from './fit.ts'
import type { Grid } from './grid.ts'
import type { Selection } from './groups.ts'
import { nodesOf } from './lanes.ts'

const MOST_ITEMS = 64
const CAUSES = 4

/** One span per lane that began before a record and lasts beyond it. */
export function openSpans(items: LessonModel['items'], record: number): Item[] {
  const open = items.overlapping(record + 1, record, 4 * MOST_ITEMS)
  const spans = open.filter(({ type }) => type === 'span')
  return [...new Map(spans.map((span) => [span.node, span])).values()]
}

/** The bars of other tracks that were open during these, such as a transaction that one conflicts with. */
export function concurrentSpans(
  items: LessonModel['items'],
  spans: readonly Item[],
  until: number,
): Item[] {
  const isOnTrack = ({ type, node }: Item): boolean => type === 'span' && node.isTrack === true
  const last = spans.findLast(isOnTrack)
  const others = last
    ? items.overlapping(last.at, Math.min(last.end, until - 1), 4 * MOST_ITEMS)
    : []
  return others
    .filter((each) => isOnTrack(each) && each.node !== last?.node && !spans.includes(each))
    .slice(-1)
}

/** The last message that reached the item's lane, the last that reached its sender, and so on. */
function causesOf(item: Item | undefined, recent: readonly Item[], depth = CAUSES): Item[] {
  if (!item || depth === 0) return []
  const cause = recent.findLast(({ arrivals }) =>
    arrivals.some(({ to, at, lost }) => to === item.node && at <= item.at && !lost),
  )
  return cause ? [cause, ...causesOf(cause, recent, depth - 1)] : []
}

/** The bars in which these messages begin or end. Without its bar, a machine would seem to have had no such phase. */
function spansUnder(items: readonly Item[], recent: readonly Item[]): Item[] {
  const ends = items
    .filter(({ type }) => type === 'message')
    .flatMap(({ node, at, arrivals }) => [{ to: node, at }, ...arrivals])
  return recent.filter(
    ({ type, node, at, end }) =>
      type === 'span' && ends.some((each) => each.to === node && at <= each.at && each.at <= end),
  )
}

/** A window begins after the last item that is left out before its first event, but not after a bar of its step. */
function startTimeOf({ model, step }: Moment, items: readonly Item[]): number {
  const { all } = model.items
  const isEvent = ({ type, at }: Item): boolean => type !== 'span' || at >= (step?.from ?? NONE)
  const event = items.find(isEvent) ?? items.at(-1)
  if (!event) return 0
  let first = countWhile(all, ({ at }) => at < event.at)
  while (items.includes(all[first - 1] as Item)) first--
  return model.trace.time((all[first] ?? event).at)
}

class Choice {
  items: readonly Item[] = []
  private readonly moment: Moment
  private readonly grid: Grid
  private readonly until: number

  constructor(moment: Moment, grid: Grid, until: number) {
    this.moment = moment
    this.grid = grid
    this.until = until
  }

  selection(items = this.items): Selection {
    const { moment, until } = this
    const startTime = startTimeOf(moment, items)
    return { items, until, startTime, matchesOf: (item) => matchesOf(moment, item) }
  }

  private extended(more: readonly Item[], isWhole = true): Item[] {
    const added = more.filter((item) => !this.items.includes(item))
    const whole = withExchanges(this.moment.model.items, added, this.until, isWhole ? 200 : 0)
    return [...new Set([...this.items, ...whole])].sort(byRecord)
  }

  add(more: readonly Item[], density: Density, isWhole = true): boolean {
    const items = this.extended(more, isWhole)
    const hasRoom =
      items.length === this.items.length || fitsIn(this.selection(items), this.grid, density)
    if (hasRoom) this.items = items
    return hasRoom
  }

  /** Adds the last of these items, as many as fit, with the bars that are open where they begin. */
  addLatest(items: readonly Item[], density: Density): number {
    const since = (item: Item): Item[] => [
      ...openSpans(this.moment.model.items, item.at),
      ...items.slice(items.indexOf(item)),
    ]
    const dropped = countWhile(
      items,
      (item) => !fitsIn(this.selection(this.extended(since(item))), this.grid, density),
    )
    const oldest = items[dropped]
    if (oldest) this.items = this.extended(since(oldest))
    return dropped
  }
}

/** The view that ends with the first `end` items of the model, or at the record `limit`. */
export function chooseItems(moment: Moment, grid: Grid, end: number, limit: number): Selection {
  const { model, highlighted, step } = moment
  const until = Math.min(limit, model.items.all[end]?.at ?? NONE)
  const choice = new Choice(moment, grid, until)
  const matches = [...highlighted.values()].map((items) => items.filter(({ at }) => at < until))
  const recent = model.items.all.slice(Math.max(0, end - MOST_ITEMS), end)
  const firsts = matches.flatMap((items) => items.slice(0, 1))
  const needed = [...firsts, ...recent.slice(-1)]
  // In a very small picture, it is better to show part of an exchange than to miss a highlight.
  if (!choice.add(needed, FLOOR) && !(firsts.length > 0 && choice.add(firsts, FLOOR)))
    for (const item of needed) if (!choice.add([item], FLOOR)) choice.add([item], TIGHT, false)
  const from = Math.min(step?.from || NONE, ...firsts.map(({ at }) => at))
  const ofStep = recent.filter(({ at }) => at >= from)
  // A further match may bring a whole folded round with it, which would leave no room for the direct cause.
  // A step that begins with the run includes every earlier item.
  for (const first of firsts) choice.add(causesOf(first, step?.from ? ofStep : recent, 1), TIGHT)
  for (const item of matches.flat()) choice.add([item], TIGHT)
  for (const item of firsts.flatMap((first) => causesOf(first, recent)))
    if (!choice.add([item], item.at >= from ? TIGHT : AMPLE)) break
  const involved = new Set<LessonNode>(choice.items.flatMap(nodesOf))
  const foreground = ofStep.filter((item) => nodesOf(item).every((node) => involved.has(node)))
  const hasAll = (items: readonly Item[]): boolean =>
    choice.add([...openSpans(model.items, items[0]?.at ?? 0), ...items], TIGHT)
  const roomy = grid.isCompact ? LARGE : ROOMY
  if (hasAll(ofStep)) {
    const delayed = model.items
      .overlapping(recent.at(-1)?.at ?? 0, until, 2 * grid.all.length)
      .filter(({ type }) => type === 'message')
    choice.add(delayed.slice(0, 2), roomy)
    choice.addLatest(recent, firsts.length > 0 ? AMPLE : roomy)
  } else if (firsts.length === 0 || choice.addLatest(foreground, TIGHT) === 0)
    choice.addLatest(ofStep, firsts.length === 0 ? roomy : TIGHT)
  if (firsts.length > 0) choice.add(spansUnder(choice.items, recent), TIGHT)
  // An exchange that fills the view leaves no room for earlier items, but the states that last through it must stay.
  else choice.add(openSpans(model.items, recent.at(-1)?.at ?? 0), FLOOR, false)
  choice.add(concurrentSpans(model.items, choice.items, until), FLOOR)
  return choice.selection()
}
