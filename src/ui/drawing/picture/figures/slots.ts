/** Rows of cells, with outlines above them and pointers and captions below. */

import type { CellRange, Chip, Slots } from '../../../../analysis/lesson/figure.ts'
import { clamp, sum } from '../../../../base/arithmetic.ts'
import { type Box, boxAround, centreOf, type Point } from '../sketch.ts'
import { textWidth, widest } from '../text.ts'
import {
  type Content,
  captionBox,
  captionWidth,
  drawBox,
  drawCaption,
  LINE,
  levelsOf,
  lineColour,
  matchesFor,
  NOTE,
  TEXT,
} from './boxes.ts'
import { type Canvas, drawHeading, type Growing } from './parts.ts'

type Row = Slots['rows'][number]
type Note = Content & { readonly id: string; readonly from: number; readonly to: number }
type Placed = Note & { readonly place: Box; readonly level: number }

const CELL = 38
/** It has room for a text, but not for a note below that. */
const LOW_CELL = 26
const ROW_GAPS = { usual: 9, trimmed: 5 }
const GAP = 7
const POINTER = 16
/** Room for a short name, and for “crashed” under it. */
const STEADY_LABEL = 58
/** A longer legend shrinks by itself, so that the cells stay legible. */
const WIDEST_LEGEND = 400
const FRAME_HEADING = LINE + 12

interface Columns {
  readonly left: number
  readonly pitch: number
  readonly count: number
  readonly cellHeight: number
}

const contentOf = (cell: Chip | null): Content =>
  cell === null || typeof cell === 'string' ? { text: cell ?? '' } : cell

/** One line of a row: the cells from `first` on. */
function lineOf(
  canvas: Canvas,
  row: Row,
  first: number,
  { left, pitch, count, cellHeight }: Columns,
) {
  const within = (notes: readonly Note[]): Note[] =>
    notes
      .filter(
        ({ from, to }) =>
          from <= to && to >= first && (from < first + count || first + count >= row.cells.length),
      )
      .map((note) => ({
        ...note,
        text: note.from < first ? '' : note.text,
        from: clamp(note.from - first, 0, count - 0.5),
        to: Math.min(
          note.to - first,
          Math.max(count - 1, Math.min(note.from - first, count - 0.5)),
        ),
      }))
  const placed = (notes: readonly Note[]): Placed[] => {
    const places = notes.map(({ from, to, text }) =>
      captionBox(canvas, [left + ((from + to + 1) / 2) * pitch, 0], text),
    )
    const levels = levelsOf(places.map(({ x, width }) => [x, x + width]))
    return notes.map((note, i) => ({ ...note, place: places[i] as Box, level: levels[i] ?? 0 }))
  }
  const notesOf = (kind: string, ranges: Row['outlines'] = []): Note[] =>
    within(ranges.map((range, i) => ({ ...range, text: range.label ?? '', id: `${kind} ${i}` })))
  const pointers = notesOf(
    'pointer',
    row.pointers?.map((each) => ({ ...each, from: each.at, to: each.at })),
  )
  const above = placed(notesOf('outline', row.outlines))
  const below = placed([...pointers, ...notesOf('caption', row.captions)])
  const depth = (notes: readonly Placed[]): number =>
    Math.max(0, ...notes.map(({ level, text }) => (text ? level + 1 : 0))) * LINE
  const ring = above.length > 0 ? 4 + 4 * above.length : 0
  const drop = pointers.length > 0 ? POINTER : below.length > 0 ? 7 : 0
  const top = depth(above) + ring
  return {
    row,
    first,
    above,
    below,
    top,
    ring,
    drop,
    height:
      top +
      cellHeight +
      ring +
      drop +
      depth(below) +
      (canvas.isTrimmed ? ROW_GAPS.trimmed : ROW_GAPS.usual),
  }
}

