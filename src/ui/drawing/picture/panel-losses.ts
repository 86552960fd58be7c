/** Tells whether a lower drawing of a picture says as much as a higher one, and as clearly. */

import { pushTo } from '../../../analysis/lesson/sorted.ts'
import type { Panel } from './scene.ts'
import { crosses } from './sequence/grid.ts'
import { TIP, touches } from './sequence/labels.ts'
import {
  type Box,
  boxAround,
  centreOf,
  cornersOf,
  growBox,
  overlap,
  type Sketch,
  type Target,
} from './sketch.ts'

/** Sizes of type that differ by less are equal but for rounding. */
const ROUNDING = 0.01

/** The sizes in which each word is drawn, the largest first. A label may break into other lines. */
function sizesOfWords({ sketch, scale }: Panel): Map<string, number[]> {
  const sizes = new Map<string, number[]>()
  const texts = sketch.shapes.filter((shape) => shape.type === 'text')
  for (const { text, size } of texts.sort((a, b) => b.size - a.size))
    for (const word of text.match(/[^\s(]+/g) ?? []) pushTo(sizes, word, size * scale)
  return sizes
}

function keepsWords(high: Panel, low: Panel): boolean {
  const kept = sizesOfWords(low)
  return [...sizesOfWords(high)].every(([word, sizes]) =>
    sizes.every((size, i) => (kept.get(word)?.[i] ?? 0) > size - ROUNDING),
  )
}

const runsThrough = ({ path }: Target, box: Box): boolean =>
  cornersOf(path).some(
    ([from, to]) => from && to && crosses([from, to], centreOf(box)[1]) && touches(box, [from, to]),
  )

/** How often each kind of flaw occurs. */
function flawsOf({ shapes, targets, tips, problems, isPartial, height }: Sketch): number[] {
  const texts = shapes.flatMap((shape) => (shape.type === 'text' ? shape.box : []))
  const arrows = targets.filter(({ type, path }) => type === 'message' && path)
  const labels = arrows.filter(({ box }) => texts.some((text) => overlap(text, box)))
  const signs = [...tips.values()].map((tip) => growBox(boxAround(tip, TIP, TIP), -3))
  const isOnOtherArrow = ({ box, label }: Target): boolean => {
    const under = arrows.filter((arrow) => runsThrough(arrow, box))
    return under.length > 0 && under.every((arrow) => arrow.label !== label)
  }
  return [
    problems.length,
    Number(isPartial),
    texts.filter((box) => box.y < -1 || box.y + box.height > height + 1).length,
    texts.filter((box, i) => texts.slice(0, i).some((other) => overlap(box, other))).length,
    labels.filter(({ box }) => signs.some((sign) => overlap(box, sign))).length,
    labels.filter(isOnOtherArrow).length,
  ]
}

function isAsGood(high: Panel, low: Panel | undefined): boolean {
  if (low?.name !== high.name || low.x !== high.x) return false
  const [usual, { lanes, highlights }] = [flawsOf(high.sketch), high.sketch]
  return (
    low.sketch.lanes.length >= lanes.length &&
    low.sketch.highlights.length >= highlights.length &&
    keepsWords(high, low) &&
    flawsOf(low.sketch).every((count, kind) => count <= (usual[kind] ?? 0))
  )
}

export const losesNothing = (high: readonly Panel[], low: readonly Panel[]): boolean =>
  high.length === low.length && high.every((panel, i) => isAsGood(panel, low[i]))
