/** What the Timeline and the Wire share: the time axis, the playhead and the placing of labels. */

import { scaleLinear } from 'd3-scale'
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import { type Axis, LINEAR, type Scale } from '../../../analysis/timeline/axis.ts'
import type { Look, TimeRange } from '../../../analysis/timeline/track.ts'
import { roughLength } from '../../../analysis/wording/numbers.ts'
import { clamp } from '../../../base/arithmetic.ts'
import { NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import type { Moment } from '../../drawing/picture/moment.ts'
import {
  along,
  type Box,
  boxAround,
  centreOf,
  overlap,
  type Point,
  type Sketch,
} from '../../drawing/picture/sketch.ts'
import { textWidth } from '../../drawing/picture/text.ts'
import { Layers, type Now } from './layers.ts'

export const MARGIN = 12
export const INDENT = 16
export const AXIS_HEIGHT = 26
export const LABEL_HEIGHT = 19
const NOT_TO_SCALE = 'not to scale'
export const TICK_GAP = 70
const CORNER_WIDTH = 86
/** A narrower fold has no room for its torn edges. */
const LEAST_FOLD = 24

export interface Plot {
  readonly sketch: Sketch
  readonly layers: Layers
  /** The instant that is laid out. */
  readonly moment: Moment
  readonly range: TimeRange
  /** The part of the range that has happened. */
  readonly past: TimeRange
  readonly left: number
  readonly right: number
  /** The arrows that labels should keep off. */
  readonly arrows: (readonly [from: Point, tip: Point])[]
  /** The signs of failure and the declared bars, which no other label may hide. */
  readonly signs: Box[]
  /** The filled bars, in which a label would leave a hole. */
  readonly filled: Box[]
  /** Times outside the range lie outside the plot. */
  readonly x: Scale
  readonly axis: Axis
  /** The place of a record within the plot. One that has not happened yet is at the playhead. */
  xOf(record: RecordIndex, now?: Now): number
}

export function plotOf(
  sketch: Sketch,
  moment: Moment,
  range: TimeRange,
  x: Scale,
  axis = LINEAR,
): Plot {
  const { trace } = moment.model
  const [left, right] = [x(range.from), x(range.to)]
  // Without a playhead, a bar that stopped before the edge would seem to have ended.
  const last = moment.show.isSaved ? range.to : 0
  const xOf = (record: RecordIndex, { prefix, time }: Now = moment): number =>
    clamp(x(record < prefix ? trace.time(record) : Math.max(time, last)), left, right)
  const past = { from: range.from, to: Math.min(range.to, moment.time) }
  const layers = new Layers(sketch, moment)
  return {
    sketch,
    layers,
    moment,
    range,
    past,
    left,
    right,
    arrows: [],
    signs: [],
    filled: [],
    x,
    axis,
    xOf,
  }
}

/** A band with torn edges, and above it the time that it stands for. */
function drawFold(
  { sketch, x, left, right }: Plot,
  { from, to }: TimeRange,
  top: number,
  bottom: number,
  isRelative: boolean,
): void {
  // Among times that begin with a plus sign, a fold's length must not look like another.
  const length = isRelative ? `(${roughLength(to - from)})` : `+${roughLength(to - from)}`
  const teeth = Math.floor((bottom - top - AXIS_HEIGHT + 6) / 12)
  const start = Math.max(left, x(from))
  const width = Math.min(right, x(to)) - start
  if (width < LEAST_FOLD) return
  const [down, up] = ['l4 6l-4 6'.repeat(teeth), 'l4 -6l-4 -6'.repeat(teeth)]
  sketch.path(`M${start + 8} ${top + AXIS_HEIGHT - 6}${down}h${width - 20}${up}Z`, {
    fill: 'sunken',
    stroke: 'line',
    weight: 1,
  })
  const [middle, room] = [start + width / 2, textWidth(length, 12)]
  const box = sketch.firstFree(
    [0, 6, 12].map((aside) => boxAround([middle + aside, top + 10], room, 12)),
  )
  if (box) sketch.text(centreOf(box), length, { size: 12, bold: true, anchor: 'middle' })
  sketch.say(`The axis skips ${roughLength(to - from)}`)
}

/** The axis shows the run's own clock, as the playback bar does, or else the time since `origin`. */
export function drawAxis(
  plot: Plot,
  all: readonly TimeRange[],
  top: number,
  bottom: number,
  origin?: number,
): void {
  const zero = origin ?? 0
  const { sketch, range, left, right, x } = plot
  const y = top + AXIS_HEIGHT - 4
  sketch.line([left, y], [right, y], { stroke: 'edge', weight: 1 })
  const folds = all.filter(({ from, to }) => range.from < to && from < range.to)
  for (const fold of folds) drawFold(plot, fold, top, bottom, origin !== undefined)
  for (const [i, from] of [range.from, ...folds.map(({ to }) => to)].entries()) {
    const to = folds[i]?.from ?? range.to
    if (to <= from) continue
    const [unit, ns] =
      to - zero >= 1e9 ? ['s', 1e9] : range.to - zero >= 1e6 ? ['ms', 1e6] : ['µs', 1e3]
    const scale = scaleLinear([(from - zero) / ns, (to - zero) / ns], [0, 1])
    const wanted = (x(to) - x(from)) / Math.min(110, (right - left) / 2)
    for (const tick of scale.ticks(wanted)) {
      const sign = origin === undefined || tick < 0 ? '' : '+'
      const place = x(zero + tick * ns)
      const text = `${sign}${scale.tickFormat(wanted, ',f')(tick)} ${unit}`
      const width = textWidth(text, 14)
      const middle: Point = [Math.min(place, sketch.width - width / 2 - 2), top + 10]
      sketch.line([place, y - 4], [place, bottom], { stroke: 'line', weight: 1 })
      if (sketch.firstFree([boxAround(middle, width + 6, 14)]))
        sketch.text(middle, text, { size: 14, ink: 'ink-2', anchor: 'middle' })
    }
  }
}

/**
 * Writes a tick’s time with three digits, or with enough to tell it from its neighbour, down to a microsecond. So
 * 1,134 ms is “1.13 s” if the next tick is 100 ms away, and “1.134 s” if it is 1 ms away.
 */
function tickText(time: number, apart: number): string {
  const [unit, ns] = time >= 1e9 ? ['s', 1e9] : time >= 1e6 ? ['ms', 1e6] : ['µs', 1e3]
  const digits = clamp(
    -Math.floor(Math.log10(Math.min(Math.max(apart, 1e3), time / 100) / ns)),
    0,
    6,
  )
  return time === 0 ? '0' : `${(time / ns).toFixed(digits)} ${unit}`
}

export interface Tick {
  readonly time: number
  /** Its text has enough digits to tell it from a time that is this far away. */
  readonly apart: number
}

/** Those that lie at least `gap` px after the one before. */
export function spacedOut<T extends Pick<Tick, 'time'>>(
  all: readonly T[],
  x: Scale,
  gap: number,
): T[] {
  const kept: T[] = []
  for (const each of all) {
    const last = kept.at(-1)
    if (!last || x(each.time) - x(last.time) >= gap) kept.push(each)
  }
  return kept
}

function ticksOfStep({ axis: { events = [] }, range, x, right, moment }: Plot): Tick[] {
  // In a session, the right corner says that the axis is not to scale.
  const last = chartKindOf(moment.model) === 'summary' ? x.invert(right - CORNER_WIDTH) : range.to
  const inView = events.filter((time) => range.from <= time && time <= last)
  return spacedOut(
    inView.map((time) => ({ time })),
    x,
    TICK_GAP,
  ).map(({ time }, i, all) => ({
    time,
    apart: Math.min(time - (all[i - 1]?.time ?? -Infinity), (all[i + 1]?.time ?? Infinity) - time),
  }))
}

/** An elastic axis names the times of events and the lengths of waits. Each appears when the cursor reaches it. */
export function drawElasticAxis(
  plot: Plot,
  top: number,
  bottom: number,
  ticks = ticksOfStep(plot),
): void {
  const { sketch, layers, left, right, x, axis, moment } = plot
  const y = top + AXIS_HEIGHT - 4
  const recordAt = (time: number): number => moment.model.trace.firstAt(time + 1) - 1
  layers.from(0, () => {
    sketch.line([left, y], [right, y], { stroke: 'edge', weight: 1, dashed: true })
    const style = { size: 12, ink: 'ink-3' }
    // A session's rows are close, so their list needs the left corner. On the right, it would cover the first row's labels.
    if (chartKindOf(moment.model) === 'summary')
      sketch.text([sketch.width - 2, top + 7], NOT_TO_SCALE, { ...style, anchor: 'end' })
    else sketch.text([MARGIN, top + 10], NOT_TO_SCALE, { ...style, room: left - MARGIN - 4 })
    sketch.say('The axis is not to scale')
  })
  for (const fold of axis.folds)
    layers.from(recordAt(fold.from), () => drawFold(plot, fold, top, bottom, false))
  const texts = ticks.map(({ time, apart }) => tickText(time, apart))
  for (const [i, { time }] of ticks.entries()) {
    const text = texts[i] ?? ''
    // Events within one microsecond have the same text.
    if (text === texts[i - 1]) continue
    const width = textWidth(text, 13)
    const middle: Point = [Math.max(left + width / 2 - 2, x(time)), top + 10]
    if (sketch.firstFree([boxAround(middle, width + 10, 14)]))
      layers.from(recordAt(time), () => {
        sketch.line([x(time), y - 4], [x(time), y + 4], { stroke: 'edge', weight: 1 })
        sketch.text(middle, text, { size: 13, ink: 'ink-2', anchor: 'middle' })
      })
  }
}

export function drawPlayhead(
  { layers, range, x, moment }: Plot,
  top: number,
  bottom: number,
): void {
  if (moment.show.isSaved) return
  layers.during({ at: 0, end: NONE }, (sketch, { time }) => {
    if (time >= range.from && time <= range.to)
      sketch.line([x(time), top + AXIS_HEIGHT - 8], [x(time), bottom], { stroke: 'ink', weight: 2 })
  })
}

/** A label, and then its shorter forms if it has any. */
export const formsOf = ({
  label,
  forms,
  shorter = [],
}: Pick<Look, 'label' | 'forms' | 'shorter'>): readonly string[] => forms ?? [label, ...shorter]

export const HEAD_COST = 3

/**
 * How much of the arrows a label would hide. A head costs 3, another message’s line 2 and its own line 0.2, so YES
 * would rather lie on its vote than on PREPARE.
 */
export function costOf({ arrows }: Plot, box: Box, own: readonly Point[]): number {
  const covers = ([x, y]: Point, by: number): boolean =>
    x > box.x - by && x < box.x + box.width + by && y > box.y - by && y < box.y + box.height + by
  const middle = box.y + box.height / 2
  return arrows.reduce((cost, [from, tip]) => {
    const crossing = along(from, tip, clamp((middle - from[1]) / (tip[1] - from[1] || 1), 0, 1))
    return (
      cost + (covers(tip, 5) ? HEAD_COST : covers(crossing, 0) ? (own.includes(tip) ? 0.2 : 2) : 0)
    )
  }, 0)
}

export type Label = Pick<Look, 'label' | 'tone' | 'forms' | 'shorter'> & {
  /** Another name for the written text, for a highlight that finds nothing else. */
  readonly textAlias?: string | undefined
  readonly matches?: readonly string[]
}

/** Writes the longest form of a label that fits the box. */
export function writeLabel(sketch: Sketch, box: Box, look: Label): void {
  const text = formsOf(look).find((form) => textWidth(form, box.height - 5) + 7 <= box.width)
  if (text)
    sketch.label(
      box,
      text,
      look.tone,
      look.matches,
      look.textAlias ? { alias: look.textAlias } : {},
    )
}

export function placeLabel(...[plot, look, places]: Parameters<typeof findPlace>): Box | undefined {
  const box = findPlace(plot, look, places)
  if (box) writeLabel(plot.sketch, box, look)
  return box
}

/**
 * Finds room for the longest possible form of a label. `places` gives its possible centres, the best first.
 * Each later place costs 0.05 more, and a filled bar under it costs 2. So the fifth place, if it is clear, costs 0.2,
 * and is preferred to a first one on another message’s line.
 */
export function findPlace(
  plot: Plot,
  look: Label,
  places: (width: number) => readonly Point[],
  ownTips: readonly Point[] = [],
  isAllowed: (box: Box) => boolean = () => true,
): Box | undefined {
  const { sketch, left } = plot
  for (const text of formsOf(look)) {
    const width = textWidth(text, LABEL_HEIGHT - 5) + 8
    const boxes = places(width).map(([x, y], i) => {
      const box = boxAround(
        [clamp(x, left + width / 2 - 8, sketch.width - width / 2 - 3), y],
        width,
        LABEL_HEIGHT,
      )
      const holes = plot.filled.filter((bar) => overlap(bar, box)).length
      return { ...box, cost: costOf(plot, box, ownTips) + 2 * holes + i / 20 }
    })
    const box = sketch.firstFree(
      boxes
        .filter((each) => isAllowed(each) && !plot.signs.some((sign) => overlap(sign, each)))
        .sort((a, b) => a.cost - b.cost)
        .map(({ cost: _, ...each }) => each),
    )
    if (box && text !== '') return box
  }
  return undefined
}

/** Says why no events are drawn. */
export function drawNote(plot: Plot, note: Pick<Look, 'label' | 'shorter'>, bottom: number): void {
  plot.sketch.say(note.label)
  placeLabel(plot, { ...note, tone: 'muted' }, () =>
    [1, 2, 3].map((line) => [plot.right, bottom - line * LABEL_HEIGHT + 9]),
  )
}
