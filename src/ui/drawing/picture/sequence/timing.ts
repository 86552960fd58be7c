/** The facts about time that a diagram must not hide: long waits, simultaneous messages, and when a frame leaves. */
import { isReply } from '../../../../analysis/lesson/exchanges.ts'
import type { Item, LessonNode } from '../../../../analysis/lesson/model.ts'
import { shortTime } from '../../../../analysis/wording/numbers.ts'
import { countWhile } from '../../../../base/search.ts'
import { EntityType } from '../../../../simulation/trace/entities.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import type { Trace } from '../../../../simulation/trace/trace.ts'
import type { Range } from '../moment.ts'
import type { Grid } from './grid.ts'
import type { Entry } from './groups.ts'

/** A time in which nothing begins or ends in the diagram. */
export interface Wait {
  /** The record after which it begins. */
  readonly since: number
  /** The record that ends it. */
  readonly at: number
  /** Its duration. */
  readonly text: string
  /** It is a small share of the time that is drawn, so a crowded diagram leaves it out. */
  readonly isMinor: boolean
  /** It is as long as a timeout and comparable with a major wait, beside whose band it would seem to take no time. */
  readonly isKept?: boolean
  /** If it lasts until a range ends, the time of that end. No event follows it, and `at` is the range's prefix. */
  readonly endTime?: number | undefined
  /** In a sandbox, a band may instead stand for events that repeat earlier ones. It then begins at `at`. */
  readonly repeats?: readonly Item[] | undefined
}

/** A long wait exceeds a disk access, and this many typical transit times. */
export const LONG = { ns: 20e6, transits: 10 }
/** It also takes this share of all the time that is drawn, or is nearly as long as the usual timeout of 100 ms. */
const NOTABLE = { share: 0.25, ns: 99e6 }
/** A wait is comparable with one that is at most this many times as long. */
const COMPARABLE = 2
/** Replies, or the copies of a multicast, are simultaneous if they are at most this share of a transit time apart. */
const SIMULTANEOUS = 0.05

/** It is 0 for a message that the run ends before it leaves. */
export const transitOf = ({ at, end }: Item, timeOf: (record: number) => number): number =>
  end === NONE ? 0 : timeOf(end) - timeOf(at)

/** The copies of a multicast reach the machines of one cable at practically one instant, which is that of the first. */
export function arrivalTime(item: Item, at: number, timeOf: (record: number) => number): number {
  const [sent, time] = [timeOf(item.at), timeOf(at)]
  const copies = item.arrivals.map((each) => timeOf(each.at))
  return Math.min(time, ...copies.filter((each) => time - each <= SIMULTANEOUS * (each - sent)))
}

/** The records at which an item begins, arrives, is taken or ends, with the lane of each. */
function momentsOf({ type, at, end, node, arrivals }: Item): [at: number, lane: LessonNode][] {
  const moments: [number, LessonNode][] = [[at, node]]
  if (type === 'span') moments.push([end, node])
  for (const { to, at, taken } of arrivals) moments.push([at, to], [taken ?? at, to])
  return moments
}

/** When the first frame of a ribbon leaves, or when its last arrives. The arrow is the ribbon's other edge. */
export const farEdgeOf = ({ at, outerFrame }: Item): number | undefined =>
  outerFrame && (outerFrame.sent < at ? outerFrame.sent : outerFrame.at)

/** With the time `to`, the wait from the last event to the end of the range counts too. A range that names its waits has no others. */
export function longWaits(
  trace: Trace,
  items: readonly Item[],
  range: Pick<Range, 'first' | 'prefix'> & Partial<Pick<Range, 'to' | 'waits'>>,
  barsAreStates = false,
): Wait[] {
  if (range.waits) return []
  const time = (record: number): number => trace.time(record)
  const transits = items
    .flatMap((item) => (item.type === 'message' ? transitOf(item, time) : []))
    .sort((a, b) => a - b)
  // A bar that is open when the range begins is only its background, but a crash that ends in it is a wait.
  const first = items.find(
    ({ type, at, end, power }) =>
      type !== 'span' || at >= range.first || (power && end < range.prefix),
  )
  const typical = transits[transits.length >> 1] ?? 0
  const start = Math.min(first?.at ?? range.first, range.first)
  const records = items
    .flatMap((item) =>
      momentsOf(item)
        .map(([at]) => at)
        .concat(farEdgeOf(item) ?? []),
    )
    .filter((at) => start <= at && at < range.prefix)
    .sort((a, b) => a - b)
  const [earliest, latest = 0] = [records[0], records.at(-1)]
  const total = earliest === undefined ? 0 : time(latest) - time(earliest)
  const major = NOTABLE.share * total
  const least = Math.max(LONG.ns, LONG.transits * typical)
  const pauses = records.flatMap((since, i) => {
    const at = records[i + 1] ?? range.prefix
    const endTime = at === range.prefix ? (range.to ?? time(since)) : undefined
    const duration = (endTime ?? time(at)) - time(since)
    // A bar of work, such as a disk write, already shows where its own time goes.
    const isWork = (bar: Item): boolean =>
      bar.type === 'span' &&
      bar.tone === 'strong' &&
      bar.at <= since &&
      at <= bar.end &&
      bar.end !== NONE &&
      time(bar.end) - time(bar.at) <= 2 * duration
    const isNoWait = duration < least || (!barsAreStates && items.some(isWork))
    return isNoWait ? [] : { since, at, endTime, duration }
  })
  const shortest = Math.min(...pauses.map(({ duration }) => duration).filter((ns) => ns >= major))
  return pauses.flatMap(({ duration, ...pause }) => {
    const isMinor = duration < major
    const [isComparable, isNotable] = [COMPARABLE * duration >= shortest, duration >= NOTABLE.ns]
    if (!isComparable && !isNotable) return []
    return { ...pause, text: shortTime(duration), isMinor, isKept: isComparable && isNotable }
  })
}

