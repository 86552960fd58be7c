/** Lamport's space-time diagram: a line for each process, its events, the messages between them, and cuts. */
import { scaleLinear } from 'd3-scale'
import { chipText, chipTone, type Events } from '../../../../analysis/lesson/figure.ts'
import { type Box, boxAround, growBox, overlap, type Point, pathThrough } from '../sketch.ts'
import { textWidth, widest } from '../text.ts'
import { TONES } from '../tones.ts'
import {
  captionBox,
  captionWidth,
  drawBox,
  drawCaption,
  LINE,
  lineColour,
  matchesFor,
  TEXT,
} from './boxes.ts'
import { drawRoutes, labelRoutes, type Placed, routesOf, straight } from './edges.ts'
import { aroundEvents } from './event-detours.ts'
import { timeScaleOfEvents } from './event-instants.ts'
import { type Canvas, drawRowLabel } from './parts.ts'

const CIRCLE = 26
const DOT = 11
const LANE_LEAST = 62
const LANE_MOST = 130
/** A steady figure asks for this room from the start, so that it need not shrink as it fills. */
const STEADY = { width: 330, lane: 74 }
/** Above the first lane and below the last: half an event and its label. */
const RIM = 40

type Event = Events['events'][number]

interface Frame {
  readonly left: number
  readonly right: number
  x(at: number): number
  y(lane: number): number
}

const widthOf = ({ text }: Event): number =>
  text ? Math.max(CIRCLE, textWidth(text, TEXT) + 10) : DOT

/** The length of the axis at which no two events of a lane touch. An enlarged figure also keeps their vectors apart. */
function lengthNeeded({ from, to, lanes, events }: Events, scale: number): number {
  const roomOf = (event: Event): number =>
    Math.max(widthOf(event) + 5, scale > 1 && event.vector ? captionWidth(event.label ?? '') : 0)
  const needs = lanes.flatMap((lane) => {
    const own = events.filter((each) => each.lane === lane).sort((a, b) => a.at - b.at)
    return own.slice(1).map((event, i) => {
      const before = own[i] as Event
      const room = (roomOf(before) + roomOf(event)) / 2
      return event.at > before.at ? (room * (to - from)) / (event.at - before.at) : 0
    })
  })
  return Math.max(200, ...needs)
}

export function drawEvents(canvas: Canvas, figure: Events): void {
  const { sketch, box } = canvas
  const { from, to, lanes, cuts = [], notes = [], steady } = figure
  const names = widest(lanes, 14) + 16
  const top = RIM + (!steady && cuts.every(isLabelledBelow) ? 0 : LINE)
  const bottom = RIM + (steady || cuts.some(isLabelledBelow) ? LINE : 0)
  const around = top + bottom + notes.length * LINE
  const gaps = Math.max(1, lanes.length - 1)
  const width = Math.max(
    names + lengthNeeded(figure, canvas.scale),
    ...notes.map(chipText).map(captionWidth),
  )
  const least = steady ? STEADY : { width, lane: LANE_LEAST }
  if (canvas.lacks(Math.max(width, least.width), around + gaps * least.lane)) return
  const pitch = Math.min(LANE_MOST, (box.height - around) / gaps)
  const first = box.y + top + (box.height - around - gaps * pitch) / 2
  const [left, right] = [box.x + names, box.x + box.width]
  const x = scaleLinear([from, to], [left, right]).clamp(true)
  const frame: Frame = { left, right, x, y: (lane) => first + lane * pitch }
  sketch.laneEvents = placeEvents(figure, frame).map(({ event: { id, lane, at }, box }) => ({
    id,
    lane,
    machine: canvas.live.machineOf(lane)?.name,
    x: x(at),
    box,
    depth: box.height / 2 - 1,
    shownAt: canvas.time,
  }))
  sketch.lanes = lanes.map((name, i) => ({
    name,
    machine: canvas.live.machineOf(name)?.name,
    y: frame.y(i),
    left,
  }))
  sketch.timeScaleOf = (run, lane) => timeScaleOfEvents(run, sketch, lane)
  const borders = drawCuts(canvas, figure, frame)
  for (const [i, lane] of lanes.entries()) {
    sketch.line([left, frame.y(i)], [right, frame.y(i)], { stroke: 'edge', weight: 1.5 })
    drawRowLabel(canvas, lane, frame.y(i), names, pitch)
  }
  for (const [i, note] of notes.entries()) {
    const text = chipText(note)
    const at: Point = [box.x + box.width / 2, frame.y(gaps) + bottom + (i + 0.6) * LINE]
    drawCaption(canvas, `note ${i}`, captionBox(canvas, at, text), { text, tone: chipTone(note) })
  }
  if (!drawRun(canvas, figure, frame, borders) && !canvas.lacks(Number.POSITIVE_INFINITY, 0))
    sketch.problems.push('no room for a label among the events')
  sketch.drawn.push(figure)
}

