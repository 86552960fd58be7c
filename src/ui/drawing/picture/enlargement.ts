/** The part of a picture that fills its box, as under a magnifying glass. Nothing is laid out anew, so the class keeps its bearings. */
import { clamp } from '../../../base/arithmetic.ts'
import type { Size } from './scene.ts'
import type { Point } from './sketch.ts'

/** `left` and `top` are shares of the whole picture. */
export interface Enlargement {
  readonly factor: number
  readonly left: number
  readonly top: number
}

export const WHOLE: Enlargement = { factor: 1, left: 0, top: 0 }
export const LARGEST_FACTOR = 6

/** Keeps the part inside the picture. Null if it is the whole picture. */
export function withinPicture({ factor, left, top }: Enlargement): Enlargement | null {
  if (factor < 1.01) return null
  const most = 1 - 1 / factor
  return { factor, left: clamp(left, 0, most), top: clamp(top, 0, most) }
}

/** Enlarges to `wanted`, and brings a point to the middle. The point is given in shares of what is now in view. */
export function centredOn(
  now: Enlargement,
  [x, y]: Point,
  wanted = now.factor,
): Enlargement | null {
  const factor = Math.min(wanted, LARGEST_FACTOR)
  return withinPicture({
    factor,
    left: now.left + x / now.factor - 0.5 / factor,
    top: now.top + y / now.factor - 0.5 / factor,
  })
}

export function viewBoxOf({ width, height }: Size, enlargement?: Enlargement | null): string {
  const { factor, left, top } = enlargement ?? WHOLE
  return [left * width, top * height, width / factor, height / factor].join(' ')
}

/** The middle of `part` in shares of `box`. */
export const sharesOf = (part: DOMRect, box: DOMRect): Point => [
  (part.x + part.width / 2 - box.x) / box.width,
  (part.y + part.height / 2 - box.y) / box.height,
]
