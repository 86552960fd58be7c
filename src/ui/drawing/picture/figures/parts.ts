/** What the figures share: row labels, axes and legends. */
import type { ScaleContinuousNumeric } from 'd3-scale'
import {
  type Chip,
  chipText,
  chipTone,
  type Marker,
  type Tone,
} from '../../../../analysis/lesson/figure.ts'
import type { Highlights } from '../../../../analysis/lesson/highlights.ts'
import { along, type Box, boxAround, growBox, overlap, type Point, type Sketch } from '../sketch.ts'
import { NOTE_TYPE, textWidth, widest } from '../text.ts'
import { TONES } from '../tones.ts'
import type { LiveShapes } from './live-shapes.ts'

export interface Canvas {
  /** On a phone, a figure can have more height but no more width. */
  readonly grows?: boolean | undefined
  /** Its rows stand as close as their type allows. */
  readonly isTrimmed?: boolean | undefined
  readonly sketch: Sketch
  /** The area below the title. */
  readonly box: Box
  readonly highlights: Highlights
  /** The cursor, ns. */
  readonly time: number
  readonly scale: number
  /** Whether the figure needs more room than this attempt has. It is then drawn again, smaller. */
  lacks(width: number, height: number): boolean
  /** What is shown of how much, if anything is left out. */
  readonly omitted: string[]
  readonly live: LiveShapes
}

interface Row {
  readonly label: string
}

export const AXIS_HEIGHT = 22

export function labelColumn(
  { box }: Canvas,
  labels: readonly string[],
  share: number = 0.35,
): number {
  return Math.min(box.width * share, widest(labels, 14) + 16)
}

export function drawRowLabel(
  { sketch, box, highlights, live }: Canvas,
  label: string,
  y: number,
  width: number,
  pitch: number,
  /** A label that several machines share is highlighted for each of them. */
  members: readonly string[] = [],
): void {
  const height = Math.min(24, pitch)
  // The halo reaches 4.5 beyond its box, and the margin of an enlarged figure is narrow.
  const x = Math.max(5, box.x - 4)
  sketch.highlight({ x, y: y - height / 2, width: box.x + width - 8 - x, height }, [
    ...new Set([label, ...members].flatMap((name) => highlights.ofName(name))),
  ])
  const [size, room] = [Math.min(14, pitch - 2), width - 12]
  const ink = live.isDown(label) ? 'loss-ink' : 'ink'
  sketch.text([box.x, y], label, { size, bold: true, room, ink })
  const used = Math.max(18, Math.min(room, textWidth(label, size)))
  live.place(label, boxAround([box.x + used / 2, y], used, Math.min(24, pitch - 6)))
}

/** The name of a column, or of a row of slots. */
export function drawHeading(
  { sketch, highlights, live }: Canvas,
  place: Box,
  text: string,
  tone: Tone = 'muted',
  bold = true,
): void {
  sketch.label(place, text, live.isDown(text) ? 'loss' : tone, highlights.ofName(text), { bold })
  live.place(text, { ...place, x: place.x + 3, width: place.width - 6 })
}

/** A dashed line marks each place where rows are left out. */
export function drawRowLabels(
  canvas: Canvas,
  shown: readonly Row[],
  all: readonly Row[],
  y: (row: number) => number,
  width: number,
  pitch: number,
): void {
  const { sketch, box } = canvas
  const markGap = (level: number): void =>
    sketch.line([box.x, level], [box.x + box.width, level], { stroke: 'ink-2', dashed: true })
  shown.forEach((row, i) => {
    if (all[all.indexOf(row) - 1] !== shown[i - 1]) markGap(y(i) - pitch / 2)
    drawRowLabel(canvas, row.label, y(i), width, pitch)
  })
  if (shown.at(-1) !== all.at(-1)) markGap(y(shown.length) - pitch / 2)
}

/** Room for the labels of upright markers, above a chart. */
export function belowMarkers(canvas: Canvas, markers: readonly Marker[]): Canvas {
  const { box } = canvas
  return markers.length > 0
    ? { ...canvas, box: { ...box, y: box.y + 22, height: box.height - 22 } }
    : canvas
}

