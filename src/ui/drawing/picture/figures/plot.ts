/** Line plots, in lessons and in the lab. */

import { type ScaleContinuousNumeric, scaleLinear, scaleLog } from 'd3-scale'
import { curveLinear, curveStepAfter, line } from 'd3-shape'
import type { Plot, Tone } from '../../../../analysis/lesson/figure.ts'
import { figure } from '../../../../analysis/wording/numbers.ts'
import { clamp, distinctAscending } from '../../../../base/arithmetic.ts'
import { type Box, boxAround, centreOf, type Point, type Sketch } from '../sketch.ts'
import { textWidth, widest } from '../text.ts'
import { seriesTone, TONES } from '../tones.ts'
import { AXIS_HEIGHT, type Canvas, drawMarker, drawXAxis } from './parts.ts'

/** A plot of many runs has no highlights and no live machines. */
type PlotCanvas = Pick<Canvas, 'sketch' | 'box'> & Partial<Canvas>
type Scale = ScaleContinuousNumeric<number, number>
type Series = Plot['series'][number] & { readonly tone: Tone; readonly symbol: string }

/** The least and greatest value that an axis has to show. */
export function extentOf(plot: Plot, name: 'x' | 'y'): Point {
  const { min, max, markers = [] } = plot[name]
  const values = [
    ...plot.series.flatMap(({ points }) => points.map((point) => point[name === 'x' ? 0 : 1])),
    ...markers.map(({ at }) => at),
    ...(name === 'y' ? plot.series : []).flatMap(({ details = [] }) =>
      details.flatMap(({ range }) => range),
    ),
  ]
  const low = min ?? values.reduce((a, b) => Math.min(a, b), 0)
  return [low, max ?? values.reduce((a, b) => Math.max(a, b), low)]
}

/** A circle, a square, two triangles and a diamond, so that lines differ in more than colour. */
const SYMBOLS = [
  'm-4 0a4 4 0 1 0 8 0a4 4 0 1 0 -8 0',
  'm-4 -4h8v8h-8z',
  'm0 -5l5 9h-10z',
  'm0 5l5 -9h-10z',
  'm0 -5l5 5l-5 5l-5 -5z',
]
const SYMBOL_ROOM = 12

const CROSS = 'm-7 0h14m-7 -7v14'
const FAILURE_CROSS = 'm-7 -7l14 14m0 -14l-14 14'
const EXCLAMATION_MARK = 'm10 -18v8m0 2.5v2.5'
const LEGEND_LINE = 22

function scaleOf([min, max]: Point, range: Point): Scale {
  return scaleLinear([min, max > min ? max : min + 1], range)
    .nice()
    .clamp(true)
}

function linearAxisOf(plot: Plot, range: Point): { x: Scale; ticks?: readonly number[] } {
  const x = scaleOf(extentOf(plot, 'x'), range)
  return plot.x.whole
    ? { x, ticks: x.ticks((range[1] - range[0]) / 90).filter(Number.isInteger) }
    : { x }
}

function xAxisOf(plot: Plot, range: Point): { x: Scale; ticks?: readonly number[] } {
  const { doubling } = plot.x
  const xs = plot.series.flatMap(({ points }) => (doubling ? points.map(([x]) => x) : []))
  const ticks = distinctAscending(xs)
  const [first = 0, last = 0] = [ticks[0], ticks.at(-1)]
  return first > 0 && last > first
    ? { x: scaleLog([first, last], range), ticks }
    : linearAxisOf(plot, range)
}

function drawSymbol(sketch: Sketch, at: Point, { tone, symbol }: Series, hollow = false): void {
  const { stroke } = TONES[tone]
  const paint =
    symbol === CROSS
      ? { stroke, weight: 2 }
      : hollow
        ? { stroke, fill: 'surface' }
        : { fill: stroke }
  sketch.path(`M${at.join(' ')}${symbol}`, paint)
}

/** Each entry's place, relative to the legend's corner. */
function legendPlaces({ series, legend }: Plot, width: number): Point[] {
  let [x, y] = [0, 0]
  return (legend ? series : []).map(({ label }) => {
    const needed = textWidth(label, 13) + 56
    if (x > 0 && x + needed > width) [x, y] = [0, y + LEGEND_LINE]
    x += needed
    return [x - needed, y]
  })
}

export const legendHeight = (plot: Plot, width: number): number =>
  (legendPlaces(plot, width).at(-1)?.[1] ?? -LEGEND_LINE) + LEGEND_LINE

function drawLegend(sketch: Sketch, plot: Plot, series: readonly Series[], box: Box): void {
  legendPlaces(plot, box.width).forEach(([dx, dy], i) => {
    const [each, x, y] = [series[i] as Series, box.x + dx, box.y + dy + LEGEND_LINE - 6]
    const { stroke, dashed } = TONES[each.tone]
    if (!each.crosses) sketch.line([x, y], [x + 30, y], { stroke, dashed, weight: 2.25 })
    if (each.dots) drawSymbol(sketch, [x + 15, y], each)
    sketch.text([x + 36, y], each.label, { ink: 'ink-2', room: box.width - 36 })
  })
}

