/** Places the label of a burst of arrows, and moves it with them while they travel. */

import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import { kindOf } from '../../../analysis/timeline/session-tracks.ts'
import { clamp } from '../../../base/arithmetic.ts'
import { cached } from '../../../base/cached.ts'
import type { Ray } from '../../drawing/picture/sequence/arrows.ts'
import { crosses } from '../../drawing/picture/sequence/grid.ts'
import { touches } from '../../drawing/picture/sequence/labels.ts'
import {
  hasPassed,
  placeOnTheWay,
  placesAtTip,
} from '../../drawing/picture/sequence/moving-label.ts'
import {
  along,
  type Box,
  boxAround,
  centreOf,
  growBox,
  overlap,
  type Point,
} from '../../drawing/picture/sketch.ts'
import { TONES } from '../../drawing/picture/tones.ts'
import { areTight } from './arrows.ts'
import { BURST_GAP, isUsersOwn, labelOf, type TiedArrow } from './bursts.ts'
import { hasBegun, type Now } from './layers.ts'
import { isLost, placesAtFailure } from './lost-labels.ts'
import { costOf, findPlace, HEAD_COST, LABEL_HEIGHT, type Plot, writeLabel } from './plot.ts'
import type { Row } from './rows.ts'
import { placeOfTyped } from './typed-labels.ts'

/** A label within this distance of an arrow is seen to belong to it, as YES does beside the only vote. */
const NEAR = 16

/**
 * The points on a burst’s arrows where a label would cover no row’s bars, the best first. An arrow that falls by 100 px
 * offers its middle and the points 21 px above and below that, and then the gaps beside the rows, from the sender
 * onwards.
 */
function anchorsOf(burst: readonly TiedArrow[], rows: readonly Row[]): Point[] {
  const rays = burst.flatMap((arrow) => arrow.rays)
  const samples = [...new Set([rays[rays.length >> 1], rays[0], rays.at(-1)])] as Ray[]
  const gaps = rows.flatMap(({ y, edge, node }, i) =>
    (node ? [-1, 1] : []).map((side) => {
      const away = Math.max(edge, 4) + LABEL_HEIGHT / 2 + 2
      const next = rows[i + side]
      // Between close rows, only the middle of the gap has room.
      const middle = next ? (Math.abs(next.y - y) + edge - next.edge) / 2 : away
      return y + side * Math.min(away, middle)
    }),
  )
  // Tight rows have no gaps, so a label may lie on an empty one.
  const used = areTight(rows) ? rows.filter(({ edge }) => edge > 0) : rows
  const isClear = ([, at]: Point): boolean =>
    !used.some(({ y, edge }) => Math.abs(y - at) < edge + LABEL_HEIGHT / 2)
  return samples.flatMap(({ line: [from, to], tip }) => {
    const middle = along(from, tip, 0.5)
    const rise = Math.abs(tip[1] - from[1])
    const roomy = [0, -1, 1, -2, 2]
      .map((lines) => lines * (LABEL_HEIGHT + 2))
      .filter((offset) => Math.abs(offset) < rise / 2 - LABEL_HEIGHT)
      .map((offset) => along(from, tip, 0.5 + offset / rise))
      .filter(isClear)
    const onRay = [...gaps, ...rows.filter((row) => !used.includes(row)).map(({ y }) => y)]
      .map((y) => (y - from[1]) / (to[1] - from[1]))
      .filter((share) => share > 0 && share < 1)
      .sort((a, b) => a - b)
      .map((share) => along(from, to, share))
      .filter(([x, y]) => x <= tip[0] + 2 && Math.abs(y - from[1]) <= rise + LABEL_HEIGHT)
    return [...roomy, ...onRay.slice(0, 6), ...(onRay.length ? [] : [middle])]
  })
}

/** Where the drawn arrows pass close to a point, at its height. */
const bundleAt = ({ arrows }: Plot, [x, y]: Point, reach = BURST_GAP / 2): number[] =>
  arrows
    .filter(([from, tip]) => (y - from[1]) * (y - tip[1]) < 0)
    .map(([from, tip]) => along(from, tip, (y - from[1]) / (tip[1] - from[1]))[0])
    .filter((each) => Math.abs(each - x) < reach)

/** Where a label stands at an instant, if it is shown. */
type LabelPlace = (now: Now) => Box | undefined

/**
 * A label slides along its arrow, behind the head, until it has reached `box`. Meanwhile it gives way to the `earlier`
 * labels.
 * So PREPARE can be read as soon as it leaves C, although its final place is half-way to P3.
 */
