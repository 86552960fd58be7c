/** Divides the summary of a round, so that only the requests that are sent together form a fan. */
import { groupBy } from '../../base/group-by.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Item } from './model.ts'
import { byRecord } from './sorted.ts'

function partsOf(trace: Trace, item: Item): Item[] {
  const fans = groupBy(item.arrivals, ({ sent }) => sent ?? item.at)
  if (fans.size < 2) return [item]
  return [...fans].map(([at, arrivals]) => {
    const end = Math.max(...arrivals.map((each) => each.at))
    return { ...item, at, end, arrivals, entity: trace.entity(at), round: item.at }
  })
}

export function bySending(trace: Trace, items: readonly Item[]): Item[] {
  const messages = new Map(
    items.flatMap((each) => (each.arrivals[0] ? [[each.at, each] as const] : [])),
  )
  const withOwnRequest = (item: Item): Item => {
    const request = item.request === undefined ? undefined : messages.get(item.request)
    const sent = request?.arrivals.find(({ to }) => to === item.node)?.sent
    return sent === undefined ? item : { ...item, request: sent }
  }
  return items.flatMap((item) => partsOf(trace, withOwnRequest(item))).sort(byRecord)
}