function drawLine(
  canvas: Canvas,
  line: ReturnType<typeof lineOf>,
  id: string,
  y: number,
  { left, pitch, count, cellHeight }: Columns,
): void {
  const { sketch } = canvas
  const { row, first, ring, drop } = line
  const x = (cell: number): number => left + cell * pitch
  row.cells.slice(first, first + count).forEach((cell, i) => {
    const place = { x: x(i) + GAP / 2, y, width: pitch - GAP, height: cellHeight }
    if (cell === null) return
    const content = contentOf(cell)
    const own = typeof cell === 'string' ? undefined : cell.id
    drawBox(canvas, own ?? `${id} ${i}`, place, content, matchesFor(canvas, content, row.label))
  })
  const { cursor } = row
  if (cursor && cursor.at >= first && cursor.at < first + count)
    sketch.keyed(`${id} cursor`, () =>
      sketch.path(`M${x(cursor.at - first + 0.5)} ${y + cellHeight - 2}l8 10h-16z`, {
        fill: lineColour(cursor.tone ?? 'plain'),
      }),
    )
  line.above.forEach((note, i) => {
    const { from, to, tone = 'plain', place, level } = note
    const pad = 7 + 4 * i
    const box = { x: x(from), y: y - pad, width: x(to + 1) - x(from), height: cellHeight + 2 * pad }
    sketch.keyed(`${id} ${note.id} ring`, () =>
      sketch.rect(box, { stroke: lineColour(tone), weight: 2.5, dashed: i % 2 === 1 }, 8),
    )
    drawCaption(
      canvas,
      `${id} ${note.id}`,
      { ...place, y: y - ring - (level + 1) * LINE },
      note,
      row.label,
    )
  })
  const bottom = y + cellHeight + ring
  const topOf = ({ level }: Placed): number => bottom + drop + level * LINE + 1
  for (const note of line.below)
    sketch.keyed(`${id} ${note.id} mark`, () => {
      const { from, to, tone = 'plain' } = note
      const stroke = lineColour(tone)
      if (note.id.startsWith('pointer'))
        sketch.path(`M${x(from + 0.5)} ${topOf(note)}V${bottom + 12}h-5l5 -8l5 8h-5`, {
          stroke,
          fill: stroke,
          weight: 2,
        })
      else if (to > from)
        sketch.path(`M${x(from) + GAP} ${bottom + 3}v4H${x(to + 1) - GAP}v-4`, { stroke })
    })
  for (const note of line.below)
    drawCaption(canvas, `${id} ${note.id}`, { ...note.place, y: topOf(note) }, note, row.label)
}

function drawFrame(
  canvas: Canvas,
  { label: text = '', tone = 'plain' }: CellRange,
  box: Box,
): void {
  canvas.sketch.rect(
    { ...box, x: box.x - 4, width: box.width + 8 },
    { stroke: lineColour(tone), weight: 2.5 },
    10,
  )
  const place = captionBox(canvas, [box.x + box.width / 2, box.y + FRAME_HEADING / 2], text)
  drawCaption(canvas, 'frame', place, { text, tone })
}

/** A steady label has its machine's failure under the name. */
function drawLabel(canvas: Canvas, place: Box, label: string, isSteady = false): void {
  const { name = '', failure } = canvas.live.machineOf(label) ?? {}
  if (isSteady && failure) {
    const [x, y] = centreOf(place)
    const style = { anchor: 'middle', ink: 'loss-ink', room: place.width } as const
    canvas.sketch.text([x, y - 7], name, { ...style, size: TEXT, bold: true })
    canvas.sketch.text([x, y + 9], failure, { ...style, size: NOTE - 1 })
    canvas.live.place(label, place)
  } else drawHeading(canvas, place, label, 'plain')
}

function widestCell(rows: readonly Row[]): number {
  const contents = rows.flatMap(({ cells }) => cells.map(contentOf))
  const [texts, notes] = [contents.map(({ text }) => text), contents.map(({ note = '' }) => note)]
  return Math.max(widest(texts, TEXT) + 10, widest(notes, NOTE) + 6)
}

function cellHeightOf({ isTrimmed }: Canvas, rows: readonly Row[]): number {
  const hasNotes = rows.some(({ cells }) => cells.some((cell) => contentOf(cell).note))
  return isTrimmed && !hasNotes ? LOW_CELL : CELL
}

function widestWords(notes: readonly Note[], legend = ''): number {
  const legendWidth = Math.min(textWidth(legend, NOTE), WIDEST_LEGEND)
  return Math.max(legendWidth, ...notes.map(({ text }) => captionWidth(text)))
}

/** Draws the legend at the foot of the figure, and returns the room above it. */
function aboveLegend({ sketch, box }: Canvas, legend: string | undefined): Box {
  if (!legend) return box
  const style = { size: NOTE, ink: 'ink-2', anchor: 'middle', room: box.width } as const
  sketch.text([box.x + box.width / 2, box.y + box.height - LINE / 2], legend, style)
  return { ...box, height: box.height - LINE }
}

