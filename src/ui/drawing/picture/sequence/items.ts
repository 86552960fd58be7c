/** Draws spans, then arrows, then labels, so that no line crosses a text. */
import { describeItem } from '../../../../analysis/lesson/events.ts'
import { writeEndOf } from '../../../../analysis/lesson/lane-events.ts'
import type { Item } from '../../../../analysis/lesson/model.ts'
import { latest } from '../../../../analysis/lesson/sorted.ts'
import { countWhile } from '../../../../base/search.ts'
import type { Moment } from '../moment.ts'
import { drawOpenBar } from '../open-bar.ts'
import { along, type Box, boxAround, centreOf, growBox, overlap, type Sketch } from '../sketch.ts'
import { textWidth } from '../text.ts'
import { inkOf, TONES } from '../tones.ts'
import {
  drawFailures,
  drawPassing,
  drawRay,
  drawStops,
  drawUnderWay,
  pathOf,
  type Ray,
  raysOf,
} from './arrows.ts'
import {
  type Bracket,
  barHeight,
  crosses,
  laneY,
  pointAt,
  roundsWidth,
  SHORTEST_BAR,
  type Slot,
  splitInTwoLines,
  textOf,
} from './grid.ts'
import { isFree, touches } from './labels.ts'
import { drawLateLabels } from './late-arrows.ts'
import type { Layout } from './layout.ts'
import { hasPassed, placesAtStart, placesAtTip } from './moving-label.ts'
import { writeBoxOf } from './writes.ts'

/** A label this near to the start of its arrow needs no leader. */
const NEXT_TO = 20
/** The size of the part of an arrow's end that must stay visible. */
const END_SIZE = 14

interface Placed extends Slot {
  readonly rays: readonly Ray[]
  /** The patterns that highlight it now. */
  readonly lit: readonly string[]
  /** It ended before the step, or before the step's first highlighted item. */
  readonly isContext: boolean
  /** The whole box of a forced write. */
  readonly write: Box | undefined
  /** The place of a bar's label while the bar is too short for it. */
  readonly ahead: Box | undefined
}

export function staged(item: Item, { model, prefix }: Moment): Item {
  // A forced write is dashed until it is complete, as its record on the disk is.
  const written = item.type === 'mark' ? writeEndOf(model.trace, item.at) : undefined
  if (written !== undefined && written >= prefix) return { ...item, tone: 'pending' }
  const stage = latest(item.stages ?? [], prefix)
  return stage ? { ...item, label: stage.text, tone: stage.tone } : item
}

export function drawBracket(sketch: Sketch, { x, y, width, height }: Box): void {
  const sides = `M${x + 7} ${y}h-7v${height}h7M${x + width - 7} ${y}h7v${height}h-7`
  sketch.path(sides, { stroke: 'ink-2', weight: 2 })
}

/** Writes a bracket's count beside it, clear of the labels, and returns its place. */
export function drawCount(sketch: Sketch, box: Box, rounds: number | string, size: number): Box {
  const { x, y, width, height } = box
  const room = roundsWidth(rounds, size)
  const middle = Math.min(x + width + 2, sketch.width - room) + room / 2
  const placeAt = (down: number): Box =>
    boxAround([middle, y + Math.min(height / 2, 44) + down], room, size + 5)
  const count = sketch.firstFree([0, 1, 2, -1].map((i) => placeAt(i * (size + 5)))) ?? placeAt(0)
  sketch.label(count, `× ${rounds}`, 'strong')
  return count
}

/** In the middle of a round, some of a bracket's items have occurred once more than the others, so the count is `4–5`. */
function countOf({ slots }: Layout, { cycle }: Bracket, begun: number, prefix: number): string {
  const isWhole = slots.every(({ source: { cycle: own, repeats = [] } }) => {
    const perRound = repeats.length / cycle.rounds.length
    return own !== cycle || (repeats[begun * perRound - 1]?.at ?? 0) < prefix
  })
  return isWhole ? `${begun}` : `${begun - 1}–${begun}`
}

/** A label with no room on its arrow is tied to the arrow's start, or it would seem to name a neighbour. */
function drawLeader(sketch: Sketch, { box, rays, x }: Placed): void {
  if (!box || Math.abs(box.x + box.width - x) < NEXT_TO) return
  const beside = rays.filter(({ line }) => crosses(line, centreOf(box)[1]))
  if (beside[0] && !beside.some(({ line }) => touches(box, line)))
    sketch.line(beside[0].line[0], centreOf(box), { stroke: 'ink-3', weight: 1 })
}

