/** Keeps a session's rows in place. Its sections share one set of rows for as long as that fits, and only then change it. */

import { chartKindOf } from '../../../../analysis/lesson/chart-kind.ts'
import type { Item, LessonModel, LessonNode, Status } from '../../../../analysis/lesson/model.ts'
import { Intervals, latest } from '../../../../analysis/lesson/sorted.ts'
import { among } from '../../../../analysis/lesson/subject.ts'
import { countWhile } from '../../../../base/search.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { alikeSets } from '../alike.ts'
import { cacheLayout } from '../layout-cache.ts'
import type { Moment } from '../moment.ts'
import type { Size } from '../scene.ts'
import { type Lane, nodesOf, TRACK_PITCH } from './lanes.ts'
import { FOOTER } from './layout.ts'
import { withSharedBars } from './shared-bars.ts'
import { concurrentSpans } from './window.ts'

/** Consecutive sections that have the same rows. */
interface Page {
  readonly at: number
  end: number
  nodes: ReadonlySet<LessonNode>
}

const GOOD_PITCH = 30
/** A set of up to this many similar machines is drawn whole. A larger one is a pool, whose machines may share a row. */
const FEW = 3
/** The lanes that an author has chosen may be this much closer before they share a row. */
const SQUEEZE = 1.25
const MOST_OPEN = 64

const heightOf = (nodes: Iterable<LessonNode>): number =>
  [...nodes].reduce((sum, { isTrack }) => sum + (isTrack ? TRACK_PITCH : GOOD_PITCH), FOOTER)

function itemsIn(items: Intervals<Item>, at: number, end: number): Item[] {
  const indexOf = (record: number): number => countWhile(items.all, (item) => item.at < record)
  const open = items.overlapping(at + 1, at, MOST_OPEN).filter(({ type }) => type === 'span')
  return [
    ...concurrentSpans(items, open, at),
    ...open,
    ...items.all.slice(indexOf(at), indexOf(end)),
  ]
}

/** A multicast and its replies would give every machine a row, so they count only if nothing else leaves its sender. */
function nodesIn(items: readonly Item[]): Set<LessonNode> {
  const multicasts = new Set(
    items.filter(({ tone, arrivals }) => tone === 'group' && arrivals[1]).map(({ at }) => at),
  )
  const nodes = new Set(
    items.flatMap((item) => {
      if (multicasts.has(item.request ?? NONE)) return []
      return multicasts.has(item.at) ? [item.node] : [...nodesOf(item), ...(item.via ?? [])]
    }),
  )
  const isAlone = [...nodes].filter(({ isTrack }) => !isTrack).length < 2
  return isAlone ? new Set(items.flatMap(nodesOf)) : nodes
}

function pagesOf({ sections, items }: LessonModel, height: number): Page[] {
  const pages: Page[] = [{ at: 0, end: NONE, nodes: new Set() }]
  for (const [i, { at }] of [{ at: 0 }, ...sections].entries()) {
    const page = pages.at(-1) as Page
    const nodes = nodesIn(itemsIn(items, at, sections[i]?.at ?? NONE))
    const union = new Set([...page.nodes, ...nodes])
    if (page.nodes.size === 0 || union.size === page.nodes.size || heightOf(union) <= height)
      page.nodes = union
    else {
      page.end = at
      pages.push({ at, end: NONE, nodes })
    }
  }
  return pages
}

/** The page in view reaches back to whatever the step highlights, so that a highlight does not depend on the room. */
function pageAt(moment: Moment, size: Size, viewed: number): Page {
  const pages = cacheLayout(moment, size, 'pages', () => pagesOf(moment.model, size.height))
  const own = latest(pages, viewed) as Page
  const ends = [...moment.highlighted.values()].map(([newest]) => newest?.end ?? NONE)
  const joined = pages.filter(({ at, end }) => at <= own.at && end > Math.min(own.at, ...ends))
  const nodes = new Set(joined.flatMap((page) => [...page.nodes]))
  return { at: (joined[0] ?? own).at, end: own.end, nodes }
}

/** Spare height goes to the idle machines of small sets, so that the next command finds its rows there. */
function lanesOf(model: LessonModel, used: ReadonlySet<LessonNode>, height: number): LessonNode[] {
  let nodes = used.size > 0 ? used : new Set(model.lanes.slice(0, 1))
  for (const set of alikeSets(model.cards).reverse()) {
    const more = new Set([...nodes, ...set])
    if (set.length <= FEW && set.some((node) => nodes.has(node)) && heightOf(more) <= height)
      nodes = more
  }
  return model.lanes.filter((node) => nodes.has(node))
}

