/** All that a downward figure draws, in the order of its records and without geometry. */

import { type Fate, fateOf, partitionsAt, sideOf } from '../../../../analysis/lesson/cable.ts'
import type { Tone } from '../../../../analysis/lesson/figure.ts'
import type { FigurePlan } from '../../../../analysis/lesson/figure-plan.ts'
import type { Item, LessonModel, LessonNode } from '../../../../analysis/lesson/model.ts'
import { byRecord } from '../../../../analysis/lesson/sorted.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { NONE, type RecordIndex } from '../../../../simulation/trace/record.ts'
import type { Moment } from '../moment.ts'
import { textOf } from '../sequence/grid.ts'
import { type Entry, entriesOf } from '../sequence/groups.ts'
import { staged } from '../sequence/items.ts'
import { struckMatches, withFolds } from '../sequence/planned-items.ts'
import { waitsAmongFolds } from '../sequence/timing.ts'
import { type Rule, rulesOf } from './rules.ts'

export type Arrival = Item['arrivals'][number]

/** One copy of a message. If it is still under way when the figure ends, its record is NONE. */
export interface Copy {
  readonly item: Item
  readonly arrival: Arrival
  readonly fate: Fate | undefined
  /** It gets as far as its receiver, even if that is down or refuses it. So it has a place among the events of that lane. */
  readonly reachesLane: boolean
}

/** The messages that leave one point under one label, such as a PREPARE for each participant. */
export interface Arrow {
  readonly items: readonly [Item, ...Item[]]
  readonly label: string
  readonly copies: readonly Copy[]
}

interface LaneBox {
  readonly type: 'box'
  readonly node: LessonNode
  readonly text: string
  readonly tone: Tone
  /** If it is a span, a bar goes down from the box. */
  readonly item: Item
}

/** Between two records, `at` is a fraction. */
export type StoryEvent = { readonly at: number } & (
  | { readonly type: 'send'; readonly arrow: Arrow }
  | { readonly type: 'arrive' | 'take'; readonly arrow: Arrow; readonly copy: Copy }
  | LaneBox
  | { readonly type: 'end of bar'; readonly bar: Item; readonly text: string }
  | ({ readonly type: 'rule' } & Rule)
  | { readonly type: 'wait' | 'round'; readonly text: string }
  | { readonly type: 'end of round' }
)

export interface Story {
  /** It has the model that the plan keeps. */
  readonly moment: Moment
  readonly plan: FigurePlan
  readonly lanes: readonly LessonNode[]
  readonly events: readonly StoryEvent[]
  /** The record before which the figure ends. */
  readonly until: RecordIndex
}

/**
 * Several things can share a record, and these fractions order them. For example, the record at which a YES arrives may
 * also end the bar “waiting”, and begin the mark “commit”. A bar or an arrow that ends at its own record comes last.
 */
const ORDER = { rule: -0.4, round: -0.3, end: 0.1, item: 0.2, ownEnd: 0.3, wait: 0.5 }

type Frame = Pick<Story, 'moment' | 'plan' | 'until'> & { readonly rules: readonly Rule[] }

type Lanes = Parameters<typeof entriesOf>[2] & Parameters<typeof textOf>[1]

function lanesOf({ lanes, trace, setup }: LessonModel): Lanes {
  return {
    all: lanes.map((node) => [node]),
    laneOf: (node) => lanes.indexOf(node),
    sendingTakesTime: !setup.protocol,
    timeOf: (record) => trace.time(record),
  }
}

/** With its count, if it is a folded burst, as in `DATA × 64`. */
function labelOf(item: Item, lanes: Lanes, until: RecordIndex): string {
  const [entry] = entriesOf({ items: [item], until, matchesOf: () => [] }, 'neighbours', lanes)
  return textOf(entry as Entry, lanes, until)
}

function copiesOf(item: Item, { moment, until }: Frame): Copy[] {
  const underWay = (item.underWayTo ?? []).map((to) => ({ to, at: NONE }))
  const known = (arrival: Arrival): Arrival => {
    const { taken = 0, ...untaken } = arrival
    if (arrival.at >= until) return { to: arrival.to, label: arrival.label, at: NONE }
    return taken >= until ? { ...untaken, staysOffLane: true } : arrival
  }
  return [...item.arrivals.map(known), ...underWay]
    .filter(({ to }) => to !== item.node)
    .map((arrival: Arrival) => {
      const fate = fateOf(moment.model, item, arrival)
      const isThere = fate === 'refused' || (fate === 'lost' && arrival.lost === 'host down')
      return { item, arrival, fate, reachesLane: fate ? isThere : arrival.at !== NONE }
    })
}

/** Whether a partition separates its sender from its receiver already when it is sent. */
export function isCutAtOnce({ model }: Moment, { item, arrival }: Copy): boolean {
  const partitions = partitionsAt(model, item.at)
  return sideOf(partitions, item.node) !== sideOf(partitions, arrival.to)
}