/** The width beside a row and the height above it. On a phone, long labels stand above, or the cells would be too small to read. */
function roomForLabels({ grows, box, scale }: Canvas, slots: Slots, cellsWidth: number): Point {
  if (slots.steady) return [STEADY_LABEL, 0]
  const labels = slots.rows.map(({ label = '' }) => label)
  const width = labels.some(Boolean) ? widest(labels, TEXT) + 14 : 0
  const isTooWide = width > 1.5 * STEADY_LABEL && 0.8 * (width + cellsWidth) > box.width * scale
  return grows && slots.columns?.length && isTooWide ? [0, LINE] : [width, 0]
}

export function drawSlots(canvas: Canvas, slots: Growing<Slots>): void {
  const { rows, columns: headings = [], wrap, frame, final = slots } = slots
  const measured = final === slots ? rows : [...rows, ...final.rows]
  const box = aboveLegend(canvas, slots.legend)
  const least = Math.max(22, widestCell(measured), widest(headings, NOTE)) + GAP
  const longest = Math.max(
    1,
    headings.length,
    final.columns?.length ?? 0,
    ...measured.map(({ cells }) => cells.length),
  )
  const [labelWidth, labelLine] = roomForLabels(
    canvas,
    { ...slots, rows: measured },
    longest * least,
  )
  const room = box.width - labelWidth
  // A line is easier to read whole, so only long rows wrap before the type has to shrink.
  const isTooLong = canvas.scale <= 1.15 && 0.8 * longest * least > room * canvas.scale
  const mayWrap = headings.length === 0 && (longest > 20 || isTooLong)
  const lineCount = mayWrap ? Math.ceil(longest / Math.max(1, Math.floor(room / least))) : 1
  const count = Math.min(longest, Math.max(1, wrap ?? Math.ceil(longest / lineCount)))
  const pitch = Math.min(room / count, Math.max(least + 16, CELL + GAP))
  const cellHeight = cellHeightOf(canvas, measured)
  const left = box.x + labelWidth + (room - count * pitch) / 2
  const columns = { left, pitch, count, cellHeight }
  const lines = rows
    .flatMap((row) =>
      Array.from({ length: Math.max(1, Math.ceil(row.cells.length / count)) }, (_, i) =>
        lineOf(canvas, row, i * count, columns),
      ),
    )
    .map((line) => ({ ...line, top: line.top + labelLine, height: line.height + labelLine }))
  const header = headings.length > 0 ? LINE + 2 : 0
  const height = header + (frame ? FRAME_HEADING : 0) + sum(lines.map((line) => line.height))
  const notes = lines.flatMap(({ above, below }) => [...above, ...below])
  const width = Math.max(labelWidth + count * least, widestWords(notes, slots.legend))
  if (canvas.lacks(width, height + canvas.box.height - box.height)) return
  const spare = clamp((box.height - height) / (lines.length + 1), 0, 14)
  let y = box.y + (box.height - height - spare * (lines.length - 1)) / 2 + header
  headings.slice(0, count).forEach((text, i) => {
    const at: Point = [columns.left + (i + 0.5) * pitch, y - LINE / 2 - 2]
    drawHeading(canvas, boxAround(at, pitch, NOTE + 5), text, 'muted', false)
  })
  const framed = lines.filter(
    ({ row }) => frame && rows.slice(frame.from, frame.to + 1).includes(row),
  )
  for (const line of lines) {
    if (frame && line === framed[0]) {
      const inner = sum(framed.map((each) => each.height + spare)) - spare
      drawFrame(canvas, frame, { ...box, y, height: FRAME_HEADING + inner })
      y += FRAME_HEADING
    }
    const { label = '' } = line.row
    const place = {
      x: columns.left - labelWidth,
      y: labelLine ? y - 3 : y + line.top + (cellHeight - LINE) / 2,
      width: labelLine ? textWidth(label, TEXT) + 10 : labelWidth - 4,
      height: TEXT + 5,
    }
    if (label && line.first === 0) drawLabel(canvas, place, label, slots.steady)
    drawLine(canvas, line, `slot ${rows.indexOf(line.row)} ${line.first}`, y + line.top, columns)
    y += line.height + spare
  }
  canvas.sketch.drawn.push(slots)
}
