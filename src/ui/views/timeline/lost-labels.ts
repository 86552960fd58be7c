import type { Ray } from '../../drawing/picture/sequence/arrows.ts'
import { boxAround, overlap, type Point, type Sketch } from '../../drawing/picture/sketch.ts'
import type { Arrow } from './arrows.ts'
import { LABEL_HEIGHT } from './plot.ts'

const SIGN_WIDTH = 16

export const isLost = ({ item }: Arrow): boolean => item.arrivals.some(({ lost }) => lost)

/** A label that stands far from its senders' rows begins with their names. */
export const sendersOf = (burst: readonly Arrow[]): string =>
  `${[...new Set(burst.map(({ item }) => item.node.name))].join(', ')}: `

/**
 * Signs that would cover each other are drawn once. Of crosses at 100, 105 and 120 px on one row, the second is left
 * out, because it is within 12 px of the first.
 */
export function withDistinctSigns(failed: readonly Ray[]): Ray[] {
  const kept: Ray[] = []
  const coreOf = ({ tip }: Ray) => boxAround(tip, SIGN_WIDTH * 0.75, 4)
  for (const ray of failed)
    if (!kept.some((each) => each.fate === ray.fate && overlap(coreOf(each), coreOf(ray))))
      kept.push(ray)
  return kept
}

/** Places that adjoin the sign at which a message stops, or the sign's word. On its way, a label would lie on an idle row. */
export const placesAtFailure = (
  { shapes }: Sketch,
  burst: readonly Arrow[],
  width: number,
): Point[] =>
  burst
    .flatMap(({ rays }) => rays.filter(({ lost }) => lost))
    .flatMap(({ tip: [x, y], lost }): Point[] => {
      const near = boxAround([x, y], 2 * LABEL_HEIGHT, 4)
      const words = shapes.flatMap((shape) =>
        shape.type === 'text' && shape.text === lost && overlap(shape.box, near) ? shape.box : [],
      )
      const left = Math.min(x - SIGN_WIDTH / 2, ...words.map((word) => word.x))
      const right = Math.max(x + SIGN_WIDTH / 2, ...words.map((word) => word.x + word.width))
      return [
        [left - width / 2 - 4, y],
        [right + width / 2 + 4, y],
      ]
    })
