/** A frame that a kernel takes from the network and then discards, such as a duplicate, must not look delivered. */
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Item } from './model.ts'

export function withDiscards(trace: Trace, item: Item): Item {
  if (item.type !== 'message' || item.entity === NONE || item.isSummary) return item
  const discards = [...trace.recordsOf(item.entity)]
    .filter((at) => trace.kind(at) === Kind.duplicate || trace.kind(at) === Kind.ignored)
    .map((at) => trace.read(at, ['duplicate', 'ignored']))
  if (discards.length === 0) return item
  const arrivals = item.arrivals.map((arrival) => {
    // Of two copies, the discarded one is the last to have arrived by then.
    const isDiscarded = discards.some(
      ({ index, receiver }) =>
        item.arrivals.findLast(({ to, at }) => to.host === receiver && at <= index) === arrival,
    )
    return isDiscarded && !arrival.lost ? { ...arrival, lost: 'discarded' } : arrival
  })
  return { ...item, arrivals }
}
