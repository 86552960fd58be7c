/** An identifier circle: nodes on it, keys around it, and arrows as chords. */
import { chipText, chipTone, type Ring } from '../../../../analysis/lesson/figure.ts'
import { type Box, boxAround, centreOf, overlap, type Point, pathThrough } from '../sketch.ts'
import { textWidth } from '../text.ts'
import {
  captionBox,
  drawBox,
  drawCaption,
  LINE,
  lineColour,
  matchesFor,
  TEXT,
  widthOf,
} from './boxes.ts'
import { drawRoutes, labelRoutes, routesOf } from './edges.ts'
import type { Canvas } from './parts.ts'

const RADIUS_LEAST = 90
const KEY_HEIGHT = 24
const ARC_POINTS = 96

/** The point at an identifier, this far outside the circle. */
type Locate = (at: number, outside?: number) => Point

const isCrowded = (boxes: readonly Box[]): boolean =>
  boxes.some((a, i) => boxes.slice(0, i).some((b) => overlap(a, b)))

function drawArcs({ sketch }: Canvas, { size, arcs = [] }: Ring, locate: Locate): void {
  const arc = (from: number, length: number): string =>
    pathThrough(
      ...Array.from({ length: ARC_POINTS + 1 }, (_, i) => locate(from + (length * i) / ARC_POINTS)),
    )
  sketch.path(arc(0, size), { stroke: 'edge', weight: 2 })
  for (const { from, to, tone = 'strong' } of arcs)
    sketch.path(arc(from, (to - from + size) % size || size), {
      stroke: lineColour(tone),
      weight: 6,
    })
}

export function drawRing(canvas: Canvas, figure: Ring): void {
  const { sketch, box } = canvas
  const { size, keys = [], edges = [], notes = [] } = figure
  const names = figure.nodes.map(({ id, label = id }) => label)
  const diameter = Math.max(28, ...names.map((name) => textWidth(name, TEXT) + 9))
  const keyWidth = Math.max(0, ...keys.map(widthOf))
  const gap = diameter / 2 + 4
  const radius = Math.min(
    box.width / 2 - gap - keyWidth - 4,
    box.height / 2 - gap - (keys.length > 0 ? KEY_HEIGHT + 4 : 0),
  )
  const [x, y] = centreOf(box)
  const angleOf = (at: number): number => (2 * Math.PI * at) / size
  const locate: Locate = (at, outside = 0) => [
    x + (Math.max(1, radius) + outside) * Math.sin(angleOf(at)),
    y - (Math.max(1, radius) + outside) * Math.cos(angleOf(at)),
  ]
  const nodes = figure.nodes.map((node) => ({
    ...node,
    name: node.label ?? node.id,
    box: boxAround(locate(node.at), diameter, diameter),
    radius: diameter / 2,
  }))
  const tags = keys.map((key) => {
    const [across, down] = [Math.sin(angleOf(key.at)), Math.cos(angleOf(key.at))]
    const reach = Math.hypot(keyWidth * across, KEY_HEIGHT * down) / 2 + 3
    return { ...key, box: boxAround(locate(key.at, gap + reach), keyWidth, KEY_HEIGHT) }
  })
  const discs = nodes.map(({ at }) => boxAround(locate(at), 0.95 * diameter, 0.95 * diameter))
  const isCramped = radius < RADIUS_LEAST || isCrowded(discs) || isCrowded(tags.map((t) => t.box))
  if (canvas.lacks(isCramped ? Number.POSITIVE_INFINITY : 0, 0)) return
  drawArcs(canvas, figure, locate)
  for (const tag of tags) {
    const { at, text, tone = 'plain' } = tag
    sketch.line(locate(at, -6), centreOf(tag.box), { stroke: lineColour(tone), weight: 2 })
    drawBox(canvas, `key ${text}`, tag.box, tag, matchesFor(canvas, tag))
  }
  const byId = new Map(nodes.map((node) => [node.id, node]))
  // A short chord would lie on the circle, so chords bend towards the centre.
  const chords = edges.map((edge) => {
    const length = (byId.get(edge.to)?.at ?? 0) - (byId.get(edge.from)?.at ?? 0)
    return { ...edge, bend: edge.bend ?? -Math.cos(angleOf((length + size) % size) / 2) }
  })
  const routes = routesOf(canvas, byId, chords)
  drawRoutes(canvas, routes)
  for (const { id, name, tone, box: place, radius: round } of nodes) {
    const content = { text: name, tone }
    drawBox(canvas, `node ${id}`, place, content, matchesFor(canvas, content), round)
    canvas.live.place(id, place, name)
  }
  for (const [i, note] of notes.entries()) {
    const text = chipText(note)
    const place = captionBox(canvas, [x, y + (i - (notes.length - 1) / 2) * LINE], text)
    drawCaption(canvas, `note ${i}`, place, { text, tone: chipTone(note) })
  }
  const boxes = nodes.map((node) => node.box)
  if (!labelRoutes(canvas, routes, boxes)) canvas.lacks(Number.POSITIVE_INFINITY, 0)
  sketch.drawn.push(figure)
}
