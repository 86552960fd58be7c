/** The tag that names the machines beside a rule, or beside the button of its part. */
import { type Box, centreOf, type Sketch } from '../sketch.ts'
import { textWidth } from '../text.ts'
import { inkOf } from '../tones.ts'

/** A longer list of machines is shortened to its first names. */
export const NAMES_IN_TAG = 3

export const tagText = (names: readonly string[], most = NAMES_IN_TAG): string =>
  names.length > most ? `${names.slice(0, most - 1).join(' ')} …` : names.join(' ')

export const tagWidth = (text: string, size: number): number => textWidth(text, size) + 0.8 * size

/** The width of the widest tag that these machines can have. */
export function widestTag(machines: readonly string[], size: number, most = NAMES_IN_TAG): number {
  const byWidth = machines.toSorted((a, b) => textWidth(b, 1) - textWidth(a, 1))
  const lists = [byWidth, byWidth.slice(0, most)]
  return Math.max(...lists.map((names) => tagWidth(tagText(names, most), size)))
}

/** The lit rule's tag is filled, so that colour is not the only sign. */
export function drawTag(
  sketch: Sketch,
  box: Box,
  text: string,
  size: number,
  isLit: boolean,
): void {
  const filled = inkOf('request')
  const paint = isLit ? { fill: filled } : { fill: 'surface', stroke: 'ink-2', weight: 1.2 }
  sketch.rect(box, paint, box.height / 2)
  const ink = isLit ? 'surface' : 'ink'
  sketch.text(centreOf(box), text, { size, bold: true, anchor: 'middle', ink, room: box.width - 6 })
}
