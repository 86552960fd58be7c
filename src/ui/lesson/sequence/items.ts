/** Draws spans, then arrows, then labels, so that no line crosses a text. */
import { describeItem } from '../../../analysis/lesson/events.ts'
import type { Item, LessonNode } from '../../../analysis/lesson/model.ts'
import { labelAt } from '../../../analysis/lesson/repeats.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { type Moment, matchesOf, progressOf } from '../moment.ts'
import {
  along,
  type Box,
  boxAround,
  centreOf,
  grown,
  overlap,
  type Point,
  pathThrough,
  type Sketch,
} from '../sketch.ts'
import { textWidth } from '../text.ts'
import { TONES } from '../tones.ts'
import type { Grid, Slot } from './spacing.ts'

export interface Frame extends Grid {
  readonly pitch: number
  readonly playhead: number
  x(spaced: number): number
  y(band: number): number
}

interface Ray {
  readonly from: Point
  readonly to: Point
  readonly tip: Point
  readonly lost: string | undefined
}

/** The lane just beyond a partition that stops a message on its way to `to`. */
function laneBeyondPartition(
  { model }: Moment,
  frame: Frame,
  { node, at: sent }: Item,
  to: LessonNode,
  arrives: number,
): number | undefined {
  if (model.setup.networks) return undefined
  const partitions = model.partitions.filter(({ at, end }) => at < arrives && end > sent)
  const isBeyond = (other: LessonNode): boolean =>
    partitions.some(({ metre }) => node.metre < metre !== other.metre < metre)
  if (!isBeyond(to)) return undefined
  const own = frame.laneOf(node)
  const direction = Math.sign(frame.laneOf(to) - own)
  const distances = model.lanes
    .filter(isBeyond)
    .map((other) => (frame.laneOf(other) - own) * direction)
    .filter((distance) => distance > 0)
  return own + direction * Math.min(...distances)
}

function raysOf(moment: Moment, frame: Frame, { item, x, arrivalXs }: Slot): Ray[] {
  const own = frame.laneOf(item.node)
  const from: Point = [frame.x(x), frame.y(2 * own)]
  const rays = new Map<string, Ray>()
  item.arrivals.forEach(({ to: node, at, lost: fate }, i) => {
    if (frame.laneOf(node) === own) return
    const beyondPartition = fate ? laneBeyondPartition(moment, frame, item, node, at) : undefined
    const lane = beyondPartition ?? frame.laneOf(node)
    const to: Point = [frame.x(arrivalXs[i] ?? x), frame.y(2 * lane)]
    const lost = at < moment.prefix ? fate : undefined
    // The cross is on the partition's line, unless the label is there.
    const isAtPartition = beyondPartition !== undefined && Math.abs(lane - own) > 1
    const shortOfLane = 1 - (isAtPartition ? 0.5 : 0.2) / Math.abs(lane - own)
    const part = lost ? shortOfLane : progressOf(moment, item.at, at)
    // The tip must show beyond the label, which is in the first gap.
    const least = Math.min(0.9, 0.5 + 24 / frame.pitch) / Math.abs(lane - own)
    const tip = along(from, to, lost ? part : least + ((1 - least) * (part - 0.3)) / 0.7)
    const copy = item.arrivals.slice(0, i).filter((other) => other.to === node).length
    rays.set(`${lane} ${lost} ${copy}`, { from, to, tip, lost })
  })
  return [...rays.values()]
}

function reservedBox(frame: Frame, { band, x, labelX, labelWidth }: Slot): Box {
  const y = frame.y(band)
  if (band % 2 === 1) return boxAround([frame.x(labelX), y], labelWidth, frame.textSize + 5)
  return boxAround(
    [frame.x(x) + labelWidth / 2, y],
    labelWidth,
    Math.min(frame.textSize + 10, frame.pitch / 2),
  )
}

const rayBeside = (box: Box, rays: readonly Ray[]): Ray | undefined =>
  rays.find(({ from, to }) => (from[1] - centreOf(box)[1]) * (to[1] - centreOf(box)[1]) < 0)

const pointAt = ({ from, to }: Ray, y: number): Point =>
  along(from, to, (y - from[1]) / (to[1] - from[1]))

/** Moves a label from its reserved place onto its arrow: mid-gap if that is free, else nearer the sender. */
function onArrow(box: Box, rays: readonly Ray[], others: readonly Box[], right: number): Box {
  const ray = rayBeside(box, rays)
  if (!ray) return box
  const [x, y] = centreOf(box)
  if (pointAt(ray, y)[0] <= x) return box
  const toSender = ray.from[1] - y
  for (let shift = 0; shift <= Math.max(0, Math.abs(toSender) - box.height); shift += 4) {
    const moved = boxAround(pointAt(ray, y + Math.sign(toSender) * shift), box.width, box.height)
    const isFree = !others.some((other) => other !== box && overlap(other, moved))
    if (isFree && moved.x >= box.x && moved.x + moved.width < right) return moved
    if (touches(box, ray)) break
  }
  return box
}

function touches(box: Box, ray: Ray): boolean {
  const [x, y] = centreOf(box)
  return Math.abs(pointAt(ray, y)[0] - x) <= box.width / 2
}

