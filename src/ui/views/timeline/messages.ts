/** Chooses how a lesson's, a session's or a level's messages are drawn, and which of them have labels. */

import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import type { Item } from '../../../analysis/lesson/model.ts'
import { groupBy } from '../../../base/group-by.ts'
import { drawFailure } from '../../drawing/picture/failures.ts'
import { forLayout, type Moment } from '../../drawing/picture/moment.ts'
import { drawFailures, type Ray } from '../../drawing/picture/sequence/arrows.ts'
import { crosses } from '../../drawing/picture/sequence/grid.ts'
import { touches } from '../../drawing/picture/sequence/labels.ts'
import { placesAlong } from '../../drawing/picture/sequence/late-arrows.ts'
import { boxAround, centreOf } from '../../drawing/picture/sketch.ts'
import { TONES } from '../../drawing/picture/tones.ts'
import { addTarget, areTight, arrowsOf, drawArrows, drawLines } from './arrows.ts'
import { burstsOf, FEW_ARROWS, type TiedArrow } from './bursts.ts'
import { withDistinctSigns } from './lost-labels.ts'
import { type Labelling, labelBurst } from './message-labels.ts'
import { LABEL_HEIGHT, type Plot } from './plot.ts'
import { raysOf } from './rays.ts'
import { repeatsOfEach } from './repeats.ts'
import type { Row } from './rows.ts'

/** With more arrows or labels, arrows are plain lines, and only the labelled ones can be selected. */
const MOST_ARROWS = 90
const MOST_LABELS = 28
/** With more, the signs of failure have no words. */
const MOST_FAILURES = 8
/** In a crowd, only the largest bursts have labels: “GET TASK × 35”, but not the one ALIVE? among them. */
const CROWDED_LABELS = 8
/** With less width for each, a session's labels leave out their arguments, so that the first ones do not crowd out the rest. */
const LONG_LABEL = 70
/** Magnified this many times, the retransmissions of a wait are far enough apart to be drawn in full. */
const CLOSE_UP = 3

function tiedArrowsOf(
  plot: Plot,
  items: readonly Item[],
  rows: readonly Row[],
  repeats: ReadonlySet<number>,
): TiedArrow[] {
  const { moment } = plot
  const patternsOf = ({ highlighted }: Moment, item: Item): string[] =>
    [...highlighted]
      .filter(([, all]) => all.some(({ at }) => at === item.at))
      .map(([pattern]) => pattern)
  const ofAllTies = forLayout(moment)
  const sent = items.filter(({ at }) => at < moment.prefix)
  const repeated = repeats.size > 0 ? repeatsOfEach(sent, repeats) : undefined
  return arrowsOf(plot, sent, (item, now) => raysOf(plot, item, rows, now)).map((arrow) => ({
    ...arrow,
    matches: patternsOf(moment, arrow.item),
    isSubject: patternsOf(ofAllTies, arrow.item).length > 0,
    repeats: repeated?.get(arrow.item) ?? [],
  }))
}

/** The bar “crashed” says why a message is lost, and “host down” beside each sign would take the place of the message's name. */
const isToldByBar = ({ model }: Moment, { lost }: Ray): boolean =>
  lost === 'host down' && model.items.all.some(({ power }) => power)

/** Repeats are faint lines without heads, signs or labels. They can still be selected. */
function drawRepeats(plot: Plot, arrows: readonly TiedArrow[]): void {
  for (const [tone, alike] of groupBy(arrows, ({ item }) => item.tone))
    drawLines(plot, alike, { stroke: TONES[tone].stroke, opacity: 0.22 })
  for (const { at, tip } of arrows.flatMap(({ rays }) => rays)) plot.sketch.tips.set(at, tip)
  for (const arrow of arrows.slice(-MOST_LABELS)) addTarget(plot, arrow)
}

/** The `near` rays only keep each word off their own lines and signs. */
function drawSigns(
  { sketch, layers, moment }: Plot,
  failed: readonly Ray[],
  near: readonly Ray[],
): void {
  for (const ray of failed)
    layers.from(ray.at, () => {
      const others = near.map((each) => ({ ...each, fate: undefined }))
      const covered = isToldByBar(moment, ray)
        ? [boxAround(ray.tip, sketch.width, LABEL_HEIGHT)]
        : []
      if (failed.length <= MOST_FAILURES) drawFailures(sketch, moment, [ray, ...others], covered)
      else if (ray.fate) drawFailure(sketch, ray.tip, ray.fate)
    })
}

/** A multicast's arrow that a fault makes late has its own label from its arrival on. */
function labelLateArrows(
  { sketch, layers }: Plot,
  arrows: readonly TiedArrow[],
  rows: readonly Row[],
): void {
  for (const { item, rays } of arrows)
    for (const { at, label } of item.arrivals) {
      const ray = rays.find((each) => each.at === at)
      if (!label || !ray) continue
      const places = placesAlong([ray.line[0], ray.tip], label, LABEL_HEIGHT - 5)
      const others = arrows.flatMap((each) => each.rays).filter((each) => each !== ray)
      const inGaps = places.filter((place) =>
        rows.every(({ y }) => Math.abs(y - centreOf(place)[1]) > LABEL_HEIGHT),
      )
      const clear = inGaps.filter(
        (place) =>
          !others.some(({ line }) => crosses(line, centreOf(place)[1]) && touches(place, line)),
      )
      const box = sketch.firstFree([...clear, ...inGaps, ...places])
      if (box) layers.from(at, () => sketch.label(box, label, item.tone))
    }
}

