/** The arrows of a sandbox's Timeline. Repeats, such as heartbeats, are faint lines behind those that bring something new. */
import { fateOf, signedArrivals } from '../../../../analysis/lesson/cable.ts'
import { distinctForms, labelForms } from '../../../../analysis/lesson/message-fields.ts'
import type { Item } from '../../../../analysis/lesson/model.ts'
import { progressAt } from '../../../../analysis/sandbox/progress.ts'
import { routineOf } from '../../../../analysis/sandbox/routine.ts'
import { messagesOf } from '../../../../analysis/timeline/lane-tracks.ts'
import { drawFailure, reachOf } from '../../../drawing/picture/failures.ts'
import type { Ray } from '../../../drawing/picture/sequence/arrows.ts'
import { crosses, type Line } from '../../../drawing/picture/sequence/grid.ts'
import { touches } from '../../../drawing/picture/sequence/labels.ts'
import {
  along,
  type Box,
  boxAround,
  centreOf,
  growBox,
  overlap,
  type Point,
} from '../../../drawing/picture/sketch.ts'
import { textWidth } from '../../../drawing/picture/text.ts'
import { type Arrow, addTarget, arrowsOf, drawArrows, drawLines } from '../arrows.ts'
import type { Now } from '../layers.ts'
import type { Plot } from '../plot.ts'
import type { Row } from '../rows.ts'

/** Of more messages in view, the older ones are left out. */
const MOST_DRAWN = 600
/** With more new arrows than this, they are plain lines too. */
const MOST_ARROWS = 160
/** The latest repeats can be selected. */
const REPEATS_SELECTABLE = 12
const LABEL_HEIGHT = 18
const WIDEST_LABEL = 130
/** An equal label within this distance is not written again. */
const REPEAT_GAP = 40
const CLOSE_ROWS = 40
const ARROWS_CHECKED = 24

/** A sandbox must not show the future, so a message under way is not aimed at its arrival. */
function raysSoFar(
  { moment: { model }, range, x }: Plot,
  item: Item,
  rows: readonly Row[],
  now: Now,
): Ray[] {
  const { prefix, time } = now
  const sender = rows.find(({ node }) => node === item.node)
  return signedArrivals(item).flatMap((arrival): Ray[] => {
    const { at } = arrival
    const receiver = rows.find(({ node }) => node === arrival.to)
    const [sent, hasEnded] = [model.trace.time(item.at), at < prefix]
    const until = hasEnded ? model.trace.time(at) : time
    if (!sender || !receiver || sender === receiver || until < range.from) return []
    const fate = hasEnded ? fateOf(model, item, arrival) : undefined
    const side = Math.sign(receiver.y - sender.y)
    const [top, end] = [
      sender.y + (side * sender.edge) / 2,
      receiver.y - (side * receiver.edge) / 2,
    ]
    // A failed arrow reaches its receiver's row, or it would seem to be meant for a machine in between.
    const toRow = (receiver.y - (side * receiver.height) / 2 - top) / (end - top)
    const pastSender = (sender.y + (side * sender.height) / 2 - top) / (end - top)
    const reach = arrival.isLostAtSender ? pastSender : Math.max(toRow, reachOf(arrival, fate))
    const part = hasEnded ? reach : progressAt(model, item, arrival, now)
    const from: Point = [x(sent), top]
    const tip: Point = [x(until), top + part * (end - top)]
    const within = (edge: number): Point =>
      along(from, tip, (x(edge) - from[0]) / (tip[0] - from[0] || 1))
    const line = [
      sent < range.from ? within(range.from) : from,
      until > range.to ? within(range.to) : tip,
    ] as const
    const isInFlight = !hasEnded || until > range.to
    const shown = isInFlight ? undefined : fate
    return [{ line, tip: line[1], at, isInFlight, fate: shown, lost: shown, wait: [] }]
  })
}

const passesThrough = (line: Line, box: Box): boolean =>
  crosses(line, centreOf(box)[1]) && touches(growBox(box, -2), line)

/**
 * A place on a message’s longest arrow, once all have ended, if the arrow shows on both sides of a label. For a label
 * of 50 px, it must be over 100 px wide and 54 px high.
 */
function placeOnArrow(rays: readonly Ray[], width: number): Box[] {
  const rise = ({ line: [from, to] }: Ray): number => Math.abs(to[1] - from[1])
  const [from, to] = rays.reduce((a, b) => (rise(b) > rise(a) ? b : a)).line
  const hasRoom = to[0] - from[0] > 2 * width && Math.abs(to[1] - from[1]) > 3 * LABEL_HEIGHT
  return hasRoom && !rays.some(({ isInFlight }) => isInFlight)
    ? [boxAround(along(from, to, 0.65), width, LABEL_HEIGHT)]
    : []
}