/** A bar that has only just begun ends at the cursor, and its label stands to the right if there is room. */
function placeAhead(
  sketch: Sketch,
  { item, box }: Slot,
  prefix: number,
  playhead: number,
): Box | undefined {
  if (item.type !== 'span' || item.end < prefix || !box || sketch.scrolls) return undefined
  const x = Math.max(playhead, box.x + SHORTEST_BAR) + 2
  const isShort = playhead < centreOf(box)[0]
  return isShort && x + box.width <= sketch.width ? { ...box, x } : undefined
}

/** An open bar takes no room for the longer label that it will have later, or it would run ahead of the cursor. */
function boxNow(sketch: Sketch, layout: Layout, slot: Slot, prefix: number): Box | undefined {
  const { item, box } = slot
  const isUnchanged = item.stages?.every(({ at }) => at >= prefix)
  if (item.type !== 'span' || !isUnchanged || !box || layout.axis || sketch.scrolls) return box
  const width = textWidth(textOf(slot, layout.grid, prefix), layout.textSize) + 10
  return { ...box, width: Math.min(box.width, width) }
}

/** A failure's word that followed a delivered message's label would seem to be about that message. */
const spaceAfterDelivered = ({ box, rays }: Placed): Box[] =>
  box && rays.length > 0 && rays.every(({ lost }) => !lost)
    ? [{ ...box, x: box.x + box.width, width: box.height }]
    : []

function drawLabel(
  sketch: Sketch,
  layout: Layout,
  placed: Placed,
  prefix: number,
  passing: readonly Placed[],
): void {
  const { ahead, item, lit, rays, isContext } = placed
  const box = ahead ?? placed.box
  if (!box) return
  const text = textOf(placed, layout.grid, prefix)
  const [x, y] = centreOf(box)
  const isOnLane = Math.abs(y - laneY(layout.grid, item.node)) < 1
  const isChip = rays.length === 0 && !ahead && (item.type !== 'span' || isOnLane)
  const size = layout.textSize - (item.type === 'span' ? 1 : 0)
  const room = box.width - 8
  const changes = isChip && item.stages !== undefined
  const lines =
    box.height >= 2 * size + 7 && textWidth(text, size) > room ? splitInTwoLines(text) : [text]
  if (!isChip) {
    const width = Math.min(box.width, textWidth(text, size) + 8)
    const inner = boxAround([x, y], width, lines.length * size + 5)
    sketch.label(inner, '', item.tone, item.type === 'span' && !ahead ? [] : lit)
  } else if (item.type === 'span' || placed.write)
    sketch.rect(growBox(box, -4), { fill: TONES[item.tone].fill })
  else sketch.chip(box, '', item.tone, lit)
  if (isChip) for (const each of passing) drawPassing(sketch, each.item, each.rays, box)
  for (const [i, line] of lines.entries())
    sketch.text([changes ? box.x + 6 : x, y + (i - (lines.length - 1) / 2) * (size + 1)], line, {
      size,
      room,
      bold: isChip || !isContext,
      anchor: changes ? 'start' : 'middle',
      ink: isChip ? TONES[item.tone].ink : inkOf(item.tone),
    })
}

function barOf({ grid, textSize, axis }: Layout, slot: Placed, right: number): Box {
  const height = barHeight(grid, textSize) - 4
  const least = axis ? 3 : slot.ahead ? SHORTEST_BAR : (slot.box?.width ?? 0)
  const y = laneY(grid, slot.item.node) - height / 2
  return { x: slot.x, y, width: Math.max(least, right - slot.x), height }
}

function drawBar(sketch: Sketch, { item, lit, ahead, isCarried }: Placed, bar: Box): void {
  if (isCarried) drawOpenBar(sketch, bar, item.tone, ahead ? [] : lit, 8)
  else sketch.chip(bar, '', item.tone, ahead ? [] : lit, 8)
}

