/** A bar that began before the picture does. Its left end is torn off, and has no outline. */
import type { Tone } from '../../../analysis/lesson/figure.ts'
import type { Box, Sketch } from './sketch.ts'
import { TONES } from './tones.ts'

/** How far the teeth of the torn end reach beyond the box. */
const TOOTH = 5
const TEETH = 3

export function drawOpenBar(
  sketch: Sketch,
  box: Box,
  tone: Tone,
  matches: readonly string[],
  radius: number,
): void {
  const { x, y, width, height } = box
  const { fill, stroke, dashed } = TONES[tone]
  const r = Math.min(radius, width, height / 2)
  const corner = (dx: number): string => `a${r} ${r} 0 0 1 ${dx} ${r}`
  const outline = `M${x - TOOTH} ${y}H${x + width - r}${corner(r)}V${y + height - r}${corner(-r)}H${x - TOOTH}`
  const rise = height / TEETH / 2
  sketch.path(`${outline}${`l${TOOTH} ${-rise}l${-TOOTH} ${-rise}`.repeat(TEETH)}Z`, { fill })
  sketch.path(outline, { stroke, dashed })
  sketch.highlight(box, matches, radius)
}
