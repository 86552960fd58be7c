/**
 * The signs in labels that Helvetica, Arial and Liberation Sans lack. They are drawn as paths, because a program that opens
 * a saved figure would otherwise draw an empty box, or set the whole line in a wider font.
 */
import { directionOf } from '../../../base/text-direction.ts'
import type { Shape } from './sketch.ts'
import { monoWidth, textWidth } from './text.ts'

const CROSS = 'M22 -64L78 -8M78 -64L22 -8'
/** Each is 100 units wide, and stands on the baseline at y = 0. */
export const SIGN_PATHS: Readonly<Record<string, string>> = {
  '✕': CROSS,
  '✗': CROSS,
  '✓': 'M18 -34L40 -8L84 -66',
  '↳': 'M22 -70V-24H82M62 -44L82 -24L62 -4',
  '↵': 'M80 -70V-24H18M38 -44L18 -24L38 -4',
}
const SIGN = new RegExp(`([${Object.keys(SIGN_PATHS).join('')}])`)

export const hasSign = (text: string): boolean => SIGN.test(text)

/** A sign, or the words between two signs. */
export interface TextPart {
  readonly text: string
  /** Its left edge, measured from the text's anchor. */
  readonly left: number
  readonly width: number
}

export function partsOf(shape: Extract<Shape, { type: 'text' }>): TextPart[] {
  const { text, size, bold = false, mono, anchor = 'start' } = shape
  const widthOf = (part: string): number =>
    mono ? monoWidth(part, size) : textWidth(part, size, bold)
  const isRightToLeft = directionOf(text) === 'rtl'
  const whole = widthOf(text)
  const left = -whole * { start: 0, middle: 0.5, end: 1 }[anchor]
  let used = 0
  return text.split(SIGN).flatMap((part) => {
    // SVG draws no space at either end of a text.
    const start = used + widthOf(/^ */.exec(part)?.[0] ?? '')
    const width = widthOf(part.replace(/^ +| +$/g, ''))
    used += widthOf(part)
    if (part === '') return []
    return { text: part, width, left: left + (isRightToLeft ? whole - start - width : start) }
  })
}
