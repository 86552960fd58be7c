/**
 * Chooses the type size at which text fits its box. PowerPoint shrinks text only when somebody edits it, so the size must be
 * right in the file. All lengths are in points.
 */
import type { Size } from '../../../drawing/picture/scene.ts'
import { monoWidth, textWidth } from '../../../drawing/picture/text.ts'
import { type Paragraph, textOf } from './slide.ts'

/** The following three are multiples of the type size. */
const LINE_HEIGHT = 1.2
export const PARAGRAPH_GAP = 0.5
export const LIST_INDENT = 1.75

/** The library's slide master puts this part of a line between any two paragraphs. */
const MASTER_GAP = 0.2

/** Text that would be smaller than this continues on another slide. */
const SMALLEST_LEGIBLE = 12
const SMALLEST = 6

/** A terminal's lines are long, and should be broken as rarely as possible. */
export const sizeOf = ({ isTerminal, isNotice }: Paragraph, size: number): number =>
  isTerminal || isNotice ? Math.max(Math.min(size, 10), Math.round(0.65 * size)) : size

/** The lines of a terminal follow each other without a gap. */
export const hasGapAfter = (paragraph: Paragraph, next: Paragraph | undefined): boolean =>
  next !== undefined && !(paragraph.isTerminal && next.isTerminal)

/** The widths are those of bold type, which leaves a margin for another program's line breaks. */
function countLines(paragraph: Paragraph, size: number, width: number): number {
  const measure = paragraph.isTerminal ? monoWidth : textWidth
  const room = width - (paragraph.number === undefined ? 0 : LIST_INDENT * size)
  let [lines, used] = [1, 0]
  for (const word of textOf(paragraph).split(' ')) {
    const length = measure(word, size)
    if (used > 0 && used + length > room) [lines, used] = [lines + 1, 0]
    const breaks = Math.max(0, Math.ceil(length / room) - 1)
    lines += breaks
    used += length - breaks * room + measure(' ', size)
  }
  return lines
}

export function heightOf(paragraphs: readonly Paragraph[], size: number, width: number): number {
  return paragraphs.reduce((height, paragraph, i) => {
    const own = sizeOf(paragraph, size)
    const gap = hasGapAfter(paragraph, paragraphs[i + 1]) ? PARAGRAPH_GAP * size : 0
    const lines = countLines(paragraph, own, width) + (i > 0 ? MASTER_GAP : 0)
    return height + lines * LINE_HEIGHT * own + gap
  }, 0)
}

export function fittedSize(paragraphs: readonly Paragraph[], box: Size, largest: number): number {
  let size = largest
  while (size > SMALLEST && heightOf(paragraphs, size, box.width) > box.height) size--
  return size
}

/** Divides the paragraphs among as few boxes as keep them legible. There is always one box. */
export function dividedText(paragraphs: readonly Paragraph[], box: Size): Paragraph[][] {
  let part: Paragraph[] = []
  const parts = [part]
  for (const paragraph of paragraphs) {
    const height = heightOf([...part, paragraph], SMALLEST_LEGIBLE, box.width)
    if (part.length > 0 && height > box.height) {
      part = []
      parts.push(part)
    }
    part.push(paragraph)
  }
  return parts
}
