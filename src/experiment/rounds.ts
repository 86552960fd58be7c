/**
 * Chooses what the diagram of an explanation draws. Its unit is the round: a message or a fan, the replies, the timeouts
 * before them, and the marks and bars that they cause. Half a round would show an answer without its question.
 *
 * The rounds of the causes come first, and then those that the causes and the subject depend on, the nearest first. Other
 * rounds of the machines concerned only fill a diagram that would be bare.
 * The layout takes as many as stay legible.
 */
import { isReply, withExchanges } from '../analysis/lesson/exchanges.ts'
import type { Item, LessonModel, LessonNode } from '../analysis/lesson/model.ts'
import { originOf, sliceOf } from '../analysis/lesson/slice.ts'
import { type Rounds, type Subject, withSubject } from '../analysis/lesson/subject.ts'
import { groupBy } from '../trace/group-by.ts'
import { NONE, type RecordIndex } from '../trace/record.ts'
import { countWhile } from '../trace/search.ts'
import type { Operation } from '../trace/work.ts'
import { isMadeByHand } from './by-hand.ts'
import type { Context } from './context.ts'
import { isOutage, type PictureEvent } from './events.ts'

/** How far from a cause, counted in items, others are considered. */
const NEIGHBOURS = 60
/** More arrows than this hide the causes, even if they fit. */
const MOST_ARROWS = 16
/** A diagram with fewer arrows is bare. */
const FEW_ARROWS = 4

interface Drawn {
  /** The items that show the causes and the result. */
  readonly needed: readonly Item[]
  readonly related: readonly Item[]
  readonly causes: readonly RecordIndex[]
  readonly until: RecordIndex
}

export const nodesOf = ({ node, arrivals }: Item): LessonNode[] => [
  node,
  ...arrivals.map(({ to }) => to),
]

/** The items that show an event. A status has none of its own, so its trigger stands for it. */
export function itemsOf({ graph }: Context, event: PictureEvent): Item[] {
  if (event.item) return [event.item]
  const beside = graph.eventsAt(event.at).flatMap(({ item }) => item ?? [])
  if (beside.length > 0 || event.type === 'fault') return beside
  return [graph.triggerOf(event)?.item ?? []].flat()
}

/** The subject's own items, those that the records depend on, and each struck machine's last message. By hand, all are related. */
export function relatedTo(
  context: Context,
  records: readonly RecordIndex[],
  { start = NONE, end = NONE, restsOn = [] }: Partial<Operation> = {},
  until: RecordIndex,
): Item[] {
  const { model } = context.run
  const slice = sliceOf(model, [...records, ...restsOn])
  const isOwn = (at: RecordIndex): boolean =>
    start !== NONE && at <= end && originOf(model, at) === start
  const first = Math.min(start, ...records)
  const isRelated = ({ at, arrivals }: Item): boolean =>
    at >= first && (isOwn(at) || slice.has(at) || arrivals.some((each) => slice.has(each.at)))
  const past = model.unfolded.all.filter(({ at }) => at < until)
  const lasts = context.faults.map(({ isChange, at, node }) =>
    past.findLast(
      (item) =>
        isChange && item.type === 'message' && item.at < at && item.node.host === node?.host,
    ),
  )
  return past.filter((item) => isMadeByHand(context) || isRelated(item) || lasts.includes(item))
}

/** Returns the function that completes a round with items from `pool`. */
function roundsIn(
  { graph, run }: Context,
  pool: readonly Item[],
  until: RecordIndex,
): (item: Item) => Item[] {
  const triggerOf = (item: Item): Item | undefined => {
    const event = graph.eventsAt(item.at).find((each) => each.item === item)
    return event && event.type !== 'timeout' ? graph.triggerOf(event)?.item : undefined
  }
  // The model pairs a reply with its request only within one exchange.
  const leaderOf = (item: Item): Item | undefined => {
    const trigger = triggerOf(item)
    if (trigger?.type !== 'message') return undefined
    const isAnswer = isReply(item) && !isReply(trigger) && item.request === undefined
    return item.type !== 'message' || (isAnswer && nodesOf(item).includes(trigger.node))
      ? trigger
      : undefined
  }
  const [followers, available] = [groupBy(pool, leaderOf), new Set(pool)]
  const withFollowers = (item: Item): Item[] => {
    const timeout = item.dashed ? triggerOf(item) : undefined
    return [
      timeout?.type === 'mark' ? timeout : [],
      item,
      ...(followers.get(item) ?? []).map(withFollowers),
    ].flat()
  }
  const known = new Map<Item, Item[]>()
  const roundOf = (item: Item): Item[] => {
    const leader = leaderOf(item)
    const round =
      known.get(item) ??
      (leader
        ? roundOf(leader)
        : withExchanges(run.model.unfolded, [item], until, 4 * NEIGHBOURS)
            .filter((each) => available.has(each))
            .flatMap(withFollowers))
    if (!known.has(item)) for (const each of round) known.set(each, round)
    return round.includes(item) ? round : [...round, item]
  }
  return roundOf
}