type Cut = NonNullable<Events['cuts']>[number]

const nameOf = ({ text, label }: Event): string =>
  [text, label].filter(Boolean).join(' ') || 'event'

/** A shaded side is named at its wider end. */
function isLabelledBelow({ at, shade }: Cut): boolean {
  const growth = (at.at(-1) ?? Number.NaN) - (at[0] ?? Number.NaN)
  return shade === 'before' ? growth > 0 : shade === 'after' && growth < 0
}

/** Returns the segments of their lines. */
function drawCuts(canvas: Canvas, { cuts = [] }: Events, { left, right, x, y }: Frame): Point[][] {
  const { sketch } = canvas
  const drawn = cuts.flatMap((cut, i) => {
    const { label, at, shade, tone = 'group' } = cut
    // A cut is upright where it crosses a lane, so it is clear on which side an event lies.
    const points = at.flatMap((each, lane): Point[] => {
      if (each === null) return []
      const [above, below] = [lane === 0, lane === at.length - 1].map((is) => (is ? RIM : 18))
      return [
        [x(each), y(lane) - (above as number)],
        [x(each), y(lane) + (below as number) - 4],
      ]
    })
    const [start, end] = [points[0], points.at(-1)]
    if (!start || !end) return []
    const side = shade === 'after' ? right : left
    if (shade)
      sketch.path(`${pathThrough([side, start[1]], ...points, [side, end[1]])}Z`, {
        fill: TONES[tone].fill,
      })
    const [tip, level] = isLabelledBelow(cut)
      ? [end[0], y(at.length - 1) + RIM + LINE / 2 - 4]
      : [start[0], y(0) - RIM - LINE / 2]
    const segments = points
      .slice(1)
      .map((point, k): [Point, Point] => [points[k] as Point, point])
      .filter((ends) => !shade || ends.some(([across]) => across !== side))
    const middle = shade ? (side + tip) / 2 : tip
    return [{ id: `cut ${i}`, text: label, tone, segments, middle, level }]
  })
  for (const cut of drawn) {
    const border = cut.segments.map((ends) => pathThrough(...ends)).join('')
    sketch.path(border, { stroke: lineColour(cut.tone), dashed: true })
    const places = [0, 40, -40, 80, -80].map((shift) =>
      captionBox(canvas, [cut.middle + shift, cut.level], cut.text),
    )
    drawCaption(canvas, cut.id, sketch.firstFree(places) ?? (places[0] as Box), cut)
  }
  return drawn.flatMap(({ segments }) => segments.map((ends) => straight(...ends)))
}

const isCrossed = (box: Box, lines: readonly (readonly Point[])[]): boolean =>
  lines.some((points) => points.some((point) => overlap(growBox(box, -2), boxAround(point, 4, 8))))

type PlacedEvent = Placed & { readonly event: Event; readonly lane: number }

function placeEvents({ events, lanes }: Events, { x, y }: Frame): PlacedEvent[] {
  return events.flatMap((event) => {
    const lane = lanes.indexOf(event.lane)
    const height = event.text ? CIRCLE : DOT
    const box = boxAround([x(event.at), y(lane)], widthOf(event), height)
    return lane < 0 ? [] : [{ event, lane, box, radius: height / 2, name: event.lane }]
  })
}

