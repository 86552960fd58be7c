/** A small mark in place of a footnote. Pressing it opens the list of what the picture leaves out. */
import { boxAround, type Listed, type Point, type Sketch } from './sketch.ts'

export const FOOTNOTE_WIDTH = 26
export const PRINTED_SIZE = 11

interface Footnote {
  /** Tells the marks of one picture apart. */
  readonly entity: string
  readonly label: string
  readonly list: readonly Listed[]
  readonly printed?: string
}

export function drawFootnote(sketch: Sketch, [x, y]: Point, footnote: Footnote): void {
  if (footnote.list.length === 0) return
  const box = boxAround([x, y], FOOTNOTE_WIDTH, 14)
  sketch.rect(box, { fill: 'sunken' }, 7)
  for (const dx of [-6, 0, 6]) sketch.rect(boxAround([x + dx, y], 3, 3), { fill: 'ink-3' }, 1.5)
  sketch.targets.push({ ...footnote, type: 'more', description: `Show ${footnote.label}`, box })
}
