/** Draws a figure under its title, as large as its panel allows. */
import { chartKindOf } from '../../../../analysis/lesson/chart-kind.ts'
import type { Figure } from '../../../../analysis/lesson/figure.ts'
import { wrap } from '../machines/card-size.ts'
import type { Moment } from '../moment.ts'
import { type Box, Sketch } from '../sketch.ts'
import { textWidth } from '../text.ts'
import { drawBars } from './charts.ts'
import { drawCode } from './code.ts'
import { drawEvents } from './events.ts'
import { drawGraph, hasFixedPlaces } from './graph.ts'
import { drawLayers } from './layers.ts'
import { LiveShapes } from './live-shapes.ts'
import { drawMessage } from './message.ts'
import type { Canvas } from './parts.ts'
import { drawPlot } from './plot.ts'
import { drawRing } from './ring.ts'
import { fitRules } from './rules.ts'
import { drawSets } from './sets.ts'
import { drawSlots } from './slots.ts'
import { drawGrid, drawTable } from './tables.ts'
import { drawGantt, drawSpaceTime } from './timed.ts'

/** The rules have no title, and are fitted by their own code. */
type Titled = Exclude<Figure, { type: 'rules' }>

const KINDS: {
  readonly [T in Titled['type']]: (canvas: Canvas, figure: Figure & { type: T }) => void
} = {
  table: drawTable,
  grid: drawGrid,
  gantt: drawGantt,
  bars: drawBars,
  plot: drawPlot,
  graph: drawGraph,
  events: drawEvents,
  ring: drawRing,
  'space-time': drawSpaceTime,
  slots: drawSlots,
  sets: drawSets,
  layers: drawLayers,
  message: drawMessage,
  code: drawCode,
}

/** Few steps, so that a figure keeps its size while its contents change a little. */
const SCALES = [2, 1.75, 1.5, 1.3, 1.15, 1, 0.9, 0.8, 0.7, 0.6, 0.5, 0.4]
const SMALLEST_LEGIBLE = 0.7
/** On a phone, a title takes a second line before it gets smaller than this. */
const LEAST_TITLE = 13

/** A structure is always drawn whole. The other kinds squeeze their rows or leave some out. */
const isStructure = (figure: Figure): boolean =>
  figure.type === 'graph'
    ? hasFixedPlaces(figure)
    : ['events', 'ring', 'slots', 'sets', 'layers', 'message', 'code'].includes(figure.type)

function attempt(
  moment: Moment,
  figure: Titled,
  panel: Box,
  scale: number,
  isLast: boolean,
): Sketch | undefined {
  const sketch = new Sketch(panel.width / scale, panel.height / scale)
  // A session's picture is low, and its tab already names the figure.
  const isLow = chartKindOf(moment.model) !== 'lesson'
  const lines = moment.grows
    ? wrap(figure.title, panel.width - 28, LEAST_TITLE * Math.max(1, scale))
    : [figure.title]
  const [margin, top] = [14 / scale, (isLow && !lines[1] ? 28 : 40) / scale]
  const titleSize = (lines[1] ? 15 : isLow ? 17 : panel.width > 600 ? 21 : 18) / scale
  const box = {
    x: margin,
    y: top,
    width: sketch.width - 2 * margin,
    height: sketch.height - top - 8 / scale,
  }
  let isCramped = false
  const omitted: string[] = []
  const lacks = (width: number, height: number): boolean => {
    isCramped = !isLast && (width > box.width + 0.5 || height > box.height + 0.5)
    return isCramped
  }
  const drawTitle = (room: number): void => {
    for (const [i, line] of lines.entries()) {
      const y = top / 2 + (i - (lines.length - 1) / 2) * 1.15 * titleSize
      sketch.text([margin, y], line, { size: titleSize, bold: true, room })
    }
  }
  // The title is drawn first so that labels avoid it, and again in the room that is left.
  drawTitle(box.width)
  const titles = sketch.shapes.length
  const draw = KINDS[figure.type] as (canvas: Canvas, figure: Figure) => void
  const { highlights, time, grows, isTrimmed } = moment
  const live = new LiveShapes(sketch, moment, figure)
  draw({ sketch, box, highlights, time, scale, lacks, omitted, live, grows, isTrimmed }, figure)
  if (isCramped) return undefined
  sketch.shapes.splice(0, titles)
  const [note, size] = [omitted.slice(0, panel.width > 600 ? 2 : 1).join(', '), 13 / scale]
  const room = box.width - live.drawBesideTitle([margin + box.width, top / 2], size)
  sketch.text([margin + room, top / 2], note, { size, ink: 'ink-2', anchor: 'end' })
  drawTitle(room - (note ? textWidth(note, size) + 8 : 0))
  if (moment.grows && !isLast && scale > 1 && sketch.isTruncated) return undefined
  live.finish()
  sketch.isPartial = omitted.length > 0
  if (note) sketch.say(`Shown: ${omitted.join(', ')}`)
  return sketch
}

/** `least` is the scale below which charts and tables do not shrink; no figure exceeds `most`. */
export function fitFigure(
  moment: Moment,
  figure: Figure,
  panel: Box,
  least = 1,
  most = 2,
): { readonly sketch: Sketch; readonly scale: number } {
  if (figure.type === 'rules') return fitRules(moment, figure, panel)
  const isWhole = isStructure(figure)
  const last = isWhole ? 0.3 : moment.grows && figure.type === 'graph' ? SMALLEST_LEGIBLE : least
  for (const scale of SCALES.filter(
    (each) => each > last && each <= Math.min(most, Math.max(1, panel.width / 230)),
  )) {
    const sketch = attempt(moment, figure, panel, scale, false)
    if (!sketch) continue
    if (isWhole && scale < SMALLEST_LEGIBLE) sketch.problems.push(tooLarge(figure))
    return { sketch, scale }
  }
  const sketch = attempt(moment, figure, panel, last, true) as Sketch
  if (isWhole) sketch.problems.push(tooLarge(figure))
  return { sketch, scale: last }
}

const tooLarge = ({ title }: Figure): string => `figure too large for its panel: "${title}"`