/** The waits among folded items, from the record `first` on. A fold's count stands for the waits within it. */
export function waitsAmongFolds(
  trace: Trace,
  items: readonly Item[],
  range: Pick<Range, 'first' | 'prefix'>,
  barsAreStates = false,
): Wait[] {
  const folds = items.flatMap(({ at, repeats = [] }) => {
    const last = repeats[countWhile(repeats, (each) => each.at < range.prefix) - 1]
    return last ? { at, last } : []
  })
  // A history has no room for the far edges of its ribbons, so no wait ends at one.
  const drawn = [...items, ...folds.map(({ last }) => last)].map(({ outerFrame: _, ...item }) => ({
    ...item,
    at: Math.max(item.at, range.first),
  }))
  return longWaits(trace, drawn, range, barsAreStates).filter(
    ({ since, at }) => !folds.some((fold) => fold.at <= since && at <= fold.last.at),
  )
}

/** A page of a history has room only for the major waits. */
export const waitsOnPage: typeof waitsAmongFolds = (...given) =>
  waitsAmongFolds(...given).filter(({ isMinor }) => !isMinor)

/**
 * Sets of messages that different lanes send together: replies to one receiver at practically the same instant, and
 * other messages at exactly the same instant.
 */
export function simultaneousSends(entries: readonly Entry[], grid: Grid): Entry[][] {
  const { timeOf, laneOf, phases } = grid
  const receiverOf = ({ item }: Entry): number => laneOf(item.arrivals[0]?.to ?? item.node)
  const isAlone = ({ item, group }: Entry): boolean =>
    group.type === 'single' &&
    (!isReply(item) || item.arrivals.length === 1) &&
    item.arrivals.some(({ to }) => laneOf(to) !== laneOf(item.node))
  /** A label stands in the gap above its lane if an arrow passes there, and each needs a gap of its own. */
  const gapOf = ({ item: { node, arrivals } }: Entry): number =>
    laneOf(node) - Number(arrivals.some(({ to }) => laneOf(to) < laneOf(node)))
  const isSimultaneous = (earlier: Entry, later: Entry): boolean => {
    const pause = timeOf(later.item.at) - timeOf(earlier.item.at)
    return isReply(earlier.item)
      ? pause <= SIMULTANEOUS * transitOf(earlier.item, timeOf) &&
          receiverOf(earlier) === receiverOf(later)
      : pause === 0 && gapOf(earlier) !== gapOf(later)
  }
  /** Whether `earlier` can be drawn as late as `later` without passing anything on its lane. */
  const canJoin = (earlier: Entry, later: Entry): boolean => {
    const { at, end, node } = earlier.item
    const isPassed = (record: number): boolean => at < record && record <= later.item.at
    const isInTheWay = ({ item }: Entry): boolean =>
      item !== earlier.item &&
      momentsOf(item).some(([record, lane]) => isPassed(record) && laneOf(lane) === laneOf(node))
    const isLeftBehind = (entry: Entry): boolean =>
      isReply(entry.item) && isPassed(entry.item.at) && !(isReply(earlier.item) && isAlone(entry))
    return (
      isSimultaneous(earlier, later) &&
      earlier.source.cycle === later.source.cycle &&
      !isPassed(end) &&
      // Passing a reply that cannot join would put two replies of one instant side by side, but at different places.
      !entries.some(isLeftBehind) &&
      !phases.some((phase) => isPassed(phase.at)) &&
      !entries.some(isInTheWay)
    )
  }
  const sets: Entry[][] = []
  for (const areReplies of [true, false]) {
    let last: Entry[] | undefined
    for (const entry of entries.filter(
      (each) => isAlone(each) && isReply(each.item) === areReplies,
    )) {
      if (!last?.every((each) => canJoin(each, entry))) {
        last = []
        sets.push(last)
      }
      last.push(entry)
    }
  }
  return sets.filter((set) => set.length > 1)
}

/** A frame may wait in its interface, or collide. It leaves when its last transmission begins. */
export function departureOf(trace: Trace, { type, at, end, entity }: Item): number {
  const isFrame = entity >= 0 && entity !== NONE && trace.typeOf(entity) === EntityType.frame
  if (type !== 'message' || !isFrame) return at
  const transmissions = [entity, ...trace.childrenOf(entity)]
    .flatMap((each) => [...trace.recordsOf(each)])
    .filter((record) => trace.kind(record) === Kind.transmitOpen && record <= end)
  return Math.max(at, ...transmissions)
}
