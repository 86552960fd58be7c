/** Finds a place for the label of a convex region that later regions partly cover. */
import { along, type Point } from '../sketch.ts'

export type Region = readonly Point[]

const mean = (points: Region): Point => [
  points.reduce((sum, [x]) => sum + x, 0) / points.length,
  points.reduce((sum, [, y]) => sum + y, 0) / points.length,
]

function contains(region: Region, [x, y]: Point): boolean {
  const sides = region.map(([x1, y1], i) => {
    const [x2, y2] = region[(i + 1) % region.length] as Point
    return (x2 - x1) * (y - y1) - (y2 - y1) * (x - x1)
  })
  return sides.every((side) => side >= 0) || sides.every((side) => side <= 0)
}

/** The middle, or else a point towards a corner, at which a label of this width is clear of the covers. */
export function labelPoint(region: Region, covers: readonly Region[], width: number): Point {
  const middle = mean(region)
  const candidates = [middle, ...region.map((corner) => along(middle, corner, 0.5))]
  const clearFor = (offsets: readonly number[]): Point | undefined =>
    candidates.find(([x, y]) =>
      offsets.every((dx) => !covers.some((cover) => contains(cover, [x + dx, y]))),
    )
  return clearFor([-width / 2, 0, width / 2]) ?? clearFor([0]) ?? middle
}
