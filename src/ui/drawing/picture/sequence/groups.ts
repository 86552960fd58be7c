/** Decides which arrows share a label: a fan, and the sheaf of a burst. Arrows from different lanes never do. */
import { isReply } from '../../../../analysis/lesson/exchanges.ts'
import type { Item, LessonNode } from '../../../../analysis/lesson/model.ts'
import { countedLabel } from '../../../../analysis/lesson/repeats.ts'
import { byRecord } from '../../../../analysis/lesson/sorted.ts'
import { countWhile } from '../../../../base/search.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { transitOf, type Wait } from './timing.ts'

export interface Group {
  /** `replies` come from the machines of one shared lane. Arrows that are only `alike` stand apart, and have no count. */
  type: 'single' | 'fan' | 'replies' | 'sheaf' | 'alike'
  /** What the label counts. */
  readonly members: Item[]
  readonly matches: readonly string[]
}

/** One arrow, mark or bar. The first entry of a group carries its label. */
export interface Entry {
  readonly item: Item
  /** The possibly folded item that it is drawn for. */
  readonly source: Item
  readonly group: Group
  /** Replaces the group's label. */
  readonly text?: string | undefined
}

/** Items of these lanes are left out before a record. */
export interface Gap {
  readonly at: number
  readonly nodes: readonly LessonNode[]
}

export interface Selection {
  /** The time at the left edge. A bar that began earlier is carried over. */
  readonly startTime?: number | undefined
  /** The time at which a step's range ends. */
  readonly endTime?: number | undefined
  /** The events at that time stand no further left than this. */
  readonly endX?: number | undefined
  readonly items: readonly Item[]
  /** Nothing that begins at this record or later is in view. */
  readonly until: number
  /** Only an explanation has them. Its numbers stand on single arrows, and so it draws even a burst in order. */
  readonly gaps?: readonly Gap[]
  /** Whether items are left out between an earlier request and the range. */
  readonly skips?: boolean
  /** Only a step's range and a history have them. */
  readonly waits?: readonly Wait[]
  matchesOf(item: Item): readonly string[]
  /** Whether a message between two items is left out or repeats the first, so that they share no count. */
  isApart?(first: Item, second: Item): boolean
}

/** Besides neighbours, a label may be shared within one caller's exchanges, by all equal messages, or by a train. */
export type Sharing = 'neighbours' | 'callers' | 'labels' | 'trains'

interface Lanes {
  readonly all: readonly unknown[]
  readonly isCompact?: boolean
  readonly sendingTakesTime: boolean
  laneOf(node: LessonNode): number
  timeOf(record: number): number
}

const SHEAF = 7
/** A reader counts this many arrows, and so an explanation draws them all. */
const COUNTABLE = 12

/** A kernel's consecutive sends are at most this many transit times apart. */
const FAN_TRANSITS = 2

export function labelOf({ type, members }: Group, prefix: number): string {
  const [first] = members
  if (type === 'sheaf' || type === 'replies') return countedLabel(members, prefix)
  const varies = type === 'alike' && members.some(({ label }) => label !== first?.label)
  return (varies ? first?.train : first?.label) ?? ''
}

/** A few real messages, from the first to the last, stand for a burst. */
function samplesOf(members: readonly Item[], isExplanation: boolean): Item[] {
  const [first] = members
  if (isExplanation && first?.type === 'message' && members.length <= COUNTABLE) return [...members]
  const most = first?.type !== 'message' ? 1 : first.arrivals.length > 1 ? 3 : SHEAF
  const count = Math.min(most, members.length)
  const step = (members.length - 1) / Math.max(1, count - 1)
  // A long burst must look like a sheaf from its second message on.
  return Array.from({ length: count }, (_, i) => members[i < 2 ? i : Math.round(i * step)] as Item)
}

const receiverOf = ({ arrivals }: Item): unknown => arrivals.length === 1 && arrivals[0]?.to

const callerOf = (item: Item): unknown => (isReply(item) ? receiverOf(item) : item.node)

function mayShare({ members: [first] }: Group, item: Item, sharing: Sharing): boolean {
  if (sharing === 'callers') return first !== undefined && callerOf(first) === callerOf(item)
  return sharing !== 'neighbours'
}

/** Replies that arrive before and after a mark, such as the caller's result, are counted apart. */
function isMarkBetween(first: Item, item: Item, near: readonly Item[]): boolean {
  const [a, b] = [first.arrivals[0]?.at ?? 0, item.arrivals[0]?.at ?? 0]
  return near.some(
    ({ type, node, at }) => type === 'mark' && node === receiverOf(item) && (at - a) * (at - b) < 0,
  )
}

