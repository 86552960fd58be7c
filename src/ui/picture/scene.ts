/** Divides the picture among runs, machines and diagrams. A pure function of its arguments. */

import { nowAt } from '../../analysis/lesson/figure.ts'
import { clamp } from '../../base/arithmetic.ts'
import { type Content, contentOf } from './content.ts'
import { divide, figureAsStage, halvesOf } from './division.ts'
import { fitFigure } from './figures/figure.ts'
import { QUOTED_RULES, quotedRules } from './figures/quoted-rules.ts'
import { onSharedAxes } from './figures/shared-axes.ts'
import { cacheLayout } from './layout-cache.ts'
import { heightOf, type Section } from './machines/sections.ts'
import { cardsOf, DIAGRAM_CHROME, machinesRoom } from './machines-room.ts'
import type { Moment, PictureRun, PictureStep } from './moment.ts'
import { drawSequence } from './sequence/diagram.ts'
import { PAN_PER_ITEM } from './sequence/history-controls.ts'
import { LANE_PITCH } from './sequence/lanes.ts'
import { magnification } from './sequence/magnify.ts'
import { wrappedRange } from './sequence/wrapped-range.ts'
import { type Box, Sketch } from './sketch.ts'
import { belowTabs, type StageRoom } from './stage/room.ts'
import { BUTTON_ROW, drawHistoryButton, hasHistoryButton } from './stage/seating.ts'
import { drawStage } from './stage/stage.ts'

export interface Size {
  readonly width: number
  readonly height: number
}

export interface PictureSize extends Size {
  /** The part of the height that a phone adds for the figures alone. It is negative if they need less than their share. */
  readonly extra?: number
  /** The height was chosen for the contents, so whatever is too wide may continue below. */
  readonly grows?: boolean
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
  /** It belongs to a phone's picture. */
  readonly isNarrow?: boolean | undefined
}

