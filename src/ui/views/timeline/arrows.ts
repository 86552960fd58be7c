/** Paints the arrows of every Timeline. Its callers choose the messages, say how far each has come, and place the labels. */
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import { describeItem } from '../../../analysis/lesson/events.ts'
import type { Item } from '../../../analysis/lesson/model.ts'
import type { Span } from '../../../analysis/timeline/track.ts'
import { moment as timeText } from '../../../analysis/wording/numbers.ts'
import { drawRay, pathOf, type Ray } from '../../drawing/picture/sequence/arrows.ts'
import {
  along,
  type Box,
  boxAround,
  type Paint,
  type Point,
  type Sketch,
} from '../../drawing/picture/sketch.ts'
import { TONES } from '../../drawing/picture/tones.ts'
import type { Now } from './layers.ts'
import { LABEL_HEIGHT, type Plot } from './plot.ts'
import type { Row } from './rows.ts'
import { rowAt } from './shared-rows.ts'

/** Among tight rows, a longer arrowhead would reach into the next. */
export const SMALL_HEAD = 7

export interface Arrow extends Span {
  readonly item: Item
  /** At the instant that is laid out. */
  readonly rays: readonly Ray[]
  raysAt(now: Now): readonly Ray[]
}

/** The arrows of the messages that can be seen in the plot. */
export const arrowsOf = (
  { moment }: Plot,
  items: readonly Item[],
  raysOf: (item: Item, now: Now) => readonly Ray[],
): Arrow[] =>
  items.flatMap((item) => {
    const rays = raysOf(item, moment)
    const end = Math.max(item.at, ...item.arrivals.map(({ at }) => at))
    const raysAt = (now: Now): readonly Ray[] =>
      now === moment || end < now.prefix ? rays : raysOf(item, now)
    return rays.length > 0 ? { item, at: item.at, end, rays, raysAt } : []
  })

export const areTight = (rows: readonly Row[]): boolean =>
  rows.every(({ node, height }) => !node || height < 2 * LABEL_HEIGHT)

/** A dot on each other row that the one arrow of a summary reaches. */
function drawStops(
  sketch: Sketch,
  { via, tone }: Item,
  { line: [from], tip }: Ray,
  rows: readonly Row[],
): void {
  for (const { node, y } of via ? rows : []) {
    const share = (y - from[1]) / (tip[1] - from[1])
    if (node && via?.includes(node) && share > 0 && share <= 1)
      sketch.rect(boxAround(along(from, tip, share), 6, 6), { fill: TONES[tone].stroke }, 3)
  }
}

/** Where the bars of a session touch, a ring inside the sender's tells which of them an arrow leaves. */
function drawOrigin(
  sketch: Sketch,
  { node, at, tone }: Item,
  { line: [from] }: Ray,
  rows: readonly Row[],
): void {
  const row = rowAt(rows, node, at)
  if (!row || from[1] === row.y || row.height - 2 * row.edge > SMALL_HEAD) return
  const inside: Point = [from[0], from[1] - Math.sign(from[1] - row.y) * 4]
  sketch.rect(
    boxAround(inside, 7, 7),
    { fill: 'surface', stroke: TONES[tone].stroke, weight: 1.4 },
    3.5,
  )
}

export function drawArrows(
  { layers, moment }: Plot,
  arrows: readonly Arrow[],
  rows: readonly Row[],
  weight: number,
): void {
  const head = areTight(rows) ? SMALL_HEAD : undefined
  for (const arrow of arrows)
    layers.during(arrow, (sketch, now) =>
      sketch.layer(`${arrow.at}`, () => {
        for (const ray of arrow.raysAt(now)) {
          drawRay(sketch, arrow.item, ray, weight, head)
          drawStops(sketch, arrow.item, ray, rows)
          if (chartKindOf(moment.model) === 'summary') drawOrigin(sketch, arrow.item, ray, rows)
        }
      }),
    )
}

/** Arrows without heads, many to a path, for a crowd or for routine traffic. */
export function drawLines(plot: Plot, arrows: readonly Arrow[], paint: Paint): void {
  const { layers } = plot
  plot.sketch.drawn.push({ type: 'lines', arrows })
  layers.batches(arrows, (sketch, now, begun) =>
    sketch.path(begun.flatMap((arrow) => arrow.raysAt(now).map(pathOf)).join(''), {
      weight: 1,
      ...paint,
    }),
  )
}

/** Lets the user select a message, by its line or by its label. */
export function addTarget(plot: Plot, arrow: Arrow, label?: Box): void {
  const { trace } = plot.moment.model
  const { item, rays } = arrow
  const { line, tip } = rays[0] as Ray
  for (const ray of rays) plot.sketch.tips.set(ray.at, ray.tip)
  plot.sketch.drawn.push({ type: 'arrow', item })
  plot.layers.during(arrow, (sketch, { prefix }) =>
    sketch.targets.push({
      type: 'message',
      entity: trace.nameOf(item.entity),
      record: item.at,
      label: item.label,
      box: label ?? boxAround(along(line[0], tip, 0.7), 12, 12),
      description: `${describeItem(item, prefix)} Sent at ${timeText(trace.time(item.at))}.`,
      path: rays.map(pathOf).join(''),
    }),
  )
}