/**
 * Draws the lines, and returns a function that writes the labels once all lines are drawn.
 * The more messages there are, the less each gets. 25 arrows are 2 px thick, and may all have labels. 50 are thinner,
 * and only 8 of their bursts have labels. 100 are faint lines without heads, unless they are highlighted.
 */
export function drawMessages(plot: Plot, items: readonly Item[], rows: readonly Row[]): () => void {
  const { sketch, moment, axis, range } = plot
  const { plan, isSaved } = moment.show
  const isClose = (axis.place(range.to) - axis.place(range.from)) * CLOSE_UP <= 1
  const repeats = (!isClose && axis.repeats) || new Set<number>()
  const all = tiedArrowsOf(plot, items, rows, repeats)
  const isRepeat = ({ at }: TiedArrow): boolean => repeats.has(at)
  // In print, faint lines are a smear, and the first one's label counts them.
  if (!isSaved) drawRepeats(plot, all.filter(isRepeat))
  const arrows = all.filter((arrow) => !isRepeat(arrow))
  const rays = arrows.flatMap((arrow) => arrow.rays)
  const bursts = burstsOf(moment, arrows)
  // A saved figure grows until each message has its room.
  const hasAllRoom = isSaved && axis.isElastic
  const isCrowded = !hasAllRoom && (rays.length > MOST_ARROWS || bursts.length > MOST_LABELS)
  const isTight = areTight(rows)
  // A level is about its messages, and has the room to name them.
  const areMany = arrows.length > FEW_ARROWS && !moment.show.inside
  // An elastic axis makes room for its messages, and a session has only those that have room.
  const haveRoom = !isTight || axis.isElastic || chartKindOf(moment.model) === 'summary'
  const most = isCrowded || !haveRoom || areMany ? CROWDED_LABELS : MOST_LABELS
  if (!isCrowded) plot.arrows.push(...rays.map(({ line, tip }) => [line[0], tip] as const))
  else
    for (const [tone, alike] of groupBy(arrows, ({ item }) => item.tone))
      drawLines(plot, alike, {
        stroke: TONES[tone].stroke,
        opacity: rays.length > MOST_ARROWS ? 0.45 : 1,
      })
  const headed = arrows.filter(({ matches }) => !isCrowded || matches.length > 0)
  drawArrows(plot, headed, rows, rays.length > FEW_ARROWS || isTight ? 1.4 : 2)
  for (const { at, tip } of rays) sketch.tips.set(at, tip)
  const stopped = rays.filter(({ fate }) => fate)
  const failed = chartKindOf(moment.model) === 'summary' ? withDistinctSigns(stopped) : stopped
  const signed = rays.filter((ray) => !ray.fate || failed.includes(ray))
  plot.signs.push(...failed.map(({ tip }) => boxAround(tip, 16, 14)))
  return () => {
    drawSigns(plot, failed, isCrowded ? failed : signed)
    labelLateArrows(plot, arrows, rows)
    const isBrief = isTight && bursts.length * LONG_LABEL > plot.right - plot.left
    const labelling: Labelling = { rows, arrows, isBrief, placed: [], leaders: [], written: [] }
    // Each label of a session has its room before its arrow, which a later label must not take.
    const areInTurn =
      chartKindOf(moment.model) === 'summary' &&
      axis.isElastic &&
      (hasAllRoom || most === MOST_LABELS)
    const entries = plan?.struck ?? moment.show.history?.entries
    // A message that the step names or the user has struck, such as a dropped SET, is labelled first.
    const rank = (burst: readonly TiedArrow[]): number =>
      burst.some(({ isSubject, at }) => isSubject || entries?.includes(at))
        ? Number.MAX_SAFE_INTEGER
        : burst[0]?.item.tone === 'muted'
          ? -1
          : Number(arrows.length > CROWDED_LABELS && !areInTurn) *
            (burst.length + (burst[0]?.repeats.length ?? 0))
    for (const [i, burst] of bursts.sort((a, b) => rank(b) - rank(a)).entries()) {
      const box =
        hasAllRoom ||
        burst.some(
          ({ isSubject, at }) => (isSubject || plan?.struck.includes(at)) && i < MOST_LABELS,
        ) ||
        (i < most && (!isCrowded || burst.length > 1))
          ? labelBurst(plot, burst, labelling)
          : undefined
      for (const [n, arrow] of burst.entries())
        if (!isCrowded || (box && n === 0)) addTarget(plot, arrow, n === 0 ? box : undefined)
    }
  }
}
