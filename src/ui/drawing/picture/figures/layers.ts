/** Columns of boxes, with boundaries between their rows and a cable below. */

import { type Edge, EVERYONE, type Layers } from '../../../../analysis/lesson/figure.ts'
import { clamp, sum } from '../../../../base/arithmetic.ts'
import { type Box, boxAround, centreOf, type Point } from '../sketch.ts'
import {
  captionBox,
  captionWidth,
  drawBox,
  drawCaption,
  LINE,
  lineColour,
  matchesFor,
  widthOf,
} from './boxes.ts'
import {
  drawRoutes,
  labelRoutes,
  type Placed,
  type Route,
  routeAlong,
  routesOf,
  straight,
} from './edges.ts'
import type { Canvas } from './parts.ts'

const CABLE = 62
const BOUNDARY = { stroke: 'ink-2', weight: 2, dashed: true } as const

export function drawLayers(canvas: Canvas, layers: Layers): void {
  const { columns, boundaries = [], dividers = [], arrows = [], cable } = layers
  const { sketch, box } = canvas
  const all = boxesOf(columns)
  const rows = Math.max(1, ...columns.map(({ boxes }) => boxes.length))
  const header = (columns.some(({ label }) => label) ? LINE + 6 : 0) + (dividers.length ? LINE : 0)
  const height = all.some(({ note }) => note) ? 46 : 36
  const gapBelow = (row: number): number =>
    (layers.arrows ? 32 : 10) + (boundaries.some(({ below }) => below === row) ? 20 : 0)
  const gaps = Array.from({ length: rows - 1 }, (_, row) => gapBelow(row))
  const total = header + rows * height + sum(gaps) + (cable ? CABLE : 0) + 8
  const headings = columns.map(({ label = '' }) => captionWidth(label))
  const least = Math.max(60, ...headings, ...all.map((each) => widthOf(each) / each.span))
  if (canvas.lacks(columns.length * (least + 14), total)) return
  const pitch = box.width / columns.length
  const width = clamp(pitch * 0.62, least, least + 70)
  const spare = clamp((box.height - total) / rows, 0, 22)
  const top = box.y + 4 + (box.height - total - spare * (rows - 1)) / 2 + header
  const x = (column: number): number => box.x + (column + 0.5) * pitch
  const y = (row: number): number => top + row * (height + spare) + sum(gaps.slice(0, row))
  const placed = all.map((each) => {
    const size = { width: width + (each.span - 1) * pitch, height }
    return {
      ...each,
      name: each.label,
      radius: 5,
      box: { x: x(each.column) - width / 2, y: y(each.row), ...size },
    }
  })
  const nodes = new Map(placed.map((each) => [each.id, each]))
  const lowest = cable
    ? placed.filter(({ column, row }) => row === (columns[column]?.boxes.length ?? 0) - 1)
    : []
  const wire = { ...box, y: y(rows - 1) + height + CABLE - 10, height: 9 }
  const routes = drawCable(canvas, nodes, lowest, arrows, wire)
  drawBoundaries(canvas, layers, x, (row) => (y(row) + height + y(row + 1)) / 2)
  for (const [i, { after, label: text }] of dividers.entries()) {
    const at = x(after + 0.5)
    sketch.line([at, top - header + LINE], [at, y(rows - 1) + height], BOUNDARY)
    const place = captionBox(canvas, [at, top - header + LINE / 2], text)
    drawCaption(canvas, `divider ${i}`, place, { text, tone: 'muted' })
  }
  drawRoutes(canvas, routes)
  columns.forEach(({ label: text = '' }, i) => {
    const place = captionBox(canvas, [x(i), top - 17], text)
    const tone = canvas.live.isDown(text) ? 'loss' : 'plain'
    drawCaption(canvas, `column ${i}`, place, { text, tone })
    canvas.live.place(text, place)
  })
  for (const each of placed) {
    const matches = matchesFor(canvas, each, each.owner)
    drawBox(canvas, `layer ${each.column} ${each.row}`, each.box, each, matches)
    canvas.live.place(each.id, each.box, `${each.label} ${each.note}`)
  }
  const boxes = [...placed.map((each) => each.box), ...(cable ? [wire] : [])]
  if (!labelRoutes(canvas, routes, boxes)) canvas.lacks(Number.POSITIVE_INFINITY, 0)
  sketch.drawn.push(layers)
}