/** The machines of a pool, and then the tracks of one name, share as few rows as the height demands. */
function sharedLanes(model: LessonModel, lanes: readonly LessonNode[], height: number): Lane[] {
  const pools = alikeSets(model.cards).filter((set) => set.length > FEW)
  const tracks = alikeSets(lanes.filter(({ isTrack }) => isTrack))
  let excess = heightOf(lanes) - height
  return [...pools, ...tracks].flatMap((set) => {
    const present = set.filter((node) => lanes.includes(node))
    // Two tracks stay, so that an overlap can be seen.
    const most = present.length - (set[0]?.isTrack ? 2 : 1)
    const saved = Math.min(most, Math.ceil(excess / GOOD_PITCH))
    if (saved <= 0) return []
    excess -= saved * GOOD_PITCH
    return [present.slice(-saved - 1)]
  })
}

function stageOf(spans: readonly Item[], at: number): Status {
  const open = spans.filter((span) => span.at <= at && at < span.end)
  const shown = open.length > 0 ? open : spans
  const texts = shown.map(({ stages = [], label }) => latest(stages, at + 1)?.text ?? label)
  const [{ node, tone }] = shown as [Item]
  const words = [...new Set(texts.map((text) => text.split(/:? /)[0]))].join(', ')
  const what = shown.length === 1 ? (texts[0] ?? '') : words
  const names = [...new Set(shown.map((span) => span.node.name))].join(', ')
  return { at, tone, text: node.isTrack ? what : `${names}: ${what}` }
}

/** Bars that overlap on a shared row become one, which names those that are open. Side by side they would look consecutive. */
function mergeSpans(items: readonly Item[], lane: Lane): Item[] {
  const clusters: Item[][] = []
  const endOf = (spans: readonly Item[]): number => Math.max(...spans.map(({ end }) => end))
  const isHere = ({ type, node }: Item): boolean => type === 'span' && lane.includes(node)
  for (const span of items.filter(isHere)) {
    const last = clusters.at(-1)
    if (last && span.at < endOf(last)) last.push(span)
    else clusters.push([span])
  }
  const merged = clusters.map((spans): Item => {
    const first = spans[0] as Item
    if (spans.length === 1) return first
    const changes = spans.flatMap(({ at, end }) => (end === NONE ? [at] : [at, end]))
    const stages = changes.sort((a, b) => a - b).map((at) => stageOf(spans, at))
    return { ...first, end: endOf(spans), stages }
  })
  return [...items.filter((item) => !isHere(item)), ...merged]
}

function modelOf({ model, show }: Moment, { at, end, nodes }: Page, height: number): LessonModel {
  const lanes = show.lanes ? model.lanes : lanesOf(model, nodes, height)
  const shared = sharedLanes(model, lanes, height * (show.lanes ? SQUEEZE : 1))
  const kept = (items: Intervals<Item>): Intervals<Item> => {
    const onLanes = among(itemsIn(items, at, end), (node) => lanes.includes(node))
    const onPage = withSharedBars(onLanes).filter((item) => item.at < end && item.end >= at)
    return new Intervals(shared.reduce(mergeSpans, onPage))
  }
  return {
    ...model,
    lanes,
    groups: shared.map((members) => ({ label: '', members, fold: true })),
    items: kept(model.items),
    unfolded: kept(model.unfolded),
    hidden: { lanes: [], items: model.hidden?.items ?? false },
  }
}

/** The moment reduced to the page in view, and how far the user has panned back within that page. */
export function withFixedRows(moment: Moment, size: Size, back: number): [Moment, number] {
  const { model, prefix, range, show, step, highlights } = moment
  if (chartKindOf(model) === 'lesson' || show.history) return [moment, back]
  const begun = (record: number): number => countWhile(model.items.all, ({ at }) => at < record)
  const viewed = back > 0 ? (model.items.all[begun(prefix) - back - 1]?.at ?? 0) + 1 : prefix
  const page =
    range && back === 0
      ? cacheLayout(moment, size, ['page', range], () => ({
          at: range.first,
          end: range.prefix,
          nodes: nodesIn(itemsIn(model.items, range.first, range.prefix)),
        }))
      : pageAt(moment, size, viewed)
  const own = cacheLayout(moment, size, ['rows', page.at, page.end], () =>
    modelOf(moment, page, size.height),
  )
  const reduced = {
    ...moment,
    model: own,
    show: { ...show, lanes: ['*'] },
    highlighted: highlights.items(own, step?.from ?? 0, step?.prefix ?? prefix),
    earlier: range ? 0 : begun(page.at),
  }
  return [reduced, Math.max(0, back - Math.max(0, begun(prefix) - begun(page.end)))]
}
