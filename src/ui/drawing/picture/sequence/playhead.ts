/** Where the cursor stands in the sequence diagram. Arrows in flight end there. */
import { clamp } from '../../../../base/arithmetic.ts'
import { countWhile } from '../../../../base/search.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import type { Moment } from '../moment.ts'
import { SHORTEST_BAR, type Tick } from './grid.ts'
import type { Layout } from './layout.ts'
import { xAtTime } from './time-axis.ts'

const CLEARANCE = 4
/** The share of the way to the next arrival that the cursor may take at once, so that a new arrow is visible. */
const HEAD_START = 0.4

/** Beyond what the event has drawn, but short of the end of any arrow that has yet to arrive. */
function xAfter({ x, reach }: Tick, { slots }: Layout, prefix: number): number {
  const ends = slots.flatMap(({ item, endXs }) =>
    endXs.filter((end, i) => end >= x && (item.arrivals[i]?.at ?? -1) >= prefix),
  )
  return Math.min(Math.max(x, reach + CLEARANCE), x + HEAD_START * (Math.min(...ends) - x))
}

const hasMessageUnderWay = ({ slots }: Layout): boolean =>
  slots.some(({ item }) => item.arrivals.some(({ at }) => at === NONE))

export function playheadOf({ prefix, time, show }: Moment, layout: Layout): number {
  const { ticks, width, grid, axis } = layout
  if (axis) return Math.min(xAtTime(axis, grid, time), grid.left + grid.width)
  const passed = countWhile(ticks, ({ at }) => at < prefix)
  const [last, next] = [ticks[passed - 1], ticks[passed]]
  const wait = layout.waits?.find(({ since, endTime }) => endTime !== undefined && since < prefix)
  if (wait?.endTime !== undefined) {
    const since = grid.timeOf(wait.since)
    return wait.x + clamp((time - since) / (wait.endTime - since), 0, 1) * wait.width
  }
  if (last?.isClosing && !next) return last.x + SHORTEST_BAR
  // A scenario's final picture draws all of such an arrow. A part would seem to be for the lane that it approaches.
  const isWhole =
    show.plan && time >= show.plan.endNs && next?.at === NONE && hasMessageUnderWay(layout)
  if (!last || !next || isWhole) return grid.left + (last ? width : 0) + CLEARANCE
  const [from, to] = [grid.timeOf(last.at), grid.timeOf(next.at)]
  const share = to > from ? clamp((time - from) / (to - from), 0, 1) : 0
  const start = xAfter(last, layout, prefix)
  return start + share * Math.max(0, next.x - start)
}
