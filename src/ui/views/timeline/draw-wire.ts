/** The Wire of one run: time runs across, and position on the cable runs down. */

import { type ScaleLinear, scaleLinear } from 'd3-scale'
import { rivalOf } from '../../../analysis/inside/frame-events.ts'
import { type Level, levelName } from '../../../analysis/inside/level.ts'
import { carriedLook } from '../../../analysis/inside/message.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { messagesOf } from '../../../analysis/timeline/lane-tracks.ts'
import { carriedArrow, transmissionLook } from '../../../analysis/timeline/run-tracks.ts'
import { spansIn, withDetail } from '../../../analysis/timeline/track.ts'
import { MOST_SIGNALS } from '../../../analysis/wire/pages.ts'
import { clipPolygon, clipToMetres, type Polygon } from '../../../analysis/wire/polygons.ts'
import { acrossNs } from '../../../analysis/wire/signal.ts'
import {
  cableOf,
  collisionPointsOf,
  firstCollisionOf,
  onNetwork,
  overlapsOf,
  signalsOf,
  transmissionsSince,
  type WireSignal,
} from '../../../analysis/wire/signals.ts'
import { tapTracks } from '../../../analysis/wire/tap-events.ts'
import { count, metresWords } from '../../../analysis/wording/numbers.ts'
import { clamp } from '../../../base/arithmetic.ts'
import { cached } from '../../../base/cached.ts'
import { groupBy } from '../../../base/group-by.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { networkOf } from '../../../simulation/trace/networks.ts'
import type { HostSetup } from '../../../simulation/trace/setup.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'
import { boxAround, type Point, pathThrough } from '../../drawing/picture/sketch.ts'
import { TONES } from '../../drawing/picture/tones.ts'
import { labelBeside, labelInside } from './bar-labels.ts'
import { type Bar, drawStack, stackOf } from './bars.ts'
import {
  AXIS_HEIGHT,
  drawNote,
  drawPlayhead,
  formsOf,
  LABEL_HEIGHT,
  MARGIN,
  type Plot,
  placeLabel,
} from './plot.ts'
import { type DrawnSignal, labelSignals, MOST_LABELLED, type TapRoom } from './signal-labels.ts'

/** With more, a frame that contends for the cable has rows only for the contenders. */
const FEW_TAPS = 8
/** With more contenders, only the sender and those whose signals it detects have rows. */
const FEW_RIVALS = 5

/** Its domain is the part of the cable that is drawn. */
type Position = ScaleLinear<number, number>

/** The machines of other networks have no tap on the cable. */
const onOwnCable = cached((model: LessonModel): LessonModel => {
  const { setup } = model
  return setup.networks
    ? { ...model, setup: onNetwork(setup, networkOf(setup, setup.cable.entity)) }
    : model
})

const tracksOfRun = cached((model: LessonModel) =>
  tapTracks(model, { at: 0, end: model.trace.length }),
)

function outlineOf({ past, x }: Plot, y: Position, polygon: Polygon): string {
  const metres = y.domain()
  const drawn = clipToMetres(polygon, metres[0] ?? 0, metres.at(-1) ?? 0)
  const corners = clipPolygon(drawn, past.from, past.to).flatMap((value, i, all): Point[] =>
    i % 2 ? [] : [[x(value), y(all[i + 1] ?? 0)]],
  )
  return corners.length < 3 ? '' : `${pathThrough(...corners)}Z`
}

