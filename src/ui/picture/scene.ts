/** Divides the picture among runs, machines and diagrams. A pure function of its arguments. */

import { type Figure, type FigureSource, nowAt } from '../../analysis/lesson/figure.ts'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { positionAt } from '../../analysis/lesson/position.ts'
import { summarised, withSubject } from '../../analysis/lesson/subject.ts'
import { divide, type Figures, figureAsStage, type Shown } from './division.ts'
import { withChosenEvent } from './figures/chosen-event.ts'
import { fitFigure } from './figures/figure.ts'
import { onSharedAxes } from './figures/shared-axes.ts'
import { heightOf, type Section, sectionsOf } from './machines/sections.ts'
import { type Moment, momentOf, type PictureRun, type PictureStep } from './moment.ts'
import { remembered } from './remembered.ts'
import { drawSequence } from './sequence/diagram.ts'
import { PAN_PER_ITEM } from './sequence/history-controls.ts'
import { LANE_PITCH } from './sequence/lanes.ts'
import { magnification } from './sequence/magnify.ts'
import { type Box, clamp, Sketch } from './sketch.ts'
import { type StageRoom, stageRoom } from './stage/room.ts'
import { drawStage } from './stage/stage.ts'

export interface Size {
  readonly width: number
  readonly height: number
}