function labelPlace(
  plot: Plot,
  burst: readonly TiedArrow[],
  box: Box,
  earlier: readonly LabelPlace[],
): LabelPlace {
  const [, level] = centreOf(box)
  return cached((now: Now) => {
    if (now.time >= plot.past.to || burst.every(({ end }) => end < now.prefix)) return box
    const rays = burst.flatMap((arrow) => (hasBegun(arrow, now) ? arrow.raysAt(now) : []))
    const isAtBox = ({ line }: Ray): boolean =>
      crosses(line, level) && touches(growBox(box, NEAR), line)
    const own = rays.find(isAtBox)
    const taken = earlier.flatMap((placeAt) => placeAt(now) ?? [])
    if (own && hasPassed(own, box)) return box
    return [
      ...(own ? [placeOnTheWay(own, box)] : []),
      ...rays.flatMap((ray) => placesAtTip(ray, box)),
    ].find(
      (place) =>
        place.x >= Math.min(plot.left, box.x) &&
        place.x + place.width <= Math.max(plot.right, box.x + box.width) &&
        !taken.some((other) => overlap(place, other)),
    )
  })
}

const leaderBox = ([x, y]: Point, to: number): Box =>
  boxAround([(x + to) / 2, y], Math.abs(x - to), LABEL_HEIGHT)

/** On the row of W2, the label of W1's READ would seem to be W2's own unless it names its sender. */
const isOnOtherWorkstation = (
  { moment }: Plot,
  box: Box,
  burst: readonly TiedArrow[],
  rows: readonly Row[],
): boolean =>
  rows.some(
    ({ node, y }) =>
      node &&
      box.y <= y &&
      y <= box.y + box.height &&
      kindOf(moment.model, node) === 'workstation' &&
      !burst.some(({ item }) => item.node === node || item.arrivals.some(({ to }) => to === node)),
  )

/**
 * The centres that a label of some width may have: on its arrow, or 7 px beside the bundle that the arrow is in. If
 * arrows pass at 100, 110 and 120 px, a label of 60 px for the second may stand at 110, 157 or 63.
 * A leader line must not begin inside another label.
 */
function placesFor(
  plot: Plot,
  burst: readonly TiedArrow[],
  anchors: readonly Point[],
  leaders: readonly Box[],
): (width: number) => Point[] {
  const freeAnchors = anchors.filter((anchor) => plot.sketch.firstFree([boxAround(anchor, 2, 2)]))
  const onArrows = (width: number): Point[] =>
    freeAnchors.flatMap(([x, y]): Point[] => {
      const xs = bundleAt(plot, [x, y])
      const away = width / 2 + 7
      return [x, Math.max(x, ...xs) + away, Math.min(x, ...xs) - away]
        .filter((each) => !leaders.some((other) => overlap(other, leaderBox([x, y], each))))
        .map((each) => [each, y])
    })
  // Of three COMMITs that leave together, only the sign tells which one “COMMIT × 6” means.
  const isRetried = burst.some(({ repeats }) => repeats.length > 0)
  return (width: number): Point[] => {
    const atSigns = placesAtFailure(plot.sketch, burst, width)
    return isRetried ? [...atSigns, ...onArrows(width)] : [...onArrows(width), ...atSigns]
  }
}

/** Whether a label would seem to name another arrow of its colour, as CREDIT would if it lay only on HISTORY. */
function isOnAnotherArrow(
  box: Box,
  burst: readonly TiedArrow[],
  all: readonly TiedArrow[],
): boolean {
  const { label, tone } = (burst[0] as TiedArrow).item
  const isUnder = ({ rays }: TiedArrow): boolean =>
    rays.some(({ line }) => crosses(line, centreOf(box)[1]) && touches(box, line))
  return (
    !burst.some(isUnder) &&
    all.some((arrow) => arrow.item.tone === tone && arrow.item.label !== label && isUnder(arrow))
  )
}

/** Labels that begin at one place, as those beside a bundle do, have no order. */
const isLeftOf = (a: Box, b: Box): boolean => a.x < b.x - NEAR && centreOf(a)[0] < centreOf(b)[0]

/** Whether a label would keep the order of sending among those that are `written`: an answer must not stand left of DECISION?. */
const keepsOrder =
  (sent: number, written: readonly (readonly [sent: number, Box])[]) =>
  (box: Box): boolean =>
    !written.some(
      ([other, place]) =>
        (other < sent && isLeftOf(box, place)) || (sent < other && isLeftOf(place, box)),
    )

