/** An opened message: fields in rows, inside their envelopes. */

import type { Field, Message } from '../../../../analysis/lesson/figure.ts'
import { sum } from '../../../../base/arithmetic.ts'
import type { Point } from '../sketch.ts'
import { textWidth } from '../text.ts'
import { TONES } from '../tones.ts'
import { drawBox, LINE, matchesFor, NOTE, TEXT, widthOf } from './boxes.ts'
import type { Canvas } from './parts.ts'

const GAP = 9
const HEADING = 30
const BYTE = 27

interface Block {
  readonly width: number
  readonly height: number
  draw(at: Point): void
}

/** Blocks from left to right, in as many rows as the room requires. */
function flow(blocks: readonly Block[], room: number): Block {
  const rows: Block[][] = []
  const lengthOf = (row: readonly Block[]): number => sum(row.map(({ width }) => width + GAP)) - GAP
  const heightOf = (row: readonly Block[]): number => Math.max(...row.map(({ height }) => height))
  for (const block of blocks) {
    const last = rows.at(-1)
    if (last && lengthOf([...last, block]) <= room) last.push(block)
    else rows.push([block])
  }
  return {
    width: Math.max(0, ...rows.map(lengthOf)),
    height: sum(rows.map((row) => heightOf(row) + GAP)) - GAP,
    draw([left, top]) {
      let y = top
      for (const row of rows) {
        let x = left
        for (const block of row) {
          block.draw([x, y + (heightOf(row) - block.height) / 2])
          x += block.width + GAP
        }
        y += heightOf(row) + GAP
      }
    },
  }
}

export const hex = (byte: number): string => byte.toString(16).toUpperCase().padStart(2, '0')

function blockOf(canvas: Canvas, field: Field, id: string, room: number, owner?: string): Block {
  const { sketch } = canvas
  const { text, note, tone = 'plain', fields, bytes } = field
  const matches = matchesFor(canvas, field, owner)
  const { ink } = TONES[tone]
  if (fields) {
    const inner = flow(
      fields.map((each, i) => blockOf(canvas, each, `${id} ${i}`, room - 2 * GAP, text)),
      room - 2 * GAP,
    )
    const heading = note ? `${text}: ${note}` : text
    const width = Math.max(inner.width, textWidth(heading, TEXT - 1)) + 2 * GAP
    const height = HEADING + inner.height + GAP
    const draw = ([x, y]: Point): void => {
      sketch.keyed(id, () => {
        sketch.chip({ x, y, width, height }, '', tone, matches, 7)
        sketch.text([x + GAP, y + HEADING / 2], heading, { size: TEXT - 1, bold: true, ink })
      })
      inner.draw([x + GAP, y + HEADING])
    }
    return { width, height, draw }
  }
  if (!bytes) {
    const size = { width: widthOf(field) + 6, height: note ? 48 : 40 }
    return { ...size, draw: ([x, y]) => drawBox(canvas, id, { x, y, ...size }, field, matches) }
  }
  const width = Math.max(bytes.length * BYTE, widthOf(field) - 14)
  const draw = ([x, y]: Point): void =>
    sketch.keyed(id, () => {
      const pitch = width / bytes.length
      sketch.chip({ x, y, width, height: 36 }, '', tone, matches)
      bytes.forEach((byte, i) => {
        const left = x + i * pitch
        if (i > 0)
          sketch.line([left, y], [left, y + 36], { stroke: TONES[tone].stroke, weight: 0.75 })
        sketch.text([left + pitch / 2, y + 18], hex(byte), {
          size: TEXT,
          mono: true,
          bold: true,
          anchor: 'middle',
          ink,
        })
      })
      sketch.text([x + width / 2, y + 50], text, { size: NOTE, bold: true, anchor: 'middle' })
      sketch.text([x + width / 2, y + 68], note ?? '', {
        size: NOTE,
        anchor: 'middle',
        ink: 'ink-2',
      })
    })
  return { width, height: 36 + LINE + (note ? 18 : 0), draw }
}

export function drawMessage(canvas: Canvas, { fields, stacked }: Message): void {
  const { sketch, box } = canvas
  // Fields are easier to read in one row, so they wrap only when the type is no longer large.
  const room = canvas.scale > 1.3 ? Number.POSITIVE_INFINITY : box.width
  const all = flow(
    fields.map((field, i) => blockOf(canvas, field, `field ${i}`, room)),
    stacked ? 0 : room,
  )
  if (canvas.lacks(all.width, all.height + 6)) return
  all.draw([box.x + (box.width - all.width) / 2, box.y + (box.height - all.height) / 2])
  sketch.drawn.push({ type: 'message', fields })
}