/** Returns where a point of the data is drawn, or nothing if the plot lacks room. */
export function drawPlot(whole: PlotCanvas, plot: Plot): ((point: Point) => Point) | undefined {
  const { sketch } = whole
  const labels = widest(plot.legend ? [] : plot.series.map(({ label }) => label), 14) + 8
  if (whole.lacks?.(Math.max(300, labels / 0.36), 230)) return undefined
  const height = whole.box.height - 24 - legendHeight(plot, whole.box.width)
  const box = { ...whole.box, y: whole.box.y + 24, height }
  const bottom = box.y + box.height - AXIS_HEIGHT - 16
  const y = scaleOf(extentOf(plot, 'y'), [bottom, box.y])
  const ticks = y.ticks(Math.max(2, (bottom - box.y) / 55))
  const left = box.x + widest(ticks.map(figure), 12) + 8
  const labelRoom = Math.min(box.width * 0.45, labels + SYMBOL_ROOM)
  const right = box.x + box.width - labelRoom - 6
  const { x, ticks: xTicks } = xAxisOf(plot, [left, right])
  sketch.text([box.x, box.y - 18], plot.y.label, { ink: 'ink-2' })
  sketch.text([(left + right) / 2, bottom + AXIS_HEIGHT + 9], plot.x.label, {
    ink: 'ink-2',
    anchor: 'middle',
  })
  for (const tick of ticks) {
    sketch.line([left, y(tick)], [right, y(tick)], { stroke: 'line', weight: 1 })
    sketch.text([left - 6, y(tick)], figure(tick), { size: 12, ink: 'ink-2', anchor: 'end' })
  }
  drawXAxis({ ...whole, box }, x, bottom, figure, xTicks)
  const place = (point: Point): Point => [x(point[0]), y(point[1])]
  const series = plot.series.map((each, i) => ({
    ...each,
    tone: each.tone ?? seriesTone(i),
    symbol: each.crosses ? CROSS : (SYMBOLS[i % SYMBOLS.length] as string),
  }))
  for (const each of series) drawLine(whole, each, place)
  drawPoints(whole, plot, series, place, labelRoom)
  drawLegend(sketch, plot, series, { ...box, y: box.y + height })
  const [{ markers: upright = [] }, { markers: level = [] }] = [plot.x, plot.y]
  for (const each of upright) drawMarker(whole, each, [x(each.at), bottom], [x(each.at), box.y])
  for (const each of level) drawMarker(whole, each, [left, y(each.at)], [right, y(each.at)])
  sketch.drawn.push(plot)
  return place
}

function drawLine(
  { sketch, highlights }: PlotCanvas,
  { points, stepped, tone, label, crosses, details = [] }: Series,
  place: (point: Point) => Point,
): void {
  const { stroke, dashed } = TONES[tone]
  const path = line<Point>().curve(stepped ? curveStepAfter : curveLinear)
  const weight = highlights?.ofName(label).length ? 4 : 2.25
  path.defined((_, i) => !details[i]?.missing)
  if (!crosses) sketch.path(path(points.map(place)) ?? '', { stroke, dashed, weight })
  details.forEach(({ range: [least, most] }, i) => {
    const at = points[i]?.[0] ?? 0
    const [[x, low], [, high]] = [place([at, least]), place([at, most])]
    if (least < most) sketch.path(`M${x - 4} ${low}h8m-4 0V${high}m-4 0h8`, { stroke })
  })
}

function drawPoint(canvas: PlotCanvas, [x, y]: Point, series: Series, index: number): void {
  const { sketch } = canvas
  const { hollow, failed, warned, missing, note } = series.details?.[index] ?? {}
  if (failed) sketch.path(`M${x} ${y}${FAILURE_CROSS}`, { stroke: 'loss', weight: 2 })
  if (!missing) drawSymbol(sketch, [x, y], series, hollow)
  if (warned) sketch.path(`M${x} ${y}${EXCLAMATION_MARK}`, { stroke: 'timer-ink', weight: 2.5 })
  if (!note) return
  const width = textWidth(note, 12, false)
  const centre = clamp(x, width / 2, sketch.width - width / 2 - 1)
  // Where points lie close together, their notes are stacked towards the middle of the plot.
  const inwards = y > centreOf(canvas.box)[1] ? -1 : 1
  const further = [32, 47, 62, 77, 92].map((dy) => inwards * dy)
  const box = sketch.firstFree(
    [...(warned ? [17, -28] : [-17, 17]), ...further].map((dy) =>
      boxAround([centre, y + dy], width, 12),
    ),
  )
  const ink = failed ? 'loss-ink' : 'ink'
  if (!box) return
  // An error bar must not run through the note.
  sketch.rect(box, { fill: 'surface' }, 0)
  sketch.text(centreOf(box), note, { size: 12, ink, anchor: 'middle' })
}

function drawPoints(
  canvas: PlotCanvas,
  plot: Plot,
  series: readonly Series[],
  place: (point: Point) => Point,
  labelRoom: number,
): void {
  const { sketch, highlights, live } = canvas
  const lastOf = ({ points }: Series): number => points.at(-1)?.[1] ?? 0
  for (const each of plot.legend ? series : series.toSorted((a, b) => lastOf(b) - lastOf(a))) {
    const { points, label, tone, dots } = each
    const last = points.at(-1)
    if (!last) continue
    const marked = dots ? points : plot.legend ? [] : [last]
    for (const [i, point] of marked.entries()) drawPoint(canvas, place(point), each, i)
    const [x, y] = place(last)
    const width = Math.min(labelRoom - SYMBOL_ROOM, textWidth(label, 14) + 8)
    const box = sketch.firstFree(
      [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6, -6].map((row) =>
        boxAround([x + 6 + SYMBOL_ROOM + width / 2, y + 20 * row], width, 19),
      ),
    )
    if (box && label && !plot.legend) {
      sketch.label(box, label, tone, highlights?.ofName(label))
      live?.place(label, box)
      // A label that had to move repeats the symbol of its line.
      if (Math.abs(centreOf(box)[1] - y) > 1)
        drawSymbol(sketch, [box.x - 6, centreOf(box)[1]], each)
    }
  }
}