/** What the labels of one chart share. Each label adds itself to the last three, so that later ones give way to it. */
export interface Labelling {
  readonly rows: readonly Row[]
  readonly arrows: readonly TiedArrow[]
  /** Labels leave out their arguments. */
  readonly isBrief: boolean
  readonly placed: LabelPlace[]
  readonly leaders: Box[]
  readonly written: [sent: number, Box][]
}

/** Places a label on its arrow, or beside the bundle that the arrow is in, with a leader line to it. */
export function labelBurst(
  plot: Plot,
  burst: readonly TiedArrow[],
  { rows, arrows, isBrief, placed, leaders, written }: Labelling,
): Box | undefined {
  if (burst[0]?.item.isUnlabelled) return undefined
  const sent = plot.moment.model.trace.time(burst[0]?.at ?? 0)
  const isInOrder = keepsOrder(sent, written)
  const isTightSession = chartKindOf(plot.moment.model) === 'summary' && areTight(rows)
  const isTyped = burst.some((each) => isUsersOwn(plot.moment, each))
  const areLost = isTightSession && !isTyped && burst.every(isLost)
  const items = arrows.map(({ item }) => item)
  const look = labelOf(plot, burst, items, areLost, plot.moment.prefix)
  const isStopped = areLost && burst.some(({ rays }) => rays.every(({ lost }) => lost))
  const anchors = isStopped ? [] : anchorsOf(burst, rows)
  const places = placesFor(plot, burst, anchors, leaders)
  const tips = burst.flatMap(({ rays }) => rays.map(({ tip }) => tip))
  const isSubject = burst.some((arrow) => arrow.isSubject)
  // Out of order, DECISION? could be taken for the name of the answer. Only the messages of a level or a session need a name even so.
  const needsName = !!plot.moment.show.inside || isTyped
  const isOwn = (box: Box): boolean => !isOnAnotherArrow(box, burst, arrows)
  const isBest = (box: Box): boolean => isInOrder(box) && isOwn(box)
  const first =
    (isTyped
      ? placeOfTyped(plot, look, burst, anchors, places, { isOwn, isBest }, isBrief)
      : undefined) ??
    findPlace(plot, look, places, tips, isBest) ??
    (needsName ? findPlace(plot, look, places, tips, isOwn) : undefined)
  const misleads = isTightSession && !!first && isOnOtherWorkstation(plot, first, burst, rows)
  const box = misleads
    ? findPlace(plot, labelOf(plot, burst, items, true, plot.moment.prefix), places, tips, isBest)
    : first
  // Among tight rows, a label would hide the whole of a short arrow, such as the QUERY from A to M1.
  const hidesArrows =
    box && burst.length === 1 && areTight(rows) && costOf(plot, box, tips) >= HEAD_COST
  if (!box || (hidesArrows && !isSubject && !isTyped)) return undefined
  const flight = { at: burst[0]?.at ?? 0, end: Math.max(...burst.map(({ end }) => end)) }
  const placeAt = labelPlace(plot, burst, box, [...placed])
  placed.push(placeAt)
  written.push([sent, box])
  const end = Math.max(flight.end, ...burst.map(({ repeats }) => repeats.at(-1)?.at ?? 0))
  plot.layers.during({ ...flight, end }, (sketch, now) => {
    const place = placeAt(now)
    if (place)
      writeLabel(sketch, place, labelOf(plot, burst, items, areLost || misleads, now.prefix))
  })
  const [middle, level] = centreOf(box)
  const [[x, y] = [middle, level]] = anchors
    .filter((anchor) => Math.abs(anchor[1] - level) < 1)
    .sort((a, b) => Math.abs(a[0] - middle) - Math.abs(b[0] - middle))
  const edge = clamp(x, box.x, box.x + box.width)
  const isBeside =
    Math.abs(edge - x) < NEAR / 2 &&
    (isTyped || bundleAt(plot, [middle, y], box.width / 2 + NEAR).length < 2)
  if (edge === x || isBeside) return box
  // Two leader lines that pass each other make their labels, such as COMMIT and ACK, look swapped.
  leaders.push(leaderBox([x, y], edge))
  plot.layers.during(flight, (sketch, { prefix, time }) => {
    if (prefix <= flight.end && time < plot.past.to) return
    const { stroke } = TONES[look.tone === 'muted' ? 'plain' : look.tone]
    sketch.line([x, y], [edge, y], { stroke, weight: 1 })
    // Among tight rows, a dot would say that the message reaches the nearest.
    if (!areTight(rows)) sketch.rect(boxAround([x, y], 6, 6), { fill: stroke }, 3)
  })
  return box
}