function addTarget(sketch: Sketch, { model, prefix }: Moment, layout: Layout, each: Placed): void {
  const { item, source, group, box, rays, x } = each
  // A folded item stands for its latest repeat, and each arrow of a sheaf for itself.
  const isSample = group.type === 'sheaf' && rays.length > 0
  const current = (!isSample && latest(source.repeats ?? [], prefix)) || item
  for (const { at, arrivals } of item.at === source.at ? (source.repeats ?? []) : []) {
    sketch.standIns.set(at, current.at)
    for (const [i, arrival] of arrivals.entries())
      sketch.standIns.set(arrival.at, item.arrivals[i]?.at ?? arrival.at)
  }
  const [ray] = rays
  const middle = ray
    ? along(ray.line[0], ray.tip, 0.8)
    : ([x, laneY(layout.grid, item.node)] as const)
  sketch.targets.push({
    type: item.type === 'message' && !item.isSummary ? 'message' : 'event',
    entity: model.trace.nameOf(current.entity),
    record: current.at,
    label: current.label,
    box: box ?? boxAround(middle, 12, 12),
    description: describeItem(box && !item.stages ? source : item, prefix),
    start: ray?.line[0],
    path: rays.map(pathOf).join(''),
  })
}

/** Where a label stands now. Without room beside its arrowhead, it keeps its reserved place, unless another arrow is there. */
function labelPlace(
  placed: Placed,
  shown: readonly Placed[],
  { grid, slots }: Layout,
  prefix: number,
): Box | undefined {
  const { box, group } = placed
  if (!box || placed.rays.length === 0) return box
  if (slots.every((each) => each.group !== group || each.item.end < prefix)) return box
  const rays = shown.flatMap((each) => (each.group === group ? each.rays : []))
  if (rays.some((ray) => hasPassed(ray, box) && box.x < ray.tip[0] + NEXT_TO / 2)) return box
  const others = shown.flatMap((each) => (each.group === group ? [] : each.rays))
  const isClear = (place: Box): boolean =>
    isFree(place, placed, shown, grid) &&
    !others.some(
      ({ line: [from], tip }) =>
        overlap(place, boxAround(tip, 12, 12)) ||
        (crosses([from, tip], centreOf(place)[1]) && touches(place, [from, tip])),
    )
  const atTip = rays.flatMap((ray) => placesAtTip(ray, box))
  const atStart = grid.isCompact ? [] : rays.flatMap((ray) => placesAtStart(ray, box))
  return [...atTip, box, ...atStart].find(isClear) ?? box
}

/** Whether a label lies on the arrows of other messages alone, and so would seem to name them. */
function isMisplaced({ box, item, rays }: Placed, shown: readonly Placed[]): boolean {
  if (!box || rays.length === 0) return false
  const [, y] = centreOf(box)
  // The margin decides against a label that only just touches an arrow.
  const passes = ({ line: [from], tip }: Ray, margin: number): boolean =>
    Math.abs(y - (from[1] + tip[1]) / 2) < Math.abs(tip[1] - from[1]) / 2 + margin &&
    Math.abs(pointAt([from, tip], y)[0] - box.x - box.width / 2) < box.width / 2 + margin
  const isOn = (each: Placed, margin: number): boolean =>
    each.rays.some((ray) => passes(ray, margin))
  return (
    !shown.some((each) => each.item.label === item.label && isOn(each, -0.25)) &&
    shown.some((each) => each.item.label !== item.label && isOn(each, 0.25))
  )
}

const raysIn = ({ rays }: Placed): readonly Ray[] => rays

const breakBoxesOf = ({ breaks = [], grid }: Layout): Box[] =>
  breaks.flatMap(({ x, nodes }) => nodes.map((node) => boxAround([x, laneY(grid, node)], 12, 14)))

const roundsOf = ({ cycle }: Bracket, until: number): number =>
  countWhile(cycle.rounds, (at) => at < until)

/** Writes a bracket's count, which stands for its later rounds. */
function drawRounds(sketch: Sketch, layout: Layout, bracket: Bracket, until: number): void {
  const { cycle, box } = bracket
  const rounds = countOf(layout, bracket, roundsOf(bracket, until), until)
  const count = drawCount(sketch, box, rounds, layout.textSize + 2)
  for (const { source } of layout.slots)
    for (const { at, end } of source.cycle === cycle ? (source.repeats ?? []) : [])
      if (at >= (cycle.rounds[1] ?? 0)) sketch.laterRounds.set(at, count).set(end, count)
}

/** Whether a label lies on its own arrowhead, or on the sign of its message's loss. */
const coversEnd = ({ box, rays }: Placed): boolean =>
  !!box &&
  rays.some(
    ({ tip, isInFlight }) => !isInFlight && overlap(box, boxAround(tip, END_SIZE, END_SIZE)),
  )

