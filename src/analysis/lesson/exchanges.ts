/** Relates messages to each other and to their receivers: which reply answers which request, and what waits. */

import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { countWhile } from '../../base/search.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Item, LessonNode, Outage } from './model.ts'
import { indexesOf, recordsOf } from './records.ts'
import { byRecord, type Intervals, pushTo } from './sorted.ts'

const exchangeOf = (trace: Trace, { entity }: Item): EntityId =>
  entity < 0 || entity === NONE ? NONE : trace.within(entity, EntityType.exchange)

/** A refusal is a reply too, although it has another tone. */
export const isReply = (item: Item): boolean => item.isReply === true || item.tone === 'reply'

/** A reply answers the last request of its exchange, or else of its receiver, that reached its sender. */
export function withRequests(trace: Trace, items: readonly Item[]): Item[] {
  const reached = new Map<string, { at: RecordIndex; request: RecordIndex }[]>()
  const keys = (item: Item, client: LessonNode, server: LessonNode): string[] => {
    const exchange = exchangeOf(trace, item)
    const pair = `${client.id}\n${server.id}`
    return exchange === NONE ? [pair] : [`${exchange} ${server.id}`, pair]
  }
  for (const item of items.filter((each) => each.type === 'message' && !isReply(each)))
    for (const { to, at, lost } of item.arrivals)
      for (const key of lost ? [] : keys(item, item.node, to))
        pushTo(reached, key, { at, request: item.at })
  for (const arrivals of reached.values()) arrivals.sort(byRecord)
  return items.map((item) => {
    const client = isReply(item) ? item.arrivals[0]?.to : undefined
    if (!client) return item
    const [key = ''] = keys(item, client, item.node)
    const arrivals = reached.get(key) ?? []
    const request = arrivals[countWhile(arrivals, ({ at }) => at <= item.at) - 1]?.request
    return request === undefined ? item : { ...item, request }
  })
}

export interface Take {
  readonly at: RecordIndex
  readonly exchange: EntityId
  readonly node: LessonNode | undefined
}

/** Finds when a message that a kernel keeps for a process is taken on its lane. It is NONE if no process ever takes it. */
function takeFinder(
  trace: Trace,
  takes: readonly Take[],
  outages: readonly Outage[],
): (item: Item, arrival: Item['arrivals'][number]) => RecordIndex | undefined {
  const takesOf = groupBy(takes, ({ exchange }) => exchange)
  const posted = new Set(indexesOf(trace, 'messagePosted').map((at) => trace.entity(at)))
  const queued = indexesOf(trace, 'queued')
  const isQueuedAt = (exchange: EntityId, ns: number): boolean => {
    const from = countWhile(queued, (at) => trace.time(at) < ns)
    const to = countWhile(queued, (at) => trace.time(at) <= ns, from)
    return queued.slice(from, to).some((at) => trace.entity(at) === exchange)
  }
  return (item, { to, at, delivered = at }) => {
    const exchange = exchangeOf(trace, item)
    if (!posted.has(exchange) && !isQueuedAt(exchange, trace.time(delivered))) return undefined
    const crash = outages.find((each) => each.host === to.host && each.at > at)?.at ?? NONE
    const take = takesOf
      .get(exchange)
      ?.find((each) => at <= each.at && each.at < crash && (each.node ?? to).host === to.host)
    if (!take) return NONE
    return take.node === to ? take.at : undefined
  }
}

/** A message that is never taken stays off the lane while an earlier one waits, or it would seem to overtake that. */
function withUntaken(items: Item[], untaken: ReadonlySet<Item['arrivals'][number]>): Item[] {
  if (untaken.size === 0) return items
  const waits = groupBy(
    items.flatMap(({ arrivals }) => arrivals.filter(({ taken }) => taken)),
    ({ to }) => to,
  )
  const staysOff = (arrival: Item['arrivals'][number]): boolean =>
    untaken.has(arrival) &&
    !!waits.get(arrival.to)?.some(({ at, taken = at }) => at < arrival.at && arrival.at < taken)
  return items.map((item) => {
    if (!item.arrivals.some(staysOff)) return item
    const arrivals = item.arrivals.map((each) =>
      staysOff(each) ? { ...each, staysOffLane: true } : each,
    )
    return { ...item, arrivals }
  })
}

