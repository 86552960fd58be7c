/** Draws one run's part of the picture: its headings, its machines, and its figures or history. */

import { nowAt } from '../../../analysis/lesson/figure.ts'
import type { Content } from './content.ts'
import { divide, figureAsStage, halvesOf } from './division.ts'
import { fitFigure } from './figures/figure.ts'
import { QUOTED_RULES, quotedRules } from './figures/quoted-rules.ts'
import { cacheLayout } from './layout-cache.ts'
import { heightOf, type Section } from './machines/sections.ts'
import { DIAGRAM_CHROME, machinesRoom } from './machines-room.ts'
import type { Moment } from './moment.ts'
import type { Panel, PictureSize, View } from './scene.ts'
import { drawSequence } from './sequence/diagram.ts'
import { PAN_PER_ITEM } from './sequence/history-controls.ts'
import { LANE_PITCH } from './sequence/lanes.ts'
import { magnification } from './sequence/magnify.ts'
import { wrappedRange } from './sequence/wrapped-range.ts'
import { type Box, Sketch } from './sketch.ts'
import { belowTabs, type StageRoom } from './stage/room.ts'
import { BUTTON_ROW, drawHistoryButton, hasHistoryButton } from './stage/seating.ts'
import { drawStage } from './stage/stage.ts'

export const TITLE = 26
/** The largest scale of a figure beside a stage, whose type it must not outshout. */
const BESIDE_STAGE = 1.5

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

export type AddPanel = (name: string, part: Box, scale: number, sketch?: Sketch) => Sketch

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
    const fitted = fitFigure({ ...moment, isTrimmed: false }, figure, beside, 1, BESIDE_STAGE)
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

/** Adds the run's title and its quoted rules. Returns their lower edge. */
function addHeadings({ title, moment }: Content, box: Box, add: AddPanel): number {
  // A wide figure is shown smaller on its slide.
  const scale = moment.show.isSaved ? Math.max(1, box.width / 900) : 1
  const top = box.y + (title ? TITLE * scale : 0)
  if (title) drawTitle(add('', { ...box, height: TITLE * scale }, scale), title)
  const quoted = quotedRules(moment, box.width)
  if (quoted) add(QUOTED_RULES, { ...box, y: top }, 1, quoted)
  return top + (quoted?.height ?? 0)
}

/** The room is divided for the end of the step, so that nothing moves on the way there. */
function atEnd(content: Content): Content {
  const { duration, peer } = content.moment
  return { ...content, moment: { ...content.end, duration, peer } }
}

/**
 * Outside a step, the first of two figures may stand for the machines, and `halves` then has the room of both. If that
 * figure would be cut short, the content loses it.
 */
function withFigureAsStage(
  content: Content,
  box: Box,
  extra: number,
): { readonly content: Content; readonly halves?: Box[] } {
  const { figures, moment, key } = content
  const { history, seating, cards } = moment.show
  if (figures.length !== 2) return { content }
  if (seating?.isStandard)
    return cards === false ? { content, halves: halvesOf(box, extra) } : { content }
  if (!history || !figures[0] || figures[1]) return { content }
  const final = atEnd(content)
  const halves = cacheLayout(final.moment, box, [key, box], () => figureAsStage(box, final))
  return halves
    ? { content, halves }
    : { content: { ...content, figures: [null], finalFigures: [null] } }
}

/** Returns the room that is left for the figures. */
function addMachines(content: Content, room: StageRoom | Section[], box: Box, add: AddPanel): Box {
  const left = Array.isArray(room)
    ? addCards(content, room, box, add)
    : addStage(content, room, add)
  return belowTabs(content, box) ?? left
}

interface FiguresRoom {
  readonly parts: readonly Box[]
  readonly leastScale: number
  readonly mostScale: number
}

function addFigures(
  content: Content,
  other: Content | undefined,
  { parts, leastScale, mostScale }: FiguresRoom,
  view: View,
  add: AddPanel,
): void {
  const { whole, moment, chart } = content
  for (const [i, given] of parts.entries()) {
    const figure = content.figures[i]
    const isLast = i === parts.length - 1
    const ending = isLast ? whole?.ending(moment, given.width, !figure && !chart) : undefined
    const part = { ...given, height: Math.max(1, given.height - (ending?.height ?? 0)) }
    const scale = scaleOfPart(content.moment, part, view, !figure)
    if (figure) {
      const least = Math.min(leastScale, scale)
      const most = Math.min(mostScale, scaleLimit(content, other, i, part, least))
      const fitted = fitFigure(content.moment, figure, part, least, most)
      add(figure.title, part, fitted.scale, fitted.sketch)
    } else if (whole && !chart) whole.addDiagram(moment, other?.moment, part, add)
    else addDiagram(content, part, scale, view, add)
    if (ending) add('Outcome', { ...part, y: part.y + part.height }, 1, ending)
  }
}

export function panelsOf(
  given: Content,
  other: Content | undefined,
  { extra = 0, ...box }: Box & PictureSize,
  comparedRun: 1 | 2,
  view: View,
): Panel[] {
  const panels: Panel[] = []
  const add = addingTo(panels, given, comparedRun)
  const { show, figures, grows } = given.moment
  const hasButton = hasHistoryButton(show) && figures?.includes('sequence')
  const buttonRow = hasButton && grows ? BUTTON_ROW : 0
  const y = addHeadings(given, box, add)
  const rest = { ...box, y, height: box.y + box.height - y - buttonRow }

  const { content, halves } = withFigureAsStage(given, rest, extra)
  const final = atEnd(content)
  const room = machinesRoom(final, rest, extra - buttonRow)
  const isCards = Array.isArray(room)
  const parts =
    halves ??
    divide(addMachines(content, room, rest, add), final, other && { ...other, moment: other.end })
  const scales = { leastScale: halves ? 0.8 : 1, mostScale: isCards ? 2 : BESIDE_STAGE }
  const machines = panels.findLast(({ sketch }) => sketch.isStage)
  if (!view.omitsFigures) addFigures(content, other, { parts, ...scales }, view, add)

  if (buttonRow) {
    const sketch = add('History', { ...box, y: y + rest.height, height: buttonRow }, 1)
    drawHistoryButton({ sketch, scale: 1 }, show, [])
  } else if (hasButton && machines)
    drawHistoryButton(machines, show, isCards ? [] : room.layout.slots)
  return panels
}
