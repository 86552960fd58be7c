/** Draws a downward figure: first what lies across the lanes, then the bars and arrows, and the words last. */

import type { LessonNode } from '../../../../analysis/lesson/model.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { drawFailure } from '../failures.ts'
import { strokeOf } from '../sequence/arrows.ts'
import { roleBefore } from '../sequence/roles.ts'
import { along, boxAround, growBox, type Point, pathThrough, Sketch } from '../sketch.ts'
import { inkOf, TONES } from '../tones.ts'
import { type PlacedRay, waits } from './arrow-placer.ts'
import { type Columns, LINE, linesIn, PADDING, TYPE } from './columns.ts'
import type { ColumnLayout } from './layout.ts'
import type { Label } from './page.ts'
import type { Story } from './story.ts'

const BAR_WIDTH = 10
const WEIGHT = 1.7
const CORNER = 14
const HEAD = 11

/** The names of the lanes, and the roles below them. */
export function drawLaneNames({ lanes, moment, until }: Story, columns: Columns): Sketch {
  const room = columns.pitch - 2 * PADDING
  const heads = lanes.map((node) => {
    const role = roleBefore(moment, node, until)
    const [names = [], roles = []] = [node.name, role].map((text) => linesIn(text, room).lines)
    return { node, role, names, lines: [...names, ...roles] }
  })
  const most = Math.max(1, ...heads.map(({ lines }) => lines.length))
  const sketch = new Sketch(columns.width, most * LINE + 2 * PADDING)
  for (const { node, role, names, lines } of heads) {
    sketch.drawn.push({ type: 'lane', name: node.name, role })
    for (const [i, line] of lines.entries()) {
      const isName = i < names.length
      const ink = isName && !node.isTrack ? 'ink' : 'ink-2'
      const at: Point = [columns.xOf(node), PADDING + (i + 0.5) * LINE]
      sketch.text(at, line, { size: TYPE, bold: isName, anchor: 'middle', ink })
    }
  }
  return sketch
}

function drawBackground(sketch: Sketch, lanes: readonly LessonNode[], layout: ColumnLayout): void {
  const { columns, height, cuts, rules, rounds } = layout
  const { pitch, width } = columns
  for (const { x, top, bottom = height } of cuts)
    sketch.rect(
      { x: x - pitch / 2, y: top, width: pitch, height: bottom - top },
      { fill: 'loss-tint' },
      0,
    )
  for (const band of layout.waits) sketch.rect(band, { fill: 'sunken' }, 0)
  for (const node of lanes) {
    const x = columns.xOf(node)
    sketch.line([x, 0], [x, height], { stroke: node.isTrack ? 'line' : 'line-strong' })
  }
  for (const { y, tone } of rules)
    sketch.line([0, y], [width, y], { stroke: strokeOf({ tone }), weight: 1, dashed: true })
  for (const { top, bottom = height } of rounds)
    sketch.rect(
      { x: 2, y: top - 2, width: width - 4, height: bottom - top },
      { stroke: 'ink-2', weight: 1.5 },
    )
}

function drawBars(sketch: Sketch, { bars, columns, height }: ColumnLayout): void {
  for (const { item, tone, level, top, bottom = height } of bars) {
    const { ink: _, ...paint } = TONES[tone]
    // Levels alternate between the sides of the lane.
    const shift = Math.ceil(level / 2) * (level % 2 === 1 ? 1 : -1) * (BAR_WIDTH + 2)
    const x = columns.xOf(item.node) + shift - BAR_WIDTH / 2
    if (bottom > top)
      sketch.rect({ x, y: top - 2, width: BAR_WIDTH, height: bottom - top + 2 }, paint, 2)
  }
}

/** With rounded corners, a bent arrow reads as one line, and not as several that meet. */
function curveThrough(points: readonly Point[]): string {
  const near = (corner: Point, other: Point): Point =>
    along(
      corner,
      other,
      Math.min(0.5, CORNER / Math.hypot(other[0] - corner[0], other[1] - corner[1])),
    )
  const spelt = (point: Point): string => pathThrough(point).slice(1)
  const parts = points.map((point, i) => {
    const [before, after] = [points[i - 1], points[i + 1]]
    if (!before || !after) return spelt(point)
    return `${spelt(near(point, before))}Q${spelt(point)} ${spelt(near(point, after))}`
  })
  return `M${parts.join('L')}`
}

function drawArrow(sketch: Sketch, { item }: PlacedRay, path: readonly Point[]): void {
  const [from, to] = path.slice(-2) as [Point, Point]
  const neck = along(to, from, (HEAD + 1) / Math.hypot(to[0] - from[0], to[1] - from[1]))
  const paint = { stroke: strokeOf(item), weight: WEIGHT, dashed: item.dashed }
  sketch.path(curveThrough([...path.slice(0, -1), neck]), paint)
  sketch.arrow(neck, to, item.tone, { weight: WEIGHT }, HEAD)
}

function drawRay(sketch: Sketch, ray: PlacedRay, { xOf }: Columns): void {
  const { item, arrival, path, fate, taking } = ray
  const [start, second, end] = [path[0], path[1], path.at(-1)] as [Point, Point, Point]
  const stroke = strokeOf(item)
  const dot = (at: Point, size: number, fill = stroke): void =>
    sketch.rect(boxAround(at, size, size), { fill, stroke }, size / 2)
  dot(start, 4)
  for (const node of item.via ?? [])
    dot(along(start, second, (xOf(node) - start[0]) / (second[0] - start[0])), 9)
  if (!fate && !waits(ray) && arrival.at !== NONE) return drawArrow(sketch, ray, path)
  sketch.path(curveThrough(path), { stroke, weight: WEIGHT, dashed: item.dashed })
  if (taking) drawArrow(sketch, ray, taking)
  if (fate) drawFailure(sketch, end, fate, path.at(-2))
  else dot(end, 7, waits(ray) ? 'surface' : stroke)
}

function drawLabel(sketch: Sketch, { kind, lines, tone, box, anchor }: Label): void {
  const isBox = kind === 'mark' || kind === 'bar'
  if (isBox) sketch.chip(box, '', tone, [], kind === 'bar' ? 9 : 4)
  else
    sketch.rect(growBox(box, kind === 'arrow' ? 0 : -2), {
      fill: kind === 'wait' ? 'sunken' : 'surface',
    })
  const x = box.x + box.width * (anchor ? { start: 0, end: 1 }[anchor] : 0.5)
  const top = box.y + (box.height - lines.length * LINE) / 2
  const ink = isBox ? TONES[tone].ink : inkOf(tone)
  for (const [i, line] of lines.entries())
    sketch.text([x, top + (i + 0.5) * LINE], line, {
      size: TYPE,
      bold: true,
      anchor: anchor ?? 'middle',
      ink,
    })
}

export function drawColumns(story: Story, layout: ColumnLayout): Sketch {
  const sketch = new Sketch(layout.columns.width, layout.height)
  sketch.drawn.push({ type: 'columns', story, layout })
  drawBackground(sketch, story.lanes, layout)
  drawBars(sketch, layout)
  for (const ray of layout.rays) drawRay(sketch, ray, layout.columns)
  for (const label of layout.labels) drawLabel(sketch, label)
  return sketch
}