/** A phone's picture grows until every label has room on its own arrow. */
function needsHeight({ grows, show, range, prefix }: Moment, shown: readonly Placed[]): boolean {
  if (!grows || show.history || !range || prefix < range.prefix) return false
  return shown.some((each) => isMisplaced(each, shown) || coversEnd(each))
}

/** On a time axis, a frame that waits for the network has no arrow yet. */
const isQueued = ({ axis }: Layout, { x, item }: Slot, prefix: number, playhead: number): boolean =>
  !!axis && item.type === 'message' && item.end >= prefix && x > playhead + 0.5

export function drawItems(
  sketch: Sketch,
  moment: Moment,
  layout: Layout,
  playhead: number,
  wordsOnLanes: readonly string[],
): void {
  const { prefix, step, range } = moment
  const { slots, brackets, grid } = layout
  const marked = slots.find(({ group }) => group.matches.length > 0)
  const focus = range ? 0 : Math.max(step?.from ?? 0, marked?.item.at ?? 0)
  const waits = (slot: Slot): boolean => isQueued(layout, slot, prefix, playhead)
  const shown = slots
    .filter(({ item }) => item.at < Math.max(1, prefix))
    .map((slot) => ({
      ...slot,
      box: waits(slot) ? undefined : boxNow(sketch, layout, slot, prefix),
      lit: slot.group.matches.filter((pattern) => moment.highlights.patterns.includes(pattern)),
      item: staged(slot.item, moment),
      write: writeBoxOf(moment.model.trace, layout, slot, playhead),
      ahead: layout.axis ? undefined : placeAhead(sketch, slot, prefix, playhead),
      rays: waits(slot) ? [] : raysOf(moment, layout, slot, playhead),
      isContext:
        slot.group.matches.length === 0 && (slot.source.repeats?.at(-1) ?? slot.item).end < focus,
    }))
  const moving = new Set<Placed>()
  for (const each of shown) {
    const box = labelPlace(each, shown, layout, prefix)
    if (box !== each.box) moving.add(each)
    each.box = box
    // A sandbox cannot make room for the arrows that are yet to come.
    if (sketch.scrolls && isMisplaced(each, shown)) each.box = undefined
  }
  sketch.isPartial = needsHeight(moment, shown)
  sketch.drawn.push({ type: 'diagram', moment, layout, slots: shown })
  const drawEach = (draw: (placed: Placed) => void): void => {
    for (const each of shown) sketch.ofEvent(each.item.at, each.x, () => draw(each))
  }
  drawEach((slot) => {
    const { item, lit, endXs, x, box } = slot
    const right = (item.end < prefix ? endXs[0] : undefined) ?? playhead
    const y = laneY(grid, item.node)
    if (item.type === 'span') drawBar(sketch, slot, barOf(layout, slot, right))
    else if (slot.write) sketch.chip(slot.write, '', item.tone, lit)
    else if (item.type === 'mark' && layout.axis)
      sketch.path(`M${x} ${y - 7}v14M${x} ${y}V${box ? centreOf(box)[1] : y}`, { stroke: 'ink-2' })
  })
  drawEach((each) => {
    if (!grid.isCompact && !moving.has(each)) drawLeader(sketch, each)
    // The rays of a bundle lie close together, so thick ones would merge.
    const isAlone = each.group.type === 'single' && each.rays.length <= 2
    const full = isAlone && each.lit.length > 0 ? 3 : 2
    const weight = each.isContext || slots.length > 80 ? 1.1 : full
    for (const ray of each.rays) drawRay(sketch, each.item, ray, weight)
    drawStops(sketch, grid, each.item, each.rays[0])
    drawUnderWay(sketch, grid, each)
  })
  const until = Math.min(prefix, layout.until)
  const repeated = brackets.filter((each) => roundsOf(each, until) > 1)
  for (const { box } of repeated) drawBracket(sketch, box)
  drawEach((each) => {
    drawLabel(sketch, layout, each, prefix, moment.show.plan ? shown : [])
    addTarget(sketch, moment, layout, each)
  })
  drawLateLabels(sketch, layout, prefix, playhead)
  for (const bracket of repeated) drawRounds(sketch, layout, bracket, until)
  const covered = [...breakBoxesOf(layout), ...shown.flatMap(spaceAfterDelivered)]
  drawFailures(sketch, moment, shown.flatMap(raysIn), covered, wordsOnLanes)
}