function drawBoundaries(
  canvas: Canvas,
  { columns, boundaries = [] }: Layers,
  x: (column: number) => number,
  y: (below: number) => number,
) {
  const { sketch } = canvas
  for (const [
    i,
    { below, label, columns: [from, to] = [0, columns.length - 1] },
  ] of boundaries.entries()) {
    sketch.line([x(from - 0.5), y(below)], [x(to + 0.5), y(below)], BOUNDARY)
    const middle =
      to > from ? x(Math.floor((from + to) / 2) + 0.5) : x(to + 0.5) - captionWidth(label) / 2
    drawCaption(canvas, `boundary ${i}`, captionBox(canvas, [middle, y(below)], label), {
      text: label,
      tone: 'muted',
    })
  }
}

const boxesOf = (columns: Layers['columns']) =>
  columns.flatMap(({ boxes, label: owner }, column) =>
    boxes.flatMap((each, row) =>
      each
        ? [
            {
              ...each,
              id: each.id ?? each.label,
              text: each.label,
              owner,
              column,
              row,
              span: each.span ?? 1,
            },
          ]
        : [],
    ),
  )

/** Draws a dot at the sender, and routes the arrow from there to both ends of the cable. The longer way has the label. */
function drawBroadcast(
  { sketch }: Canvas,
  edge: Edge,
  owner: string,
  start: Point,
  wire: Box,
): Route[] {
  const [x, y] = start
  sketch.rect(boxAround(start, 12, 12), { fill: lineColour(edge.tone ?? 'plain') }, 6)
  // The label is on the shorter branch, where it stays beside its sender.
  return [wire.x, wire.x + wire.width]
    .sort((a, b) => Math.abs(a - x) - Math.abs(b - x))
    .map((end, i) => ({ edge, owner, points: straight(start, [end, y]), isBranch: i > 0 }))
}

/** Draws the cable, if any box is attached to it, and routes the arrows. */
function drawCable(
  canvas: Canvas,
  nodes: ReadonlyMap<string, Placed>,
  attached: readonly Placed[],
  arrows: readonly Edge[],
  wire: Box,
): Route[] {
  const { sketch, box } = canvas
  const { y } = wire
  for (const each of attached)
    sketch.line(centreOf(each.box), [centreOf(each.box)[0], y], { stroke: 'edge', weight: 2 })
  if (attached.length > 0) sketch.rect(wire, { fill: 'sunken', stroke: 'edge' }, 3)
  const isOnCable = ({ from, to }: Edge): boolean =>
    from !== to &&
    [from, to].every((id) => id === EVERYONE || attached.some((each) => each === nodes.get(id)))
  const onCable = arrows.filter(isOnCable).flatMap((edge, i, { length }) => {
    const [from = 0, to = 0] = [edge.from, edge.to].map(
      (id) => centreOf(nodes.get(id)?.box ?? box)[0],
    )
    const level = y - 13 - (length - 1 - i) * (length > 2 ? 20 : 24)
    const owner = nodes.get(edge.from)?.name ?? ''
    if (edge.to === EVERYONE) return drawBroadcast(canvas, edge, owner, [from, level], wire)
    const at = (end: number, other: number): Point => [end + 6 * Math.sign(other - end), level]
    return routeAlong(edge, owner, straight(at(from, to), at(to, from)))
  })
  return [
    ...routesOf(
      canvas,
      nodes,
      arrows.filter((edge) => !isOnCable(edge)),
    ),
    ...onCable,
  ]
}
