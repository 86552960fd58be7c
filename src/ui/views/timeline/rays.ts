/** The line from a message's sender to each of its receivers, as far as it has come. */

import { fateOf, partitionsAt, sideOf } from '../../../analysis/lesson/cable.ts'
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import type { Item, LessonNode } from '../../../analysis/lesson/model.ts'
import { clamp } from '../../../base/arithmetic.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import { type Ray, SHORTEST_ARROW } from '../../drawing/picture/sequence/arrows.ts'
import { along, type Point } from '../../drawing/picture/sketch.ts'
import { SMALL_HEAD } from './arrows.ts'
import type { Now } from './layers.ts'
import type { Plot } from './plot.ts'
import type { Row } from './rows.ts'
import { rowAt } from './shared-rows.ts'

/** How far short of its receiver a lost message stops. */
const SHORT = 9

/** Where a message that a partition stops leaves the last row of its sender's side. */
function boundaryOf(
  { moment }: Plot,
  rows: readonly Row[],
  sender: Row,
  receiver: Row,
  at: number,
): number | undefined {
  const partitions = partitionsAt(moment.model, at)
  const side = ({ node }: Row): string | undefined => node && sideOf(partitions, node)
  const isShared = sender.members || receiver.members
  if (moment.model.setup.networks || isShared || side(sender) === side(receiver)) return undefined
  const direction = Math.sign(receiver.y - sender.y)
  const passed = rows.filter(
    (row) => side(row) === side(sender) && (receiver.y - row.y) * direction > 0,
  )
  const last = passed.at(direction > 0 ? -1 : 0) ?? sender
  return last.y + (direction * last.height) / 2
}

/** How far the bars reach from the middle of a row at a record, downwards or upwards. An arrow touches them, or else the row's line. */
function edgeAt({ stack, bar }: Row, record: number, side: number): number {
  const reaches = (stack?.spans ?? [])
    .filter(([{ at, end }]) => at <= record && record <= end)
    .map(([, level]) => (side * (level + 0.5 - (stack?.levels ?? 1) / 2) + 0.5) * (bar + 2))
  return Math.max(0, ...reaches)
}

/** Where a session's bars touch, the head of an arrow from P2 to P4 would lie in P3's bar, so it goes into P4's. */
function depthIn(rows: readonly Row[], sender: Row, receiver: Row, record: number): number {
  const side = Math.sign(receiver.y - sender.y)
  const edge = edgeAt(receiver, record, -side)
  const isInOtherBar = rows.some((row) => {
    const reach = edgeAt(row, record, side)
    const gap = (receiver.y - row.y) * side - edge - reach
    const isBetween = (row.y - sender.y) * side > sender.height / 2 && gap > -1
    return isBetween && reach > 0 && gap < SMALL_HEAD
  })
  return isInOtherBar && edge > 0 ? SMALL_HEAD + 1 : 0
}

/** A multicast is one frame, so a cut stops it once, however many receivers lie beyond. */
function stoppedOnce(rays: readonly Ray[]): Ray[] {
  const lengthOf = ({ line: [from, to] }: Ray): number => Math.abs(to[1] - from[1])
  const [nearest] = rays
    .filter(({ fate }) => fate === 'cut off')
    .sort((a, b) => lengthOf(a) - lengthOf(b))
  return rays.filter((ray) => ray.fate !== 'cut off' || ray === nearest)
}

export function raysOf(plot: Plot, item: Item, rows: readonly Row[], { prefix, time }: Now): Ray[] {
  // The last row stands for the machines that have none.
  const rowOf = (node: LessonNode, record: number, process?: number): Row | undefined =>
    rowAt(rows, node, record, process) ?? rows.find(({ type }) => type === 'rest')

  const { model } = plot.moment
  const { trace } = model
  const sender = rowOf(item.node, item.at)
  const rays = item.arrivals.flatMap((arrival): Ray[] => {
    const receiver = rowOf(arrival.to, arrival.at, arrival.process)
    if (!sender || !receiver || sender.y === receiver.y) return []
    const side = Math.sign(receiver.y - sender.y)
    const [sent, arrives] = [trace.time(item.at), trace.time(arrival.at)]
    const destiny = fateOf(model, item, arrival)
    const from: Point = [plot.x(sent), sender.y + side * edgeAt(sender, item.at, side)]
    const cut =
      destiny === 'cut off' ? boundaryOf(plot, rows, sender, receiver, arrival.at) : undefined
    const boundary = arrival.isLostAtSender ? sender.y + (side * sender.height) / 2 : cut
    const edge = edgeAt(receiver, arrival.at, -side)
    const depth = chartKindOf(model) === 'summary' ? depthIn(rows, sender, receiver, arrival.at) : 0
    // Among narrow rows, the sign must stay nearer to its receiver than to the next row.
    const short = destiny ? Math.min(edge + SHORT, receiver.height * 0.4) : edge - depth
    const to: Point = [plot.x(arrives), boundary ?? receiver.y - side * short]
    const shareAt = (ns: number): number => clamp((ns - sent) / Math.max(1, arrives - sent), 0, 1)
    const hasEnded = arrival.at < prefix && arrives <= plot.range.to
    const least = Math.min(1, SHORTEST_ARROW / Math.hypot(to[0] - from[0], to[1] - from[1]))
    const reach = hasEnded ? 1 : Math.max(least, shareAt(Math.min(time, plot.range.to)))
    if (arrives < plot.range.from) return []
    const fate = hasEnded ? destiny : undefined
    const line = [along(from, to, shareAt(plot.range.from)), to] as const
    const lost = fate === 'cut off' ? fate : fate && arrival.lost
    const isInFlight = !hasEnded && plot.moment.show.plan !== undefined
    const tip = along(from, to, reach)
    return [{ line, tip, at: arrival.at, isInFlight, fate, lost, wait: [] }]
  })
  // A held message stops short of its receiver. A protocol's are under way whenever its run ends, which needs no arrow.
  for (const node of model.setup.protocol ? [] : (item.underWayTo ?? [])) {
    const [receiver, sent] = [rowOf(node, item.at), trace.time(item.at)]
    if (!sender || !receiver || sender.y === receiver.y || sent < plot.range.from) continue
    const side = Math.sign(receiver.y - sender.y)
    const from: Point = [plot.x(sent), sender.y + side * edgeAt(sender, item.at, side)]
    const short = Math.min(edgeAt(receiver, item.at, -side) + 2 * SHORT, receiver.height * 0.4)
    const tip: Point = [from[0], receiver.y - side * short]
    const fate = { fate: undefined, lost: undefined, isInFlight: true }
    rays.push({ line: [from, tip], tip, at: NONE, ...fate, wait: [] })
  }
  // A multicast that is lost at its sender is one frame.
  if (item.arrivals[0]?.isLostAtSender) return rays.slice(0, 1)
  return chartKindOf(model) === 'summary' && item.tone === 'group' ? stoppedOnce(rays) : rays
}