/** A scenario would rather have a wide label than one that is the same for different messages. */
function textOf({ moment }: Plot, item: Item, others: readonly Item[]): string | undefined {
  const fits = (form: string): boolean => textWidth(form, 13) <= WIDEST_LABEL
  if (!moment.show.plan || fits(item.label)) return labelForms(item).find(fits)
  const forms = distinctForms(item, others, ['subject', 'note'])
  return forms.find(fits) ?? forms.at(-1)
}

/**
 * A label stands before its arrow, beside the sender's row, or else on it. It gives way only to earlier labels, and so
 * it never moves.
 * It is left out if the same words end less than 40 px before its arrow, so PREPAREs that leave 15 px apart have one
 * label among three.
 */
function labelsOf(plot: Plot, arrows: readonly Arrow[], rows: readonly Row[]): Map<Item, Box> {
  const placed: { text: string; box: Box }[] = []
  const boxes = new Map<Item, Box>()
  const items = arrows.map(({ item }) => item)
  for (const [n, { item, rays }] of arrows.entries()) {
    const i = rows.findIndex(({ node }) => node === item.node)
    const others = rows.filter(({ node }) => item.arrivals.some(({ to }) => to === node))
    const { y, edge, height } = rows[i] as Row
    const text = textOf(plot, item, items)
    if (!text || height - 2 * edge < LABEL_HEIGHT - 6) continue
    const [start, width] = [plot.x(plot.moment.model.trace.time(item.at)), textWidth(text, 13) + 8]
    const sides = [...new Set(others.map((row) => Math.sign(row.y - y)))]
    const away = Math.min(height / 2, edge + LABEL_HEIGHT / 2)
    const farthest = Math.max(...others.map((row) => Math.abs(row.y - y)))
    const further = height / 2 > away + LABEL_HEIGHT ? away + LABEL_HEIGHT : away + height
    const lines = further < farthest && sides.length === 1 ? [away, further] : [away]
    const places = lines.flatMap((line) =>
      sides.map((side) => boxAround([start - width / 2 - 1, y + side * line], width, LABEL_HEIGHT)),
    )
    const isNamed = placed.some(
      ({ text: other, box }) => other === text && start - box.x - box.width < REPEAT_GAP,
    )
    // On an earlier arrow, a label would seem to name that one.
    const hidesArrow = (place: Box): boolean =>
      arrows
        .slice(Math.max(0, n - ARROWS_CHECKED), n)
        .some(({ rays }) => rays.some(({ line }) => passesThrough(line, place)))
    // Between close rows, a label at the start of its own arrow would hide the greater part of it.
    const onOwn =
      height < CLOSE_ROWS
        ? placeOnArrow(rays, width)
        : places.map((place) => ({ ...place, x: start - 4 }))
    const isFree = (place: Box): boolean => !placed.some((other) => overlap(other.box, place))
    const box = places.find((each) => isFree(each) && !hidesArrow(each)) ?? onOwn.find(isFree)
    if (isNamed || !box) continue
    placed.push({ text, box })
    if (box.x < plot.left - 8 || box.x + width > plot.sketch.width) continue
    boxes.set(item, box)
    plot.sketch.label(box, text, item.tone)
  }
  return boxes
}

function arrowsIn(plot: Plot, rows: readonly Row[]): Arrow[] {
  const { model, prefix } = plot.moment
  const [first, end] = [plot.range.from, plot.range.to + 1].map((time) => model.trace.firstAt(time))
  const items = messagesOf(model).overlapping(first ?? 0, Math.min(prefix, end ?? 0), MOST_DRAWN)
  return arrowsOf(plot, items, (item, now) => raysSoFar(plot, item, rows, now))
}

/** Draws the repeats, and returns a function that draws the new messages over the bars. */
export function drawSandboxMessages(plot: Plot, rows: readonly Row[]): () => void {
  const { sketch, moment } = plot
  const routine = routineOf(moment.model)
  const all = arrowsIn(plot, rows)
  const repeats = all.filter(({ item }) => routine.has(item))
  const news = all.filter(({ item }) => !routine.has(item))
  drawLines(plot, repeats, { stroke: 'edge', opacity: 0.45 })
  const failures = repeats.flatMap(({ rays }) => rays.filter(({ fate }) => fate))
  sketch.path(failures.map(({ tip: [x, y] }) => `M${x - 2} ${y - 2}l4 4m0 -4l-4 4`).join(''), {
    stroke: 'loss',
    weight: 1,
  })
  if (all.length === MOST_DRAWN) sketch.say('Zoom in to see the earlier messages')
  return () => {
    const arrows = news.slice(-MOST_ARROWS)
    drawLines(plot, news.slice(0, -MOST_ARROWS), { stroke: 'ink-3' })
    drawArrows(plot, arrows, rows, 1.6)
    for (const { at, tip, fate } of arrows.flatMap(({ rays }) => rays))
      if (fate) sketch.layer(`sign ${at}`, () => drawFailure(sketch, tip, fate))
    const labels = labelsOf(plot, arrows, rows)
    for (const arrow of [...arrows, ...repeats.slice(-REPEATS_SELECTABLE)])
      addTarget(plot, arrow, labels.get(arrow.item))
  }
}