/** Beside the step's own messages, the traffic that it hides has neither a colour nor a label. */
function withLooks(
  plot: Plot,
  signals: readonly WireSignal[],
  y: Position,
  whole: LessonModel,
  level?: Level,
): DrawnSignal[] {
  const { model, prefix, highlights } = plot.moment
  const hasSubject =
    !level &&
    spansIn(model.trace, messagesOf(model), plot.range, MOST_SIGNALS).some(
      ({ entity }) => model.trace.typeOf(entity) === EntityType.frame,
    )
  const lookOf = whole.whole ? carriedLook : transmissionLook
  const lastAttempt = signals.findLast(({ frame }) => !isOtherFrame(whole.trace, level, frame))
  return signals.flatMap((signal) => {
    const { open, frame, host, polygons } = signal
    const path = polygons.map((polygon) => outlineOf(plot, y, polygon)).join('')
    if (path === '') return []
    const look = lookOf(whole.whole ?? whole, open, prefix)
    const [{ label, tone }, forms] = [look, formsOf(look)]
    const matches = highlights.of(label, host.name)
    const isHidden = hasSubject
      ? matches.length === 0 && !carriedArrow(model, open)
      : isOtherFrame(whole.trace, level, frame)
    const isLabelled = level?.kind === 'frame' ? signal === lastAttempt : !isHidden
    return { ...signal, path, label, forms, matches, isLabelled, tone: isHidden ? 'muted' : tone }
  })
}

/** Draws the signals, their overlaps and the points at which they collide. Returns a function that labels them. */
function drawSignals(
  plot: Plot,
  signals: readonly WireSignal[],
  { y, roomOf }: Taps,
  whole: LessonModel,
  level?: Level,
): () => void {
  const { sketch, past, x } = plot
  const { cable } = whole.setup
  const drawn = withLooks(plot, signals, y, whole, level)
  for (const [tone, alike] of groupBy(drawn, (signal) => signal.tone))
    sketch.path(alike.map(({ path }) => path).join(''), TONES[tone])
  const isFrame = level?.kind === 'frame'
  const attempts = signals.filter(({ frame }) => !isOtherFrame(whole.trace, level, frame))
  const colliding = isFrame
    ? attempts.map((own) => firstCollisionOf(own, signals, cable))
    : [signals]
  const overlaps = colliding.flatMap((each) => overlapsOf(each, acrossNs(cable)))
  for (const overlap of overlaps.slice(0, MOST_SIGNALS))
    sketch.path(outlineOf(plot, y, overlap), TONES.loss)
  const meets = colliding
    .flatMap((each) => collisionPointsOf(each, cable).slice(0, isFrame ? 1 : undefined))
    .filter(({ time }) => time >= past.from && time <= past.to)
  plot.signs.push(...meets.map(({ time, metre }) => boxAround([x(time), y(metre)], 12, 12)))

  sketch.say(
    `${count(drawn.length, 'signal')} and ${count(meets.length, 'collision point')} in view`,
  )
  return () => {
    for (const { time, metre } of meets) sketch.cross([x(time), y(metre)])
    for (const { time, metre } of level && meets.length > 1 ? [] : meets.slice(-4))
      placeLabel(plot, { label: `collision at ${metresWords(metre, 0)}`, tone: 'loss' }, (width) =>
        [0, -22, 22, -44, 44].flatMap((dy) =>
          [-1, 1].map((side): Point => [x(time) + side * (width / 2 + 10), y(metre) + dy]),
        ),
      )
    labelSignals(plot, whole.whole ?? whole, drawn, roomOf)
  }
}

function drawCable(plot: Plot, y: Position): void {
  const { sketch, left, right, past, x, moment } = plot
  const { repeaters = [], partitions } = cableOf(moment.model)
  for (const metre of repeaters) {
    sketch.line([left, y(metre)], [right, y(metre)], { stroke: 'edge', weight: 1, dashed: true })
    placeLabel(plot, { label: 'repeater', tone: 'muted' }, () => [[right, y(metre) - 11]])
  }
  for (const { metre, from, to } of partitions) {
    if (from > past.to || to < past.from) continue
    const [start, end] = [x(Math.max(from, past.from)), x(Math.min(to, past.to))]
    sketch.line([start, y(metre)], [end, y(metre)], { stroke: 'loss', weight: 3, dashed: true })
    placeLabel(plot, { label: 'cable cut', tone: 'loss' }, (width) => [
      [start + width / 2, y(metre) - 13],
    ])
  }
}

