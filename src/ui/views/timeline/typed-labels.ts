/** Places the labels of the messages that a user's commands send. */
import type { Ray } from '../../drawing/picture/sequence/arrows.ts'
import { crosses } from '../../drawing/picture/sequence/grid.ts'
import { along, type Box, type Point } from '../../drawing/picture/sketch.ts'
import type { TiedArrow } from './bursts.ts'
import { costOf, findPlace, formsOf, LABEL_HEIGHT, type Label, type Plot } from './plot.ts'

/** Between close rows, the only room may be just above a burst's highest point, or below its lowest. */
function placesAtEnds(rays: readonly Ray[], width: number): Point[] {
  const ends = rays.flatMap(({ line, tip }) => [line[0], tip]).sort((a, b) => a[1] - b[1])
  const away = LABEL_HEIGHT / 2 + 6
  return [ends[0], ends.at(-1)].flatMap((end, i): Point[] =>
    end ? [0, 1, -1].map((side) => [end[0] + (side * width) / 3, end[1] + (i ? away : -away)]) : [],
  )
}

/**
 * A typed command's label stands just before its first arrow, where the axis has left room. It would rather be short than
 * hide an arrow: among close arrows, “READ savings: absent” becomes “READ”.
 */
export function placeOfTyped(
  plot: Plot,
  look: Label,
  burst: readonly TiedArrow[],
  anchors: readonly Point[],
  others: (width: number) => Point[],
  { isOwn, isBest }: Readonly<Record<'isOwn' | 'isBest', (box: Box) => boolean>>,
  isBrief: boolean,
): Box | undefined {
  const rays = burst.flatMap((arrow) => arrow.rays)
  const startAt = (y: number): number =>
    Math.min(
      ...rays
        .filter(({ line }) => crosses(line, y))
        .map(({ line: [from, to] }) => along(from, to, (y - from[1]) / (to[1] - from[1]))[0]),
    )
  const sender = rays[0]?.line[0][1] ?? 0
  const before = [...new Set(anchors.map(([, y]) => y))]
    .filter((y) => startAt(y) < Infinity)
    .sort((a, b) => Math.abs(a - sender) - Math.abs(b - sender))
  const reserved = (width: number): Point[] => before.map((y) => [startAt(y) - width / 2 - 6, y])
  const places = (width: number): Point[] => [
    ...reserved(width),
    ...others(width),
    ...before.map((y): Point => [startAt(y) - width / 2 + 6, y]),
    ...placesAtEnds(rays, width),
  ]
  const isClear = (box: Box): boolean => isBest(box) && costOf(plot, box, []) === 0
  const shortest = { ...look, forms: formsOf(look).toSorted((a, b) => a.length - b.length) }
  const tips = rays.map(({ tip }) => tip)
  return (
    findPlace(plot, isBrief ? shortest : look, reserved, tips, isClear) ??
    findPlace(plot, shortest, places, tips, isClear) ??
    findPlace(plot, shortest, places, tips, isBest) ??
    findPlace(plot, shortest, places, tips, isOwn) ??
    findPlace(plot, shortest, places, tips)
  )
}