function drawEvent(canvas: Canvas, figure: Events, { event, box, radius }: PlacedEvent): void {
  const { id, text = '', tone = text ? 'plain' : 'strong' } = event
  const matches = matchesFor(canvas, { text }, event.lane)
  drawBox(canvas, `event ${id}`, box, { text, tone }, matches, radius)
  const description = `Event ${nameOf(event)} of ${event.lane}: show the concurrent events`
  if (figure.selectable)
    canvas.sketch.targets.push({ type: 'choice', entity: id, label: text, description, box })
}

/** Draws the events and the messages. Returns whether every label found a place. */
function drawRun(
  canvas: Canvas,
  figure: Events,
  frame: Frame,
  borders: readonly Point[][],
): boolean {
  const { x, y, left, right } = frame
  const { sketch } = canvas
  const { lanes } = figure
  const events = placeEvents(figure, frame)
  const nodes = new Map<string, Placed>(events.map((each) => [each.event.id, each]))
  const latest = Math.max(0, ...events.map(({ box }) => box.x + box.width))
  const edges = figure.messages.map((message, i) => {
    const [source, lane] = [events.find(({ event }) => event.id === message.from), message.to]
    if (!source || nodes.has(lane) || !lanes.includes(lane)) return { bend: 0, ...message }
    const goal = lanes.indexOf(lane)
    const share = figure.goals?.get(message)
    const usual = message.lost || message.cut ? source.box.x + 30 : latest + 60
    const goalX = left + (share ?? 0) * (right - left)
    const reach = share === undefined ? usual : Math.max(source.box.x + 20, goalX)
    // In a Sandbox, the triangle under an event must not pass for the head of a lost message.
    const gap = message.lost ? 0.4 * (y(1) - y(0)) : 16
    const short = message.moving || message.cut ? 0 : Math.sign(source.lane - goal) * gap
    const tip: Point = [Math.min(right, reach), y(goal) + short]
    nodes.set(`tip ${i}`, { name: `${lane}, not arrived`, box: boxAround(tip, 1, 1), radius: 0 })
    const gaps = Math.max(1, Math.abs(source.lane - goal))
    return { bend: 0, ...canvas.live.withLateLabel(message), to: `tip ${i}`, gaps }
  })
  const routes = routesOf(canvas, nodes, edges).map((route) => aroundEvents(route, nodes))
  drawRoutes(canvas, routes)
  for (const each of events) drawEvent(canvas, figure, each)
  const boxes = events.map(({ box }) => box)
  const arrows = routes.map(({ points }) => points)
  // From the right, because arrows leave an event to the right and crowd its label to the left.
  const labelled = events
    .toReversed()
    .map(({ event: { id, label, lane: owner, at, tone, text }, lane, box }) => {
      if (!label) return true
      const sides = lane === lanes.length - 1 ? [1, -1] : [-1, 1]
      const reach = captionWidth(label) / 2
      // The timestamp of a named event must stay clearly nearer to it than to its neighbours.
      const isOwn = (dx: number): boolean =>
        !text ||
        events.every(
          (other) =>
            other.lane !== lane ||
            other.event.at === at ||
            Math.abs(x(other.event.at) - x(at) - dx) >= 1.5 * Math.abs(dx),
        )
      const free = [0, -reach, reach, -reach / 2, reach / 2]
        .filter(isOwn)
        .flatMap((dx) =>
          sides.map((side) =>
            captionBox(canvas, [x(at) + dx, y(lane) + side * (box.height / 2 + 13)], label),
          ),
        )
        .filter((place) => !boxes.some((other) => overlap(place, other)))
      const place = sketch.firstFree([...free.filter((each) => !isCrossed(each, arrows)), ...free])
      if (!place) return false
      const first = sketch.shapes.length
      drawCaption(canvas, `label ${id}`, place, { text: label, tone }, owner)
      // A label's background would be a hole in the shading, so it stays only where it hides a line.
      if (!isCrossed(place, [...arrows, ...borders])) sketch.shapes.splice(first, 1)
      return true
    })
  const lines = lanes.map((_, i) => ({ x: 0, y: y(i), width: right, height: 1 }))
  return labelRoutes(canvas, routes, [...boxes, ...lines]) && labelled.every(Boolean)
}