/**
 * Moves rows apart until neighbours are `pitch` from each other, and keeps them above `bottom`.
 * With a pitch of 22, rows that belong at 100, 105 and 200 px stand at 100, 122 and 200.
 */
function spread(wanted: readonly number[], pitch: number, bottom: number): number[] {
  const order = [...wanted.keys()].sort((a, b) => (wanted[a] ?? 0) - (wanted[b] ?? 0))
  const placed = [...wanted]
  let least = Number.NEGATIVE_INFINITY
  for (const [rank, i] of order.entries()) {
    placed[i] = clamp(wanted[i] ?? 0, least, bottom - (order.length - 1 - rank) * pitch)
    least = (placed[i] ?? 0) + pitch
  }
  return placed
}

interface Taps {
  readonly y: Position
  readonly middles: readonly number[]
  readonly pitch: number
  roomOf(signal: WireSignal): TapRoom
}

/** The cable is drawn only as far as it has a tap, a repeater or a cut, so that the rows use the height. */
function usedMetres(model: LessonModel, hosts: readonly HostSetup[]): [from: number, to: number] {
  const { repeaters = [], partitions } = cableOf(model)
  const used = [...repeaters, ...[...hosts, ...partitions].map(({ metre }) => metre)]
  const [from, to] = [Math.min(...used), Math.max(...used)]
  return from < to ? [from, to] : [0, model.setup.cable.metres]
}

/** Close taps are moved apart, and the cable stretches with them, so that a signal begins on its sender's row. */
function placeTaps(
  hosts: readonly HostSetup[],
  [from, to]: readonly [number, number],
  highest: number,
  lowest: number,
): Taps {
  const even = scaleLinear([from, to], [highest, lowest])
  const pitch = Math.min(22, (lowest - highest) / Math.max(1, hosts.length - 1))
  const middles = spread(
    hosts.map(({ metre }) => even(metre)),
    pitch,
    lowest,
  )
  const places = new Map([
    [from, highest],
    [to, lowest],
  ])
  for (const [i, { metre }] of hosts.entries()) places.set(metre, middles[i] ?? 0)
  const known = [...places].sort(([a], [b]) => a - b)
  const y = scaleLinear(
    known.map(([metre]) => metre),
    known.map(([, place]) => place),
  )
  const roomOf = ({ host }: WireSignal): TapRoom => {
    const own = middles[hosts.indexOf(host)] ?? y(host.metre)
    const previous = Math.max(highest - LABEL_HEIGHT, ...middles.filter((each) => each < own))
    const next = Math.min(lowest + LABEL_HEIGHT, ...middles.filter((each) => each > own))
    return { y: own, above: (own - previous) / 2, below: (next - own) / 2 }
  }
  return { y, middles, pitch, roomOf }
}

/** Inside a frame, only its own attempts and collisions have a colour and a label. */
const isOtherFrame = (trace: Trace, level: Level | undefined, entity: number): boolean =>
  level?.kind === 'frame' &&
  level.name !== levelName('frame', trace.nameOf(trace.within(entity, EntityType.frame)))

/**
 * In a level, the machines that neither take part nor transmit have no row. A frame among more than eight keeps only
 * its contenders, and of more than five contenders only those that it collides with.
 * So if 20 stations contend, and a frame of A collides with B’s and then with C’s, the rows are A, B and C.
 */
function hostsOf({ range }: Plot, whole: LessonModel, level?: Level): readonly HostSetup[] {
  const { trace, setup } = whole
  const opens = level ? transmissionsSince(whole, range.from, trace.firstAt(range.to)) : []
  if (!level || opens.length > MOST_SIGNALS) return setup.hosts
  const senders = new Set(signalsOf(whole, opens, range.from).map(({ host }) => host))
  const takesPart = ({ entity }: HostSetup): boolean => level.hosts.includes(entity)
  const all = setup.hosts.filter((host) => senders.has(host) || takesPart(host))
  const rivals = all.filter((host) => senders.has(host) && takesPart(host))
  if (level.kind !== 'frame' || all.length <= FEW_TAPS || rivals.length <= 1) return all
  const named = level.events
    .filter(({ at }) => trace.kind(at) === Kind.collision)
    .flatMap(({ at }) => [level.hosts[0], rivalOf(trace, at)])
  const isCrowd = rivals.length > FEW_RIVALS && named.length > 0
  return isCrowd ? all.filter(({ entity }) => named.includes(entity)) : rivals
}