/** The parts of an upright or level line that cross no text. */
function clearParts(sketch: Sketch, start: Point, end: Point): [Point, Point][] {
  const isUpright = start[0] === end[0]
  const [first, last] = isUpright ? [end[1], start[1]] : [start[0], end[0]]
  const at = (value: number): Point => (isUpright ? [start[0], value] : [value, start[1]])
  const whole = boxAround(along(start, end, 0.5), end[0] - start[0], start[1] - end[1])
  const gaps = sketch.shapes
    .flatMap((shape) => (shape.type === 'text' ? [growBox(shape.box, 2)] : []))
    .filter((box) => overlap(box, whole))
    .map(({ x, y, width, height }): Point => (isUpright ? [y, y + height] : [x, x + width]))
    .sort(([a], [b]) => a - b)
  const parts: [Point, Point][] = []
  let from = first
  for (const [begins, ends] of [...gaps, [last, last] as const]) {
    if (begins > from) parts.push([at(from), at(begins)])
    from = Math.max(from, ends)
  }
  return parts
}

/** A dashed line, upwards or to the right, labelled near its end. */
export function drawMarker(
  { sketch, highlights }: Pick<Canvas, 'sketch'> & Partial<Canvas>,
  { label, tone = 'loss' }: Marker,
  start: Point,
  [x, y]: Point,
): void {
  const width = textWidth(label, 14) + 8
  const shifts = start[1] === y ? [-1] : [0, -1, 1]
  const place = sketch.firstFree(
    [-11, 11, 31].flatMap((dy) =>
      shifts.map((dx) => boxAround([x + (dx * width) / 2, y + dy], width, 19)),
    ),
  )
  for (const [from, to] of clearParts(sketch, start, [x, y]))
    sketch.line(from, to, { stroke: TONES[tone].stroke, weight: 2, dashed: true })
  if (place) sketch.label(place, label, tone, highlights?.of(label))
}

/** The wanted elements and then the last ones, in their original order. */
export function keep<T>(
  all: readonly T[],
  most: number,
  isWanted: (element: T) => boolean,
): readonly T[] {
  if (all.length <= most) return all
  const kept = new Set(
    [...new Set([...all.filter(isWanted), ...all.toReversed()])].slice(
      0,
      Math.max(1, Math.floor(most)),
    ),
  )
  return all.filter((element) => kept.has(element))
}

export function noteOmitted({ omitted }: Canvas, shown: number, all: number, what: string): void {
  if (shown < all) omitted.push(`${shown} of ${all} ${what}`)
}

export function drawXAxis(
  { sketch, box, scale = 1 }: Pick<Canvas, 'sketch' | 'box'> & Partial<Canvas>,
  x: ScaleContinuousNumeric<number, number>,
  bottom: number,
  format: (value: number) => string,
  ticks: readonly number[] = x.ticks(Math.max(2, box.width / 130)),
): void {
  const size = Math.max(12, NOTE_TYPE / Math.max(1, scale))
  for (const tick of ticks) {
    sketch.line([x(tick), box.y], [x(tick), bottom + 3], { stroke: 'line', weight: 1 })
    const text = format(tick)
    if (sketch.firstFree([boxAround([x(tick), bottom + 13], textWidth(text, size), size)]))
      sketch.text([x(tick), bottom + 13], text, { size, ink: 'ink-2', anchor: 'middle' })
  }
}

/** Draws along the bottom and returns the canvas above it. */
export function withLegend(canvas: Canvas, entries: readonly Chip[]): Canvas {
  const { sketch, box, highlights } = canvas
  let x = 0
  let used = entries.length > 0 ? 26 : 0
  for (const entry of entries) {
    const text = chipText(entry)
    const width = Math.min(box.width, textWidth(text, 13) + 14)
    if (x + width > box.width) {
      x = 0
      used += 26
    }
    sketch.chip(
      { x: box.x + x, y: box.y + box.height - used + 4, width, height: 22 },
      text,
      chipTone(entry),
      highlights.of(text),
    )
    x += width + 6
  }
  return { ...canvas, box: { ...box, height: box.height - used } }
}

/** `final` is the figure at the end of its step. Columns are measured with it, so that they stay in place while it fills. */
export type Growing<T> = T & { readonly final?: T }