/** A message waits if something else happens on its receiver's lane before it is taken. */
export function withWaits(
  trace: Trace,
  items: readonly Item[],
  takes: readonly Take[],
  outages: readonly Outage[],
): Item[] {
  const firstTakes = new Map(
    takes.toReversed().map(({ at, exchange, node }) => [`${exchange} ${node?.id}`, at]),
  )
  const happenings = new Map<LessonNode, RecordIndex[]>()
  for (const { at, node } of items) pushTo(happenings, node, at)
  // An exchange may find its server first, or probe it later. Its last request is taken, unless the kernel answers only that.
  const requests = new Map<string, Item>()
  const messages = items.filter(({ type }) => type === 'message')
  const answers = new Map(messages.toReversed().map(({ at, request }) => [request, at]))
  // A kernel keeps no request for a frozen process, so it is a later copy that is taken.
  const dropped = new Set(recordsOf(trace, ['putOffFrozen']).map(({ entity }) => entity))
  for (const item of messages)
    for (const { to, at, lost } of isReply(item) || dropped.has(item.entity) ? [] : item.arrivals) {
      const key = `${exchangeOf(trace, item)} ${to.id}`
      const [take = -1, known] = [firstTakes.get(key), requests.get(key)]
      const isAnswered = (request: Item): boolean => (answers.get(request.at) ?? NONE) < take
      const isProbe = known && isAnswered(item) && !isAnswered(known)
      // A crash erases the requests that its machine holds, so it is a later copy that is taken.
      const isErased = outages.some(
        (each) => each.host === to.host && at < each.at && each.at < take,
      )
      // Of a request in several packets, the kernel acknowledges all but the last, which is the one that is taken.
      const isCopy = known?.label === item.label && (item.dashed || !isAnswered(known))
      if (!lost && !isErased && at <= take && !isCopy && !isProbe) requests.set(key, item)
    }
  const takeOf = takeFinder(trace, takes, outages)
  const untaken = new Set<Item['arrivals'][number]>()
  const taken = items.map((item) =>
    item.arrivals.map((arrival) => {
      const { to, at, lost } = arrival
      if (lost) return at
      const key = `${exchangeOf(trace, item)} ${to.id}`
      const take =
        requests.get(key) === item
          ? Math.max(at, firstTakes.get(key) ?? at)
          : (takeOf(item, arrival) ?? at)
      // The receiver never sees it, so it is no reason for another message to wait.
      if (take === NONE) {
        untaken.add(arrival)
        return at
      }
      if (take > at) firstTakes.delete(key)
      pushTo(happenings, to, take)
      return take
    }),
  )
  for (const records of happenings.values()) records.sort((a, b) => a - b)
  const waiting = items.map((item, i) => {
    if (item.arrivals.length === 0) return item
    const arrivals = item.arrivals.map((arrival, j) => {
      const take = taken[i]?.[j] ?? arrival.at
      const records = happenings.get(arrival.to) ?? []
      const next = records[countWhile(records, (at) => at <= arrival.at)] ?? NONE
      if (next < take) return { ...arrival, taken: take }
      return arrival.delivered ? { ...arrival, taken: arrival.delivered } : arrival
    })
    return arrivals.some((arrival) => arrival.taken) ? { ...item, arrivals } : item
  })
  return withUntaken(waiting, untaken)
}

const linksOf = cached((items: Intervals<Item>) => link(items.all))

/** Whether a request goes out to one more receiver, like those of its sender just before it. */
function continuesFan(fan: readonly Item[], { label, arrivals, dashed }: Item): boolean {
  return fan.every(
    (other) =>
      other.label === label && other.dashed === dashed && other.arrivals[0]?.to !== arrivals[0]?.to,
  )
}

function link(items: readonly Item[]): Map<Item, Item[]> {
  const links = new Map<Item, Item[]>()
  const messages = new Map<RecordIndex, Item>()
  const fans = new Map<LessonNode, Item[]>()
  for (const [i, item] of items.entries()) {
    const isRequest = item.type === 'message' && !isReply(item)
    const earlier = fans.get(item.node) ?? []
    const fan = isRequest && continuesFan(earlier, item) ? earlier : []
    if (item.type === 'message') fans.set(item.node, isRequest ? [...fan, item] : [])
    const previous = items[i - 1]
    const request = messages.get(item.request ?? NONE)
    for (const other of [
      request,
      fan.at(-1),
      item.cycle && item.cycle === previous?.cycle && previous,
    ]) {
      if (!other) continue
      pushTo(links, item, other)
      pushTo(links, other, item)
    }
    if (isRequest) for (const { at } of item.repeats ?? [item]) messages.set(at, item)
  }
  return links
}

/** Adds what belongs with these items: requests, replies, and the rest of a fan or a folded round. */
export function withExchanges(
  all: Intervals<Item>,
  items: readonly Item[],
  until: RecordIndex,
  most: number,
): Item[] {
  const links = linksOf(all)
  const found = new Set(items)
  for (const item of found)
    for (const other of links.get(item) ?? []) {
      if (other.at >= until || found.size > most) break
      found.add(other)
    }
  return [...found].sort(byRecord)
}