function nameCable(plot: Plot, top: number): void {
  const label = 'Only the first Ethernet is shown'
  placeLabel(plot, { label, tone: 'muted' }, () => [[plot.right, top + AXIS_HEIGHT + 8]])
}

type TapRow = [states: Bar[], events: Bar[]]

function labelEvents(
  plot: Plot,
  rows: readonly TapRow[],
  middles: readonly number[],
  level?: Level,
): void {
  const { trace } = plot.moment.model
  const events = rows.map(([, own]) =>
    own.filter(({ at }) => !isOtherFrame(trace, level, trace.entity(at))),
  )
  if (events.flat().length <= MOST_LABELLED / 2)
    for (const [i, own] of events.entries()) {
      // Between close taps, a label would seem to belong to the neighbour. A sender's own row is full.
      const isClose = middles.some(
        (other, n) => n !== i && Math.abs(other - (middles[i] ?? 0)) < 1.7 * LABEL_HEIGHT,
      )
      labelBeside(plot, own, level && isClose && rows[i]?.[0].length === 0 ? own : undefined)
    }
}

export function drawWire(
  plot: Plot,
  model: LessonModel,
  top: number,
  bottom: number,
  level?: Level,
): void {
  const { sketch, left, right, past, moment } = plot
  const whole = onOwnCable(model)
  const { trace, setup } = whole
  const hosts = hostsOf(plot, whole, level)
  const taps = placeTaps(hosts, usedMetres(whole, hosts), top + AXIS_HEIGHT + 24, bottom - 24)
  const { y, middles, pitch } = taps
  const opens = transmissionsSince(
    whole,
    past.from,
    Math.min(moment.prefix, trace.firstAt(past.to + 1)),
  )
  const isDense = opens.length > MOST_SIGNALS
  const writeLabels = drawSignals(
    plot,
    isDense ? [] : signalsOf(whole, opens, past.from),
    taps,
    whole,
    level,
  )

  // A level reads only its own part of a long session.
  const inView = { at: trace.firstAt(past.from), end: trace.firstAt(plot.range.to + 1) }
  const tracksOf = level && !isDense ? tapTracks(whole, inView) : tracksOfRun(whole)
  const height = Math.max(2, pitch - 5)
  const rows = hosts.map((host, i): TapRow => {
    const middle = middles[i] ?? 0
    sketch.line([left, middle], [right, middle], { stroke: 'line-strong', weight: 1 })
    const name = `${host.name} · ${metresWords(host.metre, 0)}`
    if (sketch.firstFree([{ x: MARGIN, y: middle - 7, width: 20, height: 14 }]))
      sketch.text([MARGIN, middle], left > 100 ? name : host.name, {
        size: 14,
        bold: true,
        room: left - MARGIN - 6,
      })
    const tracks = tracksOf(host)
    const [states, events] = [stackOf(plot, tracks.states), stackOf(plot, tracks.events)]
    return [
      drawStack(plot, states, middle, height),
      events.spans ? drawStack(plot, events, middle, height + 5) : [],
    ]
  })
  drawPlayhead(plot, top, bottom)
  if (isDense)
    drawNote(
      plot,
      withDetail(`About ${count(opens.length, 'signal')}`, 'zoom in to see each one'),
      bottom,
    )
  if (setup.networks && level?.kind !== 'frame') nameCable(plot, top)
  drawCable(plot, y)
  for (const [states] of rows) labelInside(plot, states)
  labelEvents(plot, rows, middles, level)
  // An interface's bars tell which signals are its own.
  plot.filled.push(...rows.flat(2).map(({ box }) => box))
  writeLabels()
}