const TITLE = 26
/** The largest scale of a figure beside a stage, whose type it must not outshout. */
const BESIDE_STAGE = 1.5
/** Text grows with the picture and shrinks only a little. */
export function scaleFor({ width, height }: Size): number {
  return clamp(Math.min(width / 840, height / 600), 0.9, 3)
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
    ? cacheLayout(end, part, [key, i, least], () => fitFigure(end, figure, part, least).scale)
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

function scaleOfPart(moment: Moment, part: Box, view: View, isDiagram: boolean): number {
  const most = part.height / (DIAGRAM_CHROME + 2 * LANE_PITCH)
  const isRoomy = part.width > 800 && part.height > 150 * moment.model.lanes.length
  const usual = Math.max(isRoomy ? 1.15 : 1, isDiagram ? magnification(moment, part) : 1)
  return Math.min(2, view.zoom * usual, most)
}

const underline = (sketch: Sketch): void =>
  sketch.line([0, sketch.height], [sketch.width, sketch.height], { stroke: 'line', weight: 1 })

function drawTitle(sketch: Sketch, title: string): void {
  sketch.rect({ x: 2, y: 0, width: sketch.width - 4, height: TITLE }, { fill: 'sunken' }, 0)
  sketch.text([12, TITLE / 2], title, { size: 16, bold: true, room: sketch.width - 24 })
}

type AddPanel = (name: string, part: Box, scale: number, sketch?: Sketch) => Sketch

/** Returns the room that is left for the figures. */
function addStage({ moment }: Content, room: StageRoom, add: AddPanel): Box {
  const { layout, stage, beside, history } = room
  const sketch = add('Machines', stage, layout.scale)
  sketch.isStage = true
  drawStage(sketch, moment, layout)
  if (history.y > stage.y) underline(sketch)
  const source = moment.model.figures.get(layout.plan.figure ?? '')
  if (beside && source) {
    const figure = source(nowAt(moment.prefix, moment.time))
    const fitted = fitFigure(moment, figure, beside, 1, BESIDE_STAGE)
    add(figure.title, beside, fitted.scale, fitted.sketch)
    if (history.y > stage.y) underline(fitted.sketch)
  }
  return history
}

/** Returns the room that is left for the figures. */
function addCards(content: Content, sections: readonly Section[], box: Box, add: AddPanel): Box {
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

function addDiagram(content: Content, part: Box, scale: number, view: View, add: AddPanel): void {
  const chart = content.chart?.(part)
  const pannedItems = Math.round(view.pan / PAN_PER_ITEM)
  const size = { width: part.width / scale, height: part.height / scale }
  const wrapped = !chart && pannedItems === 0 && wrappedRange(content.moment, size)
  if (chart) add(chart.name, part, Math.min(1, part.height / chart.sketch.height), chart.sketch)
  else if (wrapped)
    for (const [i, range] of wrapped.ranges.entries()) {
      const height = wrapped.height * scale
      const name = i === 0 ? 'Sequence diagram' : `Sequence diagram, part ${i + 1}`
      const sketch = add(name, { ...part, y: part.y + i * height, height }, scale * wrapped.scale)
      sketch.range = range
      drawSequence(sketch, { ...content.moment, range, peer: undefined }, 0)
      if (range.continuesBelow) underline(sketch)
    }
  else drawSequence(add('Sequence diagram', part, scale), content.moment, pannedItems)
}

function addingTo(panels: Panel[], { title, moment }: Content, comparedRun: 1 | 2): AddPanel {
  return (
    name,
    { x, y, width, height },
    scale,
    sketch = new Sketch(width / scale, height / scale),
  ) => {
    if (x > 0) sketch.line([0, 0], [0, sketch.height], { stroke: 'line', weight: 1 })
    const fullName = [title, name].filter(Boolean).join(': ')
    panels.push({ name: fullName, comparedRun, x, y, scale, sketch, isNarrow: moment.grows })
    return sketch
  }
}

function panelsOf(
  content: Content,
  other: Content | undefined,
  box: Box & PictureSize,
  comparedRun: 1 | 2,
  view: View,
): Panel[] {
  const { title, moment, figures } = content
  const panels: Panel[] = []
  const add = addingTo(panels, content, comparedRun)
  const top = box.y + (title ? TITLE : 0)
  if (title) drawTitle(add('', { ...box, height: TITLE }, 1), title)
  const quoted = quotedRules(moment, box.width)
  if (quoted) add(QUOTED_RULES, { ...box, y: top }, 1, quoted)
  const y = top + (quoted?.height ?? 0)
  const hasButton = hasHistoryButton(moment.show) && moment.figures?.includes('sequence')
  const buttonRow = hasButton && moment.grows ? BUTTON_ROW : 0
  const height = box.y + box.height - y - buttonRow
  const final = {
    ...content,
    moment: { ...content.end, duration: moment.duration, peer: moment.peer },
  }
  const rest = { x: box.x, y, width: box.width, height }
  const { history, seating, cards } = moment.show
  const hasFigureStage =
    history && !seating?.isStandard && figures.length === 2 && figures[0] && !figures[1]
  const parts =
    seating?.isStandard && cards === false && figures.length === 2
      ? halvesOf(rest, box.extra ?? 0)
      : hasFigureStage &&
        cacheLayout(final.moment, rest, [content.key, rest], () => figureAsStage(rest, final))
  if (hasFigureStage && !parts)
    return panelsOf(
      { ...content, figures: [null], finalFigures: [null] },
      other,
      box,
      comparedRun,
      view,
    )
  const room = machinesRoom(final, rest, (box.extra ?? 0) - buttonRow)
  const isCards = Array.isArray(room)
  const addMachines = (): Box => {
    const left = isCards ? addCards(content, room, rest, add) : addStage(content, room, add)
    return belowTabs(content, rest) ?? left
  }
  const boxes = parts || divide(addMachines(), final, other && { ...other, moment: other.end })
  const machines = panels.findLast(({ sketch }) => sketch.isStage)
  if (machines && hasButton && !buttonRow)
    drawHistoryButton(machines, moment.show, isCards ? [] : room.layout.slots)
  for (const [i, part] of boxes.entries()) {
    const figure = figures[i]
    const scale = scaleOfPart(moment, part, view, !figure)
    if (figure) {
      const least = Math.min(parts ? 0.8 : 1, scale)
      const most = Math.min(isCards ? 2 : BESIDE_STAGE, scaleLimit(content, other, i, part, least))
      const fitted = fitFigure(moment, figure, part, least, most)
      add(figure.title, part, fitted.scale, fitted.sketch)
    } else addDiagram(content, part, scale, view, add)
  }
  if (buttonRow) {
    const sketch = add('History', { ...box, y: y + height, height: buttonRow }, 1)
    drawHistoryButton({ sketch, scale: 1 }, moment.show, [])
  }
  return panels
}

/** Stacked runs are easier to compare; side by side leaves room for every lane and row. */
function fitsStacked(content: Content, width: number, height: number): boolean {
  const machines = heightOf(cardsOf(content, { width, height }))
  return (
    TITLE + machines + DIAGRAM_CHROME + LANE_PITCH * content.moment.model.lanes.length <= height
  )
}

export function sceneOf(
  runs: readonly PictureRun[],
  step: PictureStep | undefined,
  { width, height, extra = 0, grows }: PictureSize,
  view = AT_REST,
): Panel[] {
  const contents = runs.map((run) => contentOf(run, step, view, width, grows))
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
      ? { x: 0, y: (i * height) / runs.length, width, height: height / runs.length, extra }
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