/** How the user has zoomed, and panned into the past (px). */
export interface View {
  readonly zoom: number
  readonly pan: number
  /** The event of a figure that the user has chosen. */
  readonly event?: string | undefined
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
/** The largest scale of a figure beside a stage, whose type it must not outshout. */
const BESIDE_STAGE = 1.5
/** What a diagram needs besides its lanes. */
const DIAGRAM_CHROME = 60
/** The lanes of an explanation have numbers and signs between them. */
const EXPLAINED_PITCH = 60
export const PHONE_WIDTH = 480
/** On a phone, several figures are stacked, and leave the machines only this height. */
const MACHINES_OVER_STACK = 130
/** A session keeps room for a row of tiles, because they show what runs where. */
const SESSION_MACHINES = 150

/** Text grows with the picture and shrinks only a little. */
export function scaleFor({ width, height }: Size): number {
  return clamp(Math.min(width / 840, height / 600), 0.9, 3)
}

function figureAt(
  source: FigureSource,
  { model, prefix, time, step }: Moment,
  { zoom, pan, event }: View,
  width: number,
): Figure {
  const ask = (prefix: number, time: number, until: number): Figure => {
    const figure = source(nowAt(prefix, time, until))
    return figure.type === 'events' ? withChosenEvent(figure, event) : figure
  }
  const figure = ask(prefix, time, Math.max(time, step?.time ?? 0))
  if (!('from' in figure) || (zoom <= 1 && pan === 0)) return figure
  const length = (figure.to - figure.from) / Math.max(1, zoom)
  const to = Math.min(time, Math.max(length, time - (pan / width) * length))
  const earlier = ask(Math.min(prefix, model.trace.firstAt(to + 1)), to, to)
  return 'from' in earlier ? { ...earlier, from: Math.max(earlier.from, to - length), to } : figure
}

/** What one run's picture consists of, before it has a place. */
interface Content extends Shown {
  readonly title: string | undefined
  /** The machines that have a place among the cards. */
  readonly placed: LessonModel | undefined
  /** The machines fill the picture if there is none. */
  readonly figures: Figures
  /** The end of the step, and what tells its figures from others there. */
  readonly end: Moment
  readonly key: unknown
}

function contentOf(
  run: PictureRun,
  given: PictureStep | undefined,
  view: View,
  width: number,
): Content {
  const step = run.step ?? given
  const model = withSubject(summarised(run.model, step?.show), step?.show)
  const moment = momentOf({ ...run, model }, step)
  const names = (step?.figures?.length ? step.figures : [model.defaultFigure]).filter(
    (name) => name !== 'topology',
  )
  const figuresAt = (at: Moment): Figures =>
    names.map((name) => {
      const source = model.figures.get(name)
      return run.plots?.get(name) ?? (source ? figureAt(source, at, view, width) : null)
    })
  const figures = figuresAt(moment)
  const { prefix, time } = step
    ? { prefix: model.trace.prefix(step.until ?? step.to), time: (step.until ?? step.to).time }
    : moment
  const end =
    prefix === moment.prefix && time === moment.time
      ? moment
      : {
          ...moment,
          prefix,
          time,
          position: positionAt(model, step?.until ?? step?.to ?? run.cursor),
        }
  const key = [names, prefix, time, view, [...(run.plots?.values() ?? [])]]
  const finalFigures =
    end === moment ? figures : remembered(moment, { width, height: 0 }, key, () => figuresAt(end))
  const growing = figures.map((figure, i) => {
    const final = finalFigures[i]
    const hasColumns = figure?.type === 'table' || figure?.type === 'slots'
    return hasColumns && final?.type === figure.type ? { ...figure, final } : figure
  })
  const placed = step?.placed && withSubject(run.model, { machines: step.placed })
  return { title: run.title, placed, moment, figures: growing, finalFigures, end, key }
}

/** On the way to its step, a figure is no larger than it will be there. */
function finalScale(
  { end, key, finalFigures }: Content,
  i: number,
  part: Box,
  least: number,
): number {
  const figure = finalFigures[i]
  return figure
    ? remembered(end, part, [key, i, least], () => fitFigure(end, figure, part, least).scale)
    : 2
}

/** Compared figures have one type size, and so one scale on their axes. */
function scaleLimit(
  own: Content,
  other: Content | undefined,
  i: number,
  part: Box,
  least: number,
): number {
  const isAtEnd = own.end.prefix === own.moment.prefix && own.end.time === own.moment.time
  const hasTwin = other && other.figures[i]?.type === own.figures[i]?.type
  return Math.min(
    isAtEnd ? 2 : finalScale(own, i, part, least),
    hasTwin ? finalScale(other, i, part, least) : 2,
  )
}

function machinesOf(
  { moment: { model, show }, figures, placed }: Content,
  { width, height }: Size,
): Section[] {
  if (show.cards === false) return []
  const pitch = show.rounds || show.history ? EXPLAINED_PITCH : LANE_PITCH
  const forLanes = DIAGRAM_CHROME + pitch * clamp(model.lanes.length, 3, 8)
  const least = Math.max(height * 0.36, model.sections.length > 0 ? SESSION_MACHINES : 0)
  const share = figures.length === 0 ? height : clamp(height - forLanes, least, height * 0.56)
  const most =
    width < PHONE_WIDTH && figures.length > 1 ? Math.min(share, MACHINES_OVER_STACK) : share
  const space = { width, height: most, fills: figures.length === 0 }
  return sectionsOf(model, space, show.network, width < PHONE_WIDTH ? undefined : placed)
}

function scaleOfPart(moment: Moment, part: Box, view: View, isDiagram: boolean): number {
  const most = part.height / (DIAGRAM_CHROME + 2 * LANE_PITCH)
  const isRoomy = part.width > 800 && part.height > 150 * moment.model.lanes.length
  const usual = Math.max(isRoomy ? 1.15 : 1, isDiagram ? magnification(moment, part) : 1)
  return Math.min(2, view.zoom * usual, most)
}

const underline = (sketch: Sketch): void =>
  sketch.line([0, sketch.height], [sketch.width, sketch.height], { stroke: 'line', weight: 1 })

type AddPanel = (name: string, part: Box, scale: number, sketch?: Sketch) => Sketch

/** Returns the room that is left for the figures. */
function addStage({ moment }: Content, { layout, stage, history }: StageRoom, add: AddPanel): Box {
  const sketch = add('Machines', stage, layout.scale)
  sketch.isStage = true
  drawStage(sketch, moment, layout)
  if (history.y > stage.y) underline(sketch)
  return history
}

/** Returns the room that is left for the figures. */
function addCards(content: Content, box: Box, add: AddPanel): Box {
  const sections = machinesOf(content, box)
  const spare = box.height - heightOf(sections)
  const fills = content.figures.length === 0
  let y = box.y + (fills ? Math.max(0, spare) / 2 : 0)
  for (const { name, height, scale, draw } of sections) {
    const sketch = add(name, { ...box, y, height }, scale)
    sketch.isStage = true
    draw(sketch, content.moment)
    if (!fills) underline(sketch)
    y += height
  }
  return { ...box, y, height: Math.max(40, spare) }
}

function panelsOf(
  content: Content,
  other: Content | undefined,
  box: Box,
  comparedRun: 1 | 2,
  view: View,
): Panel[] {
  const { title, moment, figures } = content
  const panels: Panel[] = []
  const add = (
    name: string,
    { x, y, width, height }: Box,
    scale = 1,
    sketch = new Sketch(width / scale, height / scale),
  ): Sketch => {
    if (x > 0) sketch.line([0, 0], [0, sketch.height], { stroke: 'line', weight: 1 })
    const fullName = [title, name].filter(Boolean).join(': ')
    panels.push({ name: fullName, comparedRun, x, y, scale, sketch })
    return sketch
  }
  const addDiagram = (part: Box, scale: number): void =>
    drawSequence(add('Sequence diagram', part, scale), moment, Math.round(view.pan / PAN_PER_ITEM))
  const y = box.y + (title ? TITLE : 0)
  if (title) {
    const heading = add('', { ...box, height: TITLE })
    heading.rect({ x: 2, y: 0, width: box.width - 4, height: TITLE }, { fill: 'sunken' }, 0)
    heading.text([12, TITLE / 2], title, { size: 16, bold: true, room: box.width - 24 })
  }
  const height = box.y + box.height - y
  const final = {
    ...content,
    moment: { ...content.end, duration: moment.duration, peer: moment.peer },
  }
  const rest = { ...box, y, height }
  const hasFigureStage = moment.show.history && figures.length === 2 && figures[0] && !figures[1]
  const parts =
    hasFigureStage &&
    remembered(final.moment, rest, [content.key, rest], () => figureAsStage(rest, final))
  if (hasFigureStage && !parts)
    return panelsOf(
      { ...content, figures: [null], finalFigures: [null] },
      other,
      box,
      comparedRun,
      view,
    )
  const room = stageRoom(final, rest)
  const addMachines = (): Box =>
    room ? addStage(content, room, add) : addCards(content, rest, add)
  const boxes = parts || divide(addMachines(), final, other && { ...other, moment: other.end })
  for (const [i, part] of boxes.entries()) {
    const figure = figures[i]
    const scale = scaleOfPart(moment, part, view, !figure)
    if (figure) {
      const least = Math.min(parts ? 0.8 : 1, scale)
      const most = Math.min(room ? BESIDE_STAGE : 2, scaleLimit(content, other, i, part, least))
      const fitted = fitFigure(moment, figure, part, least, most)
      add(figure.title, part, fitted.scale, fitted.sketch)
    } else addDiagram(part, scale)
  }
  return panels
}

/** Stacked runs are easier to compare; side by side leaves room for every lane and row. */
function fitsStacked(content: Content, width: number, height: number): boolean {
  const machines = heightOf(machinesOf(content, { width, height }))
  return (
    TITLE + machines + DIAGRAM_CHROME + LANE_PITCH * content.moment.model.lanes.length <= height
  )
}

export function sceneOf(
  runs: readonly PictureRun[],
  step: PictureStep | undefined,
  { width, height }: Size,
  view = AT_REST,
): Panel[] {
  const contents = runs.map((run) => contentOf(run, step, view, width))
  const duration = Math.max(
    ...contents.map(({ moment: { range } }) => (range ? range.to - range.from : 0)),
  )
  const place = runs[1]?.step?.place
  const isStacked =
    runs.length === 1 ||
    width < 700 ||
    (place
      ? place === 'below'
      : contents.every((each) => fitsStacked(each, width, height / runs.length)))
  return contents.flatMap((content, i) => {
    const box = isStacked
      ? { x: 0, y: (i * height) / runs.length, width, height: height / runs.length }
      : { x: (i * width) / runs.length, y: 0, width: width / runs.length, height }
    const moment =
      runs.length > 1 && duration > 0
        ? { ...content.moment, duration, peer: contents[1 - i]?.moment }
        : content.moment
    const figures = content.figures.map((each, n) =>
      onSharedAxes(each, contents[1 - i]?.figures[n]),
    )
    return panelsOf({ ...content, moment, figures }, contents[1 - i], box, i === 0 ? 1 : 2, view)
  })
}
