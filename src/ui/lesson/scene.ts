/** Divides the picture among runs, machines and diagrams. A pure function of its arguments. */

import type { Figure, FigureSource } from '../../analysis/lesson/figure.ts'
import { countWhile } from '../../trace/search.ts'
import { drawFigure } from './figures/figure.ts'
import { heightOf, sectionsOf } from './machines/sections.ts'
import { type Moment, momentOf, type PictureRun, type PictureStep } from './moment.ts'
import { drawSequence, LANE_PITCH } from './sequence/diagram.ts'
import { type Box, clamp, Sketch } from './sketch.ts'

export interface Size {
  readonly width: number
  readonly height: number
}

/** How the user has zoomed, and panned into the past (px). */
export interface View {
  readonly zoom: number
  readonly pan: number
}
export const AT_REST: View = { zoom: 1, pan: 0 }

export interface Panel {
  readonly name: string
  readonly comparedRun: 1 | 2
  readonly x: number
  readonly y: number
  readonly scale: number
  readonly sketch: Sketch
}

const TITLE = 26
const PAN_PER_ITEM = 50
/** What a diagram needs besides its lanes. */
const DIAGRAM_CHROME = 60

/** Text grows with the picture and shrinks only a little. */
export function scaleFor({ width, height }: Size): number {
  return clamp(Math.min(width / 840, height / 600), 0.9, 3)
}

function figureAt(
  source: FigureSource,
  { model, prefix, time, step }: Moment,
  { zoom, pan }: View,
  width: number,
): Figure {
  const ask = (prefix: number, time: number, until: number): Figure =>
    source({
      prefix,
      time,
      until,
      past: (records, last = records.length) => {
        const end = countWhile(records, ({ index }) => index < prefix)
        return records.slice(Math.max(0, end - last), end)
      },
    })
  const figure = ask(prefix, time, Math.max(time, step?.time ?? 0))
  if (!('from' in figure) || (zoom <= 1 && pan === 0)) return figure
  const length = (figure.to - figure.from) / Math.max(1, zoom)
  const to = Math.min(time, Math.max(length, time - (pan / width) * length))
  const earlier = ask(Math.min(prefix, model.trace.firstAt(to + 1)), to, to)
  return 'from' in earlier ? { ...earlier, from: Math.max(earlier.from, to - length), to } : figure
}

function panelsOf(
  run: PictureRun,
  step: PictureStep | undefined,
  box: Box,
  comparedRun: 1 | 2,
  view: View,
): Panel[] {
  const { model, title } = run
  const moment = momentOf(run, step)
  const panels: Panel[] = []
  let y = box.y
  const add = (name: string, height: number, scale = 1): Sketch => {
    const sketch = new Sketch(box.width / scale, height / scale)
    panels.push({
      name: [title, name].filter(Boolean).join(': '),
      comparedRun,
      x: box.x,
      y,
      scale,
      sketch,
    })
    y += height
    return sketch
  }
  if (title) {
    const heading = add('', TITLE)
    heading.rect({ x: 2, y: 0, width: box.width - 4, height: TITLE }, { fill: 'sunken' }, 0)
    heading.text([12, TITLE / 2], title, { size: 15, bold: true, room: box.width - 24 })
  }
  const height = box.y + box.height - y
  const forLanes = DIAGRAM_CHROME + LANE_PITCH * clamp(model.lanes.length, 3, 8)
  const isAlone = step?.figure === 'topology'
  const sections = sectionsOf(
    model,
    box.width,
    isAlone ? height : clamp(height - forLanes, height * 0.36, height * 0.56),
  )
  if (isAlone) y += Math.max(0, height - heightOf(sections)) / 2
  for (const section of sections) {
    const sketch = add(section.name, section.height)
    section.draw(sketch, moment)
    if (!isAlone)
      sketch.line([0, section.height], [box.width, section.height], { stroke: 'line', weight: 1 })
    if (box.x > 0) sketch.line([0, 0], [0, height], { stroke: 'edge' })
  }
  if (isAlone) return panels
  const rest = Math.max(40, height - heightOf(sections))
  const mostScale = rest / (DIAGRAM_CHROME + 2 * LANE_PITCH)
  const isRoomy = box.width > 800 && rest > 150 * model.lanes.length
  const source = model.figures.get(step?.figure ?? model.defaultFigure)
  if (source) {
    const figure = figureAt(source, moment, view, box.width)
    drawFigure(add(figure.title, rest, Math.min(1, view.zoom, mostScale)), moment, figure)
  } else
    drawSequence(
      add('Sequence diagram', rest, Math.min(2, view.zoom * (isRoomy ? 1.15 : 1), mostScale)),
      moment,
      Math.round(view.pan / PAN_PER_ITEM),
    )
  return panels
}

export function sceneOf(
  runs: readonly PictureRun[],
  step: PictureStep | undefined,
  { width, height }: Size,
  view = AT_REST,
): Panel[] {
  // Stacked runs are easier to compare; side by side leaves room for every lane and row.
  const needed = Math.max(
    ...runs.map(
      ({ model }) =>
        TITLE +
        heightOf(sectionsOf(model, width, height / 2)) +
        DIAGRAM_CHROME +
        LANE_PITCH * model.lanes.length,
    ),
  )
  const isStacked = width < 700 || needed <= height / runs.length
  return runs.flatMap((run, i) => {
    const box = isStacked
      ? { x: 0, y: (i * height) / runs.length, width, height: height / runs.length }
      : { x: (i * width) / runs.length, y: 0, width: width / runs.length, height }
    return panelsOf(run, run.step ?? step, box, i === 0 ? 1 : 2, view)
  })
}
