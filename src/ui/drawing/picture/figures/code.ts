/** A listing, with a marker for each thread and the variables below. */

import { type Code, chipText, chipTone, type Tone } from '../../../../analysis/lesson/figure.ts'
import { sum } from '../../../../base/arithmetic.ts'
import type { Box } from '../sketch.ts'
import { monoWidth, textWidth } from '../text.ts'
import { inkOf, TONES } from '../tones.ts'
import { drawBox, matchesFor, NOTE, TEXT, widthOf } from './boxes.ts'
import type { Canvas } from './parts.ts'

const SIZE = 17
const PITCH = 29
const VARIABLE = 40

export function drawCode(
  canvas: Canvas,
  { lines, markers = [], variables = [], longestMarker }: Code,
): void {
  const { sketch, box } = canvas
  const codeWidth = Math.max(0, ...lines.map((line) => monoWidth(chipText(line), SIZE))) + 20
  const labels = markers.map(({ label }) => label).concat(longestMarker ?? [])
  const markerWidth = Math.max(0, ...labels.map((label) => textWidth(label, NOTE) + 34))
  // In a narrow panel a marker goes under its line.
  const isBelow = canvas.scale <= 1 && codeWidth + markerWidth > box.width
  const heights = lines.map(
    (_, i) =>
      PITCH * Math.max(1, markers.filter(({ line }) => line === i).length + Number(isBelow)),
  )
  const values = variables.map((each) => ({ text: chipText(each), tone: chipTone(each) }))
  const valueWidth = Math.max(0, ...values.map(widthOf)) + 18
  const least = Math.max(
    valueWidth,
    isBelow ? Math.max(codeWidth, markerWidth + 8) : codeWidth + markerWidth + 4,
  )
  const width = Math.min(box.width, Math.max(least + 40, valueWidth * values.length))
  const perRow = Math.max(1, Math.floor(width / valueWidth))
  const height =
    sum(heights) + Math.ceil(values.length / perRow) * VARIABLE + (values.length > 0 ? 14 : 0)
  if (canvas.lacks(least, height)) return
  const [x, top] = [box.x + (box.width - width) / 2, box.y + (box.height - height) / 2]
  const y = (line: number): number => top + sum(heights.slice(0, line))
  const shown = markers
    .map((marker, i) => ({
      ...marker,
      id: `marker ${marker.id ?? i}`,
      tone: marker.tone ?? 'request',
    }))
    .filter(({ line }) => line in lines)
  for (const { id, line, tone } of shown)
    sketch.keyed(`${id} band`, () => {
      const band = { x, y: y(line), width, height: heights[line] ?? 0 }
      const fill = tone === 'strong' ? 'sunken' : TONES[tone].fill
      if (tone !== 'muted' && tone !== 'pending') sketch.rect(band, { fill })
    })
  drawLines(canvas, lines, x, y)
  shown.forEach((marker, i) => {
    const row =
      shown.slice(0, i).filter(({ line }) => line === marker.line).length + Number(isBelow)
    const place = {
      x: x + width - markerWidth - 3,
      y: y(marker.line) + row * PITCH + 2.5,
      width: markerWidth,
      height: PITCH - 5,
    }
    sketch.keyed(marker.id, () => drawMarker(canvas, place, marker.label, marker.tone, isBelow))
  })
  values.forEach((value, i) => {
    const place = {
      x: x + (i % perRow) * valueWidth + 4,
      y: y(lines.length) + 17 + Math.floor(i / perRow) * VARIABLE,
      width: valueWidth - 10,
      height: 2 * TEXT,
    }
    drawBox(canvas, `variable ${i}`, place, value, matchesFor(canvas, value))
  })
  sketch.drawn.push({ type: 'code', lines, markers, variables })
}

function drawLines(
  canvas: Canvas,
  lines: Code['lines'],
  x: number,
  y: (line: number) => number,
): void {
  const { sketch } = canvas
  lines.forEach((line, i) => {
    const text = chipText(line).trimStart()
    const left = x + 8 + monoWidth(chipText(line), SIZE) - monoWidth(text, SIZE)
    const place = { x: left - 3, y: y(i) + 4, width: monoWidth(text, SIZE) + 6, height: PITCH - 8 }
    sketch.keyed(`line ${i}`, () => {
      sketch.highlight(place, matchesFor(canvas, { text }))
      sketch.text([left, y(i) + PITCH / 2], text, {
        size: SIZE,
        mono: true,
        ink: inkOf(chipTone(line)),
      })
    })
  })
}

function drawMarker(canvas: Canvas, place: Box, label: string, tone: Tone, isBelow: boolean): void {
  const { sketch } = canvas
  const [middle, { ink }] = [place.y + place.height / 2, TONES[tone]]
  sketch.chip(place, '', tone, matchesFor(canvas, { text: label }))
  sketch.path(`M${place.x + 7} ${middle}${isBelow ? 'm0 4h11l-5.5 -9z' : 'l10 -5v10z'}`, {
    fill: ink,
  })
  sketch.text([place.x + 24, middle], label, { size: NOTE, bold: true, ink })
}
