/** A small mark in place of a footnote. Pressing it opens the list of what the picture leaves out. */
import { boxAround, type Listed, type Point, type Shape, type Sketch } from './sketch.ts'

export const FOOTNOTE_WIDTH = 26
export const PRINTED_SIZE = 11

interface Footnote {
  /** Tells the marks of one picture apart. */
  readonly entity: string
  readonly label: string
  readonly list: readonly Listed[]
  readonly printed?: string
}

export const SIGN_LAYER = 'information sign'

/** On paper and in a file, a sign would promise a list that cannot open. */
export const withoutSigns = (shapes: readonly Shape[]): Shape[] =>
  shapes.filter(({ layer }) => layer !== SIGN_LAYER)

/** An “i” in a circle promises text to read, whereas three dots would promise a menu. */
export function drawInformationSign(sketch: Sketch, [x, y]: Point): void {
  sketch.layer(SIGN_LAYER, () => {
    sketch.rect(boxAround([x, y], 14, 14), { fill: 'surface', stroke: 'ink-3', weight: 1.2 }, 7)
    sketch.rect(boxAround([x, y - 3.3], 2, 2), { fill: 'ink-2' }, 1)
    sketch.rect(boxAround([x, y + 1.6], 1.8, 5.2), { fill: 'ink-2' }, 0)
  })
}

export function drawFootnote(sketch: Sketch, [x, y]: Point, footnote: Footnote): void {
  if (footnote.list.length === 0) return
  const box = boxAround([x, y], FOOTNOTE_WIDTH, 14)
  drawInformationSign(sketch, [x, y])
  sketch.targets.push({ ...footnote, type: 'more', description: `Show ${footnote.label}`, box })
}