/** A label with no room on its arrow is tied to the arrow's start, or it would seem to name a neighbour. */
function drawLeader(sketch: Sketch, box: Box, rays: readonly Ray[]): void {
  const ray = rayBeside(box, rays)
  if (ray && !touches(box, ray))
    sketch.line(ray.from, centreOf(box), { stroke: 'ink-3', weight: 1 })
}

function drawSpanLabel(sketch: Sketch, { label, tone }: Item, box: Box, size: number): void {
  sketch.rect(grown(box, -4), { fill: TONES[tone].fill })
  sketch.text(centreOf(box), label, {
    size,
    bold: true,
    anchor: 'middle',
    room: box.width - 8,
    ink: TONES[tone].ink,
  })
}

function drawLosses(sketch: Sketch, { highlights }: Moment, rays: readonly Ray[]): void {
  const crosses = rays.filter(({ lost }) => lost).map(({ tip }) => boxAround(tip, 14, 14))
  for (const {
    tip: [x, y],
    lost,
  } of rays) {
    if (!lost) continue
    const width = textWidth(lost, 13) + 6
    const places = [1, -1].map((side) => boxAround([x + side * (width / 2 + 9), y], width, 18))
    // On a delivered message's arrow, the label would seem to be about that message.
    const clear = places.filter(
      (place) =>
        !crosses.some((cross) => overlap(cross, place)) &&
        !rays.some((ray) => !ray.lost && rayBeside(place, [ray]) && touches(place, ray)),
    )
    const box = sketch.firstFree(clear)
    if (box) sketch.label(box, lost, 'loss', highlights.of(lost))
    else sketch.highlight(boxAround([x, y], 18, 18), highlights.of(lost), {})
    sketch.cross([x, y])
  }
}

/** Labels do not stretch with the diagram, so a span that ends with a mark ends at its drawn edge. */
function endOf({ band, arrivalXs: [end] }: Slot, slots: readonly Slot[], frame: Frame): number {
  if (end === undefined) return frame.playhead
  const mark = slots.find(
    (slot) => slot.band === band && slot.item.type !== 'span' && slot.x + slot.labelWidth === end,
  )
  return mark ? frame.x(mark.x) + mark.labelWidth : frame.x(end)
}

interface Placed {
  readonly item: Item
  readonly box: Box
  readonly rays: readonly Ray[]
  readonly matches: readonly string[]
}

/** The record at which the step, or its first highlighted item, begins. */
const focusOf = ({ step }: Moment, all: readonly Placed[]): number =>
  Math.max(step?.from ?? 0, all.find(({ matches }) => matches.length > 0)?.item.at ?? 0)

const isContext = ({ item, matches }: Placed, focus: number): boolean =>
  matches.length === 0 && (item.repeats?.at(-1) ?? item).end < focus

function drawArrows(
  sketch: Sketch,
  { item, box, rays, matches }: Placed,
  prefix: number,
  isLight: boolean,
): void {
  drawLeader(sketch, box, rays)
  // The rays of a multicast lie close together, so thick ones would merge.
  const full = matches.length > 0 && rays.length <= 2 ? 3 : 2
  const weight = (isLight ? 1.1 : full) + (labelAt(item, prefix) === item.label ? 0 : 2)
  for (const { from, tip, lost } of rays)
    sketch.arrow(from, tip, item.tone, { weight, dashed: item.dashed, lost: lost !== undefined })
}

export function drawItems(
  sketch: Sketch,
  moment: Moment,
  frame: Frame,
  slots: readonly Slot[],
): void {
  const { model, prefix } = moment
  const all = slots.map((slot) => ({
    slot,
    item: slot.item,
    box: reservedBox(frame, slot),
    rays: raysOf(moment, frame, slot),
    matches: matchesOf(moment, slot.item),
  }))
  // Labels move to the right, so the later ones must make room first.
  for (const each of all.toReversed())
    each.box = onArrow(
      each.box,
      each.rays,
      all.map(({ box }) => box),
      sketch.width,
    )
  const shown = all.filter(({ item }) => item.at < Math.max(1, prefix))
  for (const { slot, item, box, matches } of shown) {
    if (item.type !== 'span') continue
    const right = item.end < prefix ? endOf(slot, slots, frame) : frame.playhead
    sketch.chip(
      { ...grown(box, -2), width: Math.max(box.width, right - box.x) - 2 },
      '',
      item.tone,
      matches,
      8,
    )
  }
  const focus = focusOf(moment, all)
  for (const each of shown) drawArrows(sketch, each, prefix, isContext(each, focus))
  for (const each of shown) {
    const { item, box, rays, matches } = each
    const label = frame.labelOf(item, prefix)
    if (item.type === 'span') drawSpanLabel(sketch, { ...item, label }, box, frame.textSize - 1)
    else if (rays.length > 0) sketch.label(box, label, item.tone, matches, !isContext(each, focus))
    else sketch.chip(box, label, item.tone, matches)
    const current = latest(item.repeats ?? [], prefix) ?? item
    sketch.targets.push({
      type: item.type === 'message' ? 'message' : 'event',
      entity: model.trace.nameOf(current.entity),
      record: current.at,
      label: current.label,
      box,
      description: describeItem(item, prefix),
      path: rays.map(({ from, tip }) => pathThrough(from, tip)).join(''),
    })
  }
  drawLosses(
    sketch,
    moment,
    shown.flatMap(({ rays }) => rays),
  )
}