function laterCut(copy: Copy, { moment, rules }: Frame): Rule | undefined {
  if (copy.fate !== 'cut off' || isCutAtOnce(moment, copy)) return undefined
  return rules.findLast(({ at, cutOff }) => cutOff && copy.item.at < at && at <= copy.arrival.at)
}

function arrowEvents(arrow: Arrow, frame: Frame): StoryEvent[] {
  const start = arrow.items[0].at + ORDER.item
  const ofCopy = (copy: Copy): StoryEvent[] => {
    const { at, taken } = copy.arrival
    // A copy that stops on its way ends at once, unless the partition that stops it begins later.
    const cut = laterCut(copy, frame)
    const place = copy.reachesLane ? Math.max(at, copy.item.at + ORDER.ownEnd) : (cut?.at ?? start)
    const arrives = { type: 'arrive', at: place, arrow, copy } as const
    return taken ? [arrives, { type: 'take', at: Math.max(place, taken), arrow, copy }] : [arrives]
  }
  const sending = { type: 'send', at: start, arrow } as const
  return [sending, ...arrow.copies.flatMap(ofCopy)]
}

function itemEvents(items: readonly Item[], frame: Frame): StoryEvent[] {
  const { moment, plan, until } = frame
  const lanes = lanesOf(moment.model)
  const entries = entriesOf({ items, until, matchesOf: struckMatches(plan) }, 'neighbours', lanes)
  const fans = new Map(
    entries.flatMap(({ source, group }) => (group.type === 'fan' ? [[source, group]] : [])),
  )
  const together = [...groupBy(items, (item) => fans.get(item) ?? item).values()]
  return (together as [Item, ...Item[]][]).flatMap((own): StoryEvent[] => {
    const [item] = own
    const { type, at, end, node } = item
    const label = labelOf(item, lanes, until)
    const copies = own.flatMap((each) => copiesOf(each, frame))
    if (copies.length > 0) return arrowEvents({ items: own, label, copies }, frame)
    const { tone } = staged(item, moment)
    const box = { type: 'box', at: at + ORDER.item, node, text: label, tone, item } as const
    if (type !== 'span' || end >= until) return [box]
    const ends = Math.max(end + ORDER.end, at + ORDER.ownEnd)
    return [box, { type: 'end of bar', at: ends, bar: item, text: label }]
  })
}

/** A frame stands around the first round of a cycle, and counts them all. */
function roundEvents(items: readonly Item[]): StoryEvent[] {
  const cycles = new Set(items.flatMap(({ cycle }) => cycle ?? []))
  return [...cycles].flatMap(({ rounds }): StoryEvent[] => {
    const [first = 0, second = first] = rounds
    return [
      { type: 'round', at: first + ORDER.round, text: `${rounds.length} times` },
      { type: 'end of round', at: second + ORDER.item },
    ]
  })
}

/** A rule divides a wait, so that a heal after 100 ms of silence does not seem to come at its end. */
function waitEvents(items: readonly Item[], frame: Frame): StoryEvent[] {
  const { trace, setup } = frame.moment.model
  const [any] = items
  if (!any) return []
  const { node, entity } = any
  const mark = { type: 'mark', node, entity, label: '', tone: 'plain', arrivals: [] } as const
  const all = [...items, ...frame.rules.map(({ at }): Item => ({ ...mark, at, end: at }))]
  const range = { first: trace.firstAt(frame.plan.fromNs), prefix: frame.until }
  return waitsAmongFolds(trace, all.sort(byRecord), range, !!setup.protocol).map(
    ({ since, text }) => ({ type: 'wait', at: since + ORDER.wait, text }),
  )
}

/** `moment` has the model that the plan keeps, and the story ends at its cursor. */
export function storyOf(moment: Moment, plan: FigurePlan): Story {
  const { model, prefix: until } = moment
  const begun = model.unfolded.all.filter(({ at }) => at < Math.max(1, until))
  const items = withFolds(model, plan, begun)
  const rules = rulesOf(moment, model.trace.firstAt(plan.fromNs))
  const frame = { moment, plan, until, rules }
  // A phase such as “blocked: C is down” follows from the crash with which it begins.
  const powers = new Set(model.outages.flatMap(({ at, end }) => [at, end]))
  const placeOf = ({ at }: Rule): number => at + (powers.has(at) ? ORDER.ownEnd : ORDER.rule)
  const events = [
    ...rules.map((rule): StoryEvent => ({ ...rule, type: 'rule', at: placeOf(rule) })),
    ...roundEvents(items),
    ...itemEvents(items, frame),
    ...waitEvents(items, frame),
  ]
  return { moment, plan, until, lanes: model.lanes, events: events.sort(byRecord) }
}