const keyOf = ({ node, label, arrivals }: Item): string =>
  `${node.id} ${label} ${arrivals.map(({ to }) => to.id).sort()}`

/** All transmissions of each needed message that is sent again. A machine that gives up needs those that it has just made. */
function seriesOf(all: readonly Item[], needed: readonly Item[]): Item[][] {
  const messages = all.filter(({ type }) => type === 'message')
  const series = needed.map((item) => {
    const seed = messages.findLast(({ at, node }) => at <= item.at && node === item.node)
    if (!seed || (seed !== item && !seed.dashed)) return []
    const copies = messages.filter(
      (each) => each.label === seed.label && keyOf(each) === keyOf(seed),
    )
    const first = copies.findLastIndex(({ at, dashed }) => !dashed && at <= seed.at)
    const next = copies.findIndex(({ at, dashed }) => !dashed && at > seed.at)
    return copies.slice(Math.max(0, first), next < 0 ? undefined : next)
  })
  return [
    ...new Map(series.filter(({ length }) => length > 1).map((each) => [each[0], each])).values(),
  ]
}

/** An outage brings its restart, without which it would seem to last. */
const recordsOf = (items: readonly Item[]): RecordIndex[] => [
  ...new Set(items.flatMap(({ at, end, power }) => (power ? [at, end] : at))),
]

const arrowsIn = (round: readonly Item[]): number =>
  Math.min(MOST_ARROWS / 2, round.flatMap(({ arrivals }) => arrivals).length)

/** The bars in force at the instants, and the outages from the first of them on. */
function statesAt(
  { unfolded, trace, lanes }: LessonModel,
  instants: readonly RecordIndex[],
): Item[] {
  const [first, last] = [Math.min(...instants), Math.max(...instants)]
  return [
    ...unfolded.all.filter((item) => item.at >= first && item.at <= last && isOutage(trace, item)),
    ...instants
      .flatMap((at) =>
        unfolded.overlapping(trace.firstAt(trace.time(at)), at + 1, 4 * lanes.length),
      )
      .filter(({ type }) => type === 'span'),
  ]
}

/** The messages that `show` hides stay hidden unless they are related. */
export function roundsOf(context: Context, drawn: Drawn, show: Subject | undefined): Rounds {
  const { needed, causes, until } = drawn
  const { model } = context.run
  // A message that is still on its way, or waits, would be an arrow without a head.
  const hasArrived = ({ at, arrivals }: Item): boolean =>
    at < until && arrivals.every(({ at, taken = at }) => taken < until)
  const past = model.unfolded.all.filter((item) => hasArrived(item) || needed.includes(item))
  // The subject's own messages may lie long before its end.
  const anchors = needed.length > 0 ? needed : drawn.related.slice(-1)
  const instants = [...causes, ...anchors.map(({ at }) => at), until - 1]
  const places = instants.map((record) => countWhile(past, ({ at }) => at < record))
  const related = new Set(drawn.related)
  const shown = new Set(recordsOf(withSubject(model, show).unfolded.all))
  const lanes = new Set(needed.flatMap(nodesOf))
  const struck = new Set(context.faults.map(({ isChange, node }) => isChange && node?.host))
  const isConcerned = (item: Item): boolean =>
    needed.length === 0 || nodesOf(item).some((node) => lanes.has(node) || struck.has(node.host))
  const isOffered = (item: Item): boolean =>
    related.has(item) || (shown.has(item.at) && isConcerned(item))
  const nearest = past
    .map((item, i) => ({ item, distance: Math.min(...places.map((each) => Math.abs(each - i))) }))
    .filter(({ item, distance }) => distance <= NEIGHBOURS && isOffered(item))
    .map((each) => ({
      ...each,
      most: related.has(each.item) || !needed[0] ? MOST_ARROWS : FEW_ARROWS,
    }))
    .sort((a, b) => b.most - a.most || a.distance - b.distance)
  const roundOf = roundsIn(
    context,
    past.slice(Math.max(0, Math.min(...places) - 2 * NEIGHBOURS)),
    until,
  )
  const own = [...new Set(needed.map(roundOf))]
  // One of each message is enough, so that routine traffic such as heartbeats does not fill the diagram.
  const taken = new Set(own.flat().map(keyOf))
  let arrows = own.reduce((sum, round) => sum + arrowsIn(round), 0)
  const optional = nearest.flatMap(({ item, most }) => {
    if (taken.has(keyOf(item)) || arrows >= most) return []
    const round = roundOf(item)
    for (const each of round) taken.add(keyOf(each))
    arrows += arrowsIn(round) || 1
    return [recordsOf(round)]
  })
  const states = statesAt(model, instants).filter((item) => item.end >= until || isConcerned(item))
  return {
    needed: recordsOf([...needed, ...states.filter(({ power, end }) => power && end >= until)]),
    series: seriesOf(past, needed).map((each) => recordsOf(each.flatMap(roundOf))),
    wanted: [
      needed.flatMap(({ request }) => request ?? []),
      ...[states.filter((item) => isOutage(model.trace, item)), ...own, states].map(recordsOf),
    ],
    optional,
  }
}
