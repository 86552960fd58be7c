/** Draws a chart, for the page and for a saved picture. As on a parameter's card, numbers give a plot, and choices or words give rows. */
import type { Plot } from '../../../analysis/lesson/figure.ts'
import { sum } from '../../../base/arithmetic.ts'
import type { Chart, ChartLine, Series } from '../../../many-runs/lab/chart.ts'
import { withUnit, xWords } from '../../../many-runs/lab/chart-words.ts'
import { unitOfMetric } from '../../../many-runs/lab/plot-plan.ts'
import { detailsOf, type SweepPoint } from '../../../many-runs/lab/sweep.ts'
import { drawPlot, legendHeight } from '../../drawing/picture/figures/plot.ts'
import { type Box, boxAround, type Sketch } from '../../drawing/picture/sketch.ts'
import { textWidth } from '../../drawing/picture/text.ts'
import { seriesTone, TONES } from '../../drawing/picture/tones.ts'
import { pointWords } from './point-words.ts'

/** Where a point can be selected. */
export interface Target {
  readonly box: Box
  readonly line: ChartLine
  readonly point: SweepPoint
}

export interface Drawing {
  /** Its height if a plot's axes take `plotHeight`. Rows take what they need. */
  height(width: number, plotHeight: number): number
  draw(sketch: Sketch, box: Box): Target[]
}

const TARGET_SIZE = 24
const ROW = 38
const HEADING = 26
/** In a wider row, the eye would lose the way from a value to its result. */
const WIDEST_ROW = 680

function figureOf({ x, metric, references }: Chart, series: readonly Series[]): Plot {
  const simulated: Plot['series'] = series.map(({ line, points }) => ({
    label: line.name,
    dots: true,
    points: points.map((point) => [Number(point.x), point.spread?.mean ?? 0]),
    details: points.map(detailsOf),
  }))
  const given: Plot['series'] = references.map(({ name, kind, points }) => ({
    label: name,
    ...(kind === 'formula' ? { tone: 'pending' } : { tone: 'strong', crosses: true, dots: true }),
    points: points.map((point) => [point.x, point.y]),
  }))
  // The axis has the values that are still to come too, so that it stands still.
  const xs = series.flatMap(({ line }) => line.values.map(Number))
  return {
    type: 'plot',
    legend: series.some(({ line }) => line.name !== ''),
    x: {
      label: withUnit(x.label, x.unit),
      doubling: x.doubling,
      min: Math.min(...xs),
      max: Math.max(...xs),
      whole: xs.every(Number.isInteger),
    },
    y: { label: withUnit(metric.label, unitOfMetric(metric)) },
    series: [...simulated, ...given],
  }
}

function plotDrawing(chart: Chart, series: readonly Series[]): Drawing {
  const figure = figureOf(chart, series)
  return {
    height: (width, plotHeight) => plotHeight + legendHeight(figure, width),
    draw(sketch, box) {
      const place = drawPlot({ sketch, box }, figure)
      return series.flatMap(({ line, points }) =>
        points.map((point) => {
          const centre = place?.([Number(point.x), point.spread?.mean ?? 0]) ?? [0, 0]
          return { line, point, box: boxAround(centre, TARGET_SIZE, TARGET_SIZE) }
        }),
      )
    },
  }
}

/** The value and its result stand above a bar, of which `largest` would fill the row. */
function drawRow(
  sketch: Sketch,
  { x: axis, metric }: Chart,
  { box: { x, y, width }, point }: Target,
  { colour, largest }: { readonly colour: string; readonly largest: number },
): void {
  const { range, hollow, failed, warned, note } = detailsOf(point)
  const ink = failed ? 'loss-ink' : warned ? 'timer-ink' : 'ink'
  const result = pointWords(metric, point) + (note ? ` (${note})` : '')
  const room = Math.min(width * 0.55, textWidth(result, 14))
  const label = `${failed ? '✕ ' : ''}${warned ? '! ' : ''}${xWords(axis, point.x)}`
  sketch.text([x, y + 10], label, { size: 14, ink, room: width - room - 12 })
  sketch.text([x + width, y + 10], result, { size: 14, ink, bold: true, anchor: 'end', room })
  if (!point.spread) return
  const lengthOf = (value: number): number => (width * Math.max(0, value)) / largest
  const stroke = failed ? 'loss' : colour
  const bar = { x, y: y + 21, width: lengthOf(point.spread.mean), height: 8 }
  sketch.rect(bar, { stroke, fill: hollow ? 'surface' : stroke }, 0)
  const [least, most] = [x + lengthOf(range[0]), x + lengthOf(range[1])]
  if (least < most) sketch.path(`M${least} ${y + 19}v12m0 -6H${most}m0 -6v12`, { stroke: 'ink' })
}

function rowsDrawing(chart: Chart, series: readonly Series[]): Drawing {
  const spreads = series.flatMap(({ points }) => points.flatMap(({ spread }) => spread ?? []))
  const largest = Math.max(0, ...spreads.map(({ max }) => max)) || 1
  const heights = series.map(({ line, points }) => (line.name ? HEADING : 0) + points.length * ROW)
  return {
    height: () => HEADING + sum(heights),
    draw(sketch, { x, y, width: whole }) {
      const width = Math.min(whole - 2, WIDEST_ROW)
      const style = { ink: 'ink-2', room: width / 2 - 6 }
      sketch.text([x, y + 8], chart.x.label, style)
      sketch.text([x + width, y + 8], chart.metric.label, { ...style, anchor: 'end' })
      return series.flatMap(({ line, points }, i) => {
        const top = y + HEADING + sum(heights.slice(0, i))
        const { stroke, ink } = TONES[seriesTone(i)]
        sketch.text([x, top + 12], line.name, { size: 14, bold: true, ink, room: width })
        return points.map((point, row) => {
          const box = { x, y: top + (line.name ? HEADING : 0) + row * ROW, width, height: ROW - 2 }
          drawRow(sketch, chart, { box, line, point }, { colour: stroke, largest })
          return { box, line, point }
        })
      })
    },
  }
}

export function drawingOf(chart: Chart, series: readonly Series[]): Drawing {
  const hasWords = series.some(({ points }) =>
    points.some(({ values }) => values.some((value) => typeof value === 'string')),
  )
  return hasWords || chart.x.parameter?.kind === 'choice'
    ? rowsDrawing(chart, series)
    : plotDrawing(chart, series)
}