/** How `item` continues a group, given the items before and after it. */
function joining(
  { type, members }: Group,
  item: Item,
  earlier: readonly Item[],
  later: readonly Item[],
): Group['type'] | undefined {
  const [first] = members
  const to = receiverOf(item)
  if (!first || !to || !receiverOf(first)) return undefined
  const others = earlier.filter((other) => !members.includes(other))
  const may = (wanted: Group['type']): boolean => type === 'single' || type === wanted
  const sends = (node: unknown): boolean =>
    others.some((other) => other.at > first.at && other.node === node)
  if (first.node !== item.node) {
    const isNew = members.every(({ node }) => node !== item.node)
    const isAnswered = sends(to) || isMarkBetween(first, item, later)
    return may('replies') && isNew && receiverOf(first) === to && !isAnswered
      ? 'replies'
      : undefined
  }
  const isBetween = (at: number): boolean => first.at < at && at <= item.at
  const isInterrupted = others.some(
    ({ node, type, end, arrivals }) =>
      (type === 'span' && node === item.node && isBetween(end)) ||
      arrivals.some(({ to, at, taken = at }) => to === item.node && [at, taken].some(isBetween)),
  )
  if (isInterrupted || sends(item.node)) return undefined
  if (may('fan') && members.every((other) => receiverOf(other) !== to)) return 'fan'
  // On a delivered arrow, “PING × 2” would say that a lost one has arrived too.
  const endsAlike = receiverOf(first) === to && first.arrivals[0]?.lost === item.arrivals[0]?.lost
  return may('sheaf') && endsAlike && !sends(to) ? 'sheaf' : undefined
}

/** Each reply has a request of its own, so replies are sent together only if they leave at one instant. */
function areSentTogether(first: Item, second: Item, { timeOf, sendingTakesTime }: Lanes): boolean {
  const transit = Math.min(transitOf(first, timeOf), transitOf(second, timeOf))
  const most = sendingTakesTime && !isReply(second) ? FAN_TRANSITS * transit : 0
  return timeOf(second.at) - timeOf(first.at) <= most
}

/** In an explanation, no count spans an omission or joins a loss to another machine's delivery, and retransmissions share a start only if nothing is drawn between them. */
function staysApart(
  { items, gaps, isApart }: Selection,
  type: Group['type'] | undefined,
  members: readonly Item[],
  index: number,
): boolean {
  const item = items[index] as Item
  const previous = members.at(-1)
  if (!gaps || !type || !previous) return false
  if (type === 'sheaf') return isApart?.(previous, item) ?? false
  if (type === 'fan') return !!item.dashed && items[index - 1] !== previous
  const isLost = ({ arrivals }: Item): boolean => arrivals.every(({ lost }) => lost)
  if (isLost(previous) !== isLost(item) && previous.node !== item.node) return true
  if (members.some((each) => isApart?.(each, item))) return true
  return gaps.some(
    ({ at, nodes }) => previous.at < at && at <= item.at && nodes.includes(item.node),
  )
}

export function entriesOf(selection: Selection, sharing: Sharing, grid: Lanes): Entry[] {
  const { items, until, matchesOf } = selection
  const entries: Entry[] = []
  // An arrow without a label has the last label of its colour, so only that group can be joined.
  const open = new Map<string, { readonly key: string; readonly group: Group }>()
  for (const [i, source] of items.entries()) {
    const limit = Math.min(until, source.cycle?.rounds[1] ?? NONE)
    const repeats = source.repeats ?? [source]
    const begun = countWhile(repeats, ({ at }) => at < limit)
    const members = repeats.slice(0, Math.max(1, begun))
    const matches = matchesOf(source)
    const name = (sharing === 'trains' && source.train) || source.label
    const key = [name, source.dashed, source.cycle?.rounds[0], ...matches].join()
    const last = source.type === 'message' ? open.get(source.tone) : undefined
    const previous = last?.group.members.at(-1)
    // On one participant's arrow, “YES × 3” would seem to be three votes of its own.
    const isEqual =
      last?.key === key &&
      previous !== undefined &&
      grid.laneOf(previous.node) === grid.laneOf(source.node) &&
      members.length === 1 &&
      !source.via?.length
    const joined = isEqual
      ? joining(last.group, source, items.slice(Math.max(0, i - 96), i), items.slice(i, i + 8))
      : undefined
    const isScattered = joined === 'fan' && !areSentTogether(previous as Item, source, grid)
    // The requests of a serial round stand apart, and share a label if nothing is drawn between them.
    const isNext = source.round !== undefined && source.round === previous?.round
    const isAlike =
      isEqual && ((isNext && items[i - 1] === previous) || mayShare(last.group, source, sharing))
    const type = (isScattered || isNext ? undefined : joined) ?? (isAlike ? 'alike' : undefined)
    // In a session, a fan that follows its receiver's reaction would look like a multicast.
    const isSerial =
      grid.isCompact &&
      type === 'fan' &&
      last?.group.members.some((each) => receiverOf(each) === items[i - 1]?.node)
    if (last && type && !isSerial && !staysApart(selection, type, last.group.members, i)) {
      last.group.type = type
      last.group.members.push(source)
      entries.push({ item: source, source, group: last.group })
      continue
    }
    const group: Group = { type: members.length > 1 ? 'sheaf' : 'single', members, matches }
    if (source.type === 'message')
      open.set(source.tone, { key: members.length > 1 ? '' : key, group })
    for (const item of samplesOf(members, !!selection.gaps)) entries.push({ item, source, group })
  }
  return entries.sort((a, b) => byRecord(a.item, b.item))
}
