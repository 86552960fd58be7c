/** One machine: its name, its status, its rows of state and its chips. */

import { type Chip, chipText, chipTone, type Tone } from '../../../../analysis/lesson/figure.ts'
import type { LessonNode } from '../../../../analysis/lesson/model.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { drawInformationSign } from '../footnote.ts'
import type { Moment } from '../moment.ts'
import { type Box, centreOf, type Listed, type Sketch } from '../sketch.ts'
import { fits } from '../text.ts'
import { TONES } from '../tones.ts'
import {
  chipHeight,
  type Form,
  hasStatus,
  isStacked,
  LINE,
  PAD,
  rowHeight,
  statusHeight,
  TILE,
  TITLE,
  TYPE,
  WRAP,
  widthOf,
  wrap,
} from './card-size.ts'
import { type CardView, type ChipView, cardView, type RowView, rowText } from './card-view.ts'

export interface Card {
  readonly node: LessonNode
  readonly box: Box
  readonly form: Form
}

/** A part of a card. `draw` returns how many of its values it left out. */
interface Line {
  readonly height: number
  readonly isHighlighted: boolean
  draw(box: Box): number
}

/** A chip whose text takes two lines if the box is high enough and one would not do. */
function drawChip(
  sketch: Sketch,
  box: Box,
  text: string,
  tone: Tone,
  matches: readonly string[],
  radius = 4,
): void {
  const room = box.width - 8
  const lines = box.height > LINE ? wrap(text, room) : [text]
  sketch.chip(box, '', tone, matches, radius)
  const [x, y] = centreOf(box)
  const style = { size: TYPE, bold: true, anchor: 'middle', room, ink: TONES[tone].ink } as const
  for (const [i, line] of lines.entries())
    sketch.text([x, y + (i - (lines.length - 1) / 2) * WRAP], line, style)
}

function drawRow(sketch: Sketch, whole: Box, view: RowView, { match }: CardView): number {
  const { row, total } = view
  const above = isStacked(row, whole.width) ? WRAP + 3 : 0
  const box = { ...whole, y: whole.y + above, height: whole.height - above }
  const [, y] = centreOf(box)
  const room = above ? box.width : widthOf(row.label)
  sketch.text([box.x, above ? whole.y + 6 : y], row.label, { size: TYPE, ink: 'ink-2', room })
  let x = above ? box.x : box.x + room + 6
  const right = box.x + box.width
  const chipWidth = (chip: Chip): number => widthOf(chipText(chip)) + 10
  const shown = [...view.chips]
  const more = (): string => (total > shown.length ? `+${total - shown.length} ` : '')
  const used = (): number => shown.reduce((sum, chip) => sum + chipWidth(chip) + 4, -4)
  while (shown.length > 1 && x + widthOf(more()) + used() > right) {
    const dispensable = shown.findIndex((chip) => match(chipText(chip)).length === 0)
    shown.splice(Math.max(0, dispensable), 1)
  }
  sketch.text([x, y], more(), { size: TYPE, ink: 'ink-2' })
  x += widthOf(more())
  if (shown.length === 0) {
    sketch.highlight({ ...box, x, width: 20 }, match(row.label))
    sketch.text([x + 6, y], '–', { size: TYPE, ink: 'ink-2' })
  }
  for (const chip of shown) {
    const width = Math.min(chipWidth(chip) + (shown.length === 1 ? 12 : 0), right - x)
    const matches = [row.label, chipText(chip)].flatMap(match)
    drawChip(sketch, { ...box, x, width }, chipText(chip), chipTone(chip), matches, 3)
    x += width + 4
  }
  return total - shown.length
}

function drawOccupant(sketch: Sketch, box: Box, chip: ChipView, { node }: CardView): number {
  const { text, tone, matches, entity, description } = chip
  const withState = `${text}: ${chip.state}`
  const isRoomy = chip.state !== undefined && widthOf(withState) <= box.width - 8
  drawChip(sketch, box, isRoomy ? withState : text, tone, matches)
  if (entity)
    sketch.targets.push({
      type: 'chip',
      entity,
      label: text,
      description: `On ${node.name}: ${description}`,
      box,
    })
  return 0
}

function linesOf(sketch: Sketch, view: CardView, room: number): Line[] {
  const { node, status, match } = view
  const matches = match(status?.text ?? '')
  const first: Line = {
    height: statusHeight(node, room),
    isHighlighted: matches.length > 0,
    draw(box) {
      if (status?.text) drawChip(sketch, box, status.text, status.tone, matches, 11.5)
      return 0
    },
  }
  return [
    ...(hasStatus(node) ? [first] : []),
    ...view.chips.map((chip) => ({
      height: chipHeight(node, room),
      isHighlighted: chip.matches.length > 0,
      draw: (box: Box) => drawOccupant(sketch, box, chip, view),
    })),
    ...view.rows.map((row) => ({
      height: rowHeight(row.row, room),
      isHighlighted: row.matches.length > 0,
      draw: (box: Box) => drawRow(sketch, box, row, view),
    })),
  ]
}

function listOf({ status, rows, chips }: CardView): Listed[] {
  return [
    ...(status?.text ? [{ text: status.text }] : []),
    ...rows.map((row) => ({ text: rowText(row) })),
    ...chips.map(({ description, entity }) => ({ text: description, entity })),
  ]
}

/** The author's order decides which lines stay, after those that are highlighted. */
function linesThatFit(lines: readonly Line[], height: number): Line[] {
  let rest = height
  const kept = lines
    .toSorted((a, b) => Number(b.isHighlighted) - Number(a.isHighlighted))
    .filter((line) => {
      rest -= line.height
      return rest >= 0
    })
  return lines.filter((line) => kept.includes(line))
}

function drawFull(sketch: Sketch, box: Box, view: CardView): void {
  const { node, title, status, marks } = view
  const isDown = status?.power === 'crash'
  // A machine without a status line reports a crash in its title.
  const note = hasStatus(node) ? '' : (status?.text ?? '')
  sketch.rect(box, TONES[isDown ? 'loss' : 'plain'], 8)
  sketch.highlight(box, [...view.matches, ...view.match(note)], 8)
  const inner = { x: box.x + PAD, width: box.width - 2 * PAD }
  const lines = linesOf(sketch, view, inner.width)
  const kept = linesThatFit(lines, box.height - TITLE)
  const before = sketch.shapes.length
  let [y, hidden] = [box.y + TITLE, lines.length - kept.length]
  for (const { height, draw } of kept) {
    hidden += draw({ ...inner, y, height: height - 4 })
    y += height
  }
  const isShortened = sketch.shapes
    .slice(before)
    .some((shape) => shape.type === 'text' && shape.text !== shape.full)
  const more = { x: box.x + box.width - 30, y: box.y + 6, width: 25, height: 17 }
  const isPartial = hidden > 0 || isShortened
  if (isPartial) {
    const left = lines.length - kept.length
    if (left > 0 && left < 10) drawChip(sketch, more, `+${left}`, 'muted', [], 8)
    else drawInformationSign(sketch, [more.x + more.width / 2, more.y + more.height / 2])
    const description = `Show all the state of ${title}`
    sketch.targets.push({
      type: 'more',
      entity: node.id,
      label: title,
      description,
      box: more,
      list: listOf(view),
    })
  }
  const room = inner.width - (isPartial ? 25 : 0)
  const titles = [
    [marks, title, note],
    [marks, node.name, note],
    [marks, node.name],
  ].map((parts) => parts.join(' ').trim())
  sketch.text([inner.x, box.y + 15], titles.find((text) => widthOf(text) <= room) ?? node.name, {
    size: 16,
    bold: true,
    room,
    ink: isDown ? TONES.loss.ink : 'ink',
  })
}

/** Returns whether all of the state is shown. */
function drawSmall(sketch: Sketch, { box, form }: Card, view: CardView): boolean {
  const { node, status, rows, chips, allMarks: marks } = view
  const room = box.width - 10
  const isHigh = box.height >= TILE + WRAP
  const isLegible = (text: string): boolean =>
    (isHigh ? wrap(text, room) : [text]).every((line) => fits(line, room))
  // A process that only waits says less about the machine than its rows do.
  const isWaiting = ({ state, tone }: ChipView): boolean => state !== undefined && tone !== 'strong'
  const active = chips.filter((chip) => !isWaiting(chip))
  const partOf = (chip: ChipView) => ({ ...chip, forms: [chip.text] })
  const parts = [
    ...(status?.text
      ? [{ ...status, forms: [status.text], matches: view.match(status.text) }]
      : []),
    ...active.map(partOf),
    ...rows.map((row) => {
      const last = chipText(row.chips.at(-1) ?? '–')
      return { ...row, forms: [rowText(row), `${row.row.label} … ${last}`, last] }
    }),
    ...chips.filter(isWaiting).map(partOf),
  ]
  // A coloured chip that needs both lines goes before a plain one.
  const urgent = status?.text
    ? undefined
    : active.find(
        ({ tone, text }) => tone !== 'plain' && active[0]?.tone === 'plain' && !fits(text, room),
      )
  const part =
    parts.find(({ matches }) => matches.length > 0) ??
    parts.find(({ forms }) => forms[0] === urgent?.text) ??
    parts[0]
  const tone = status?.text
    ? status.tone
    : (active.find((chip) => chip.tone !== 'plain')?.tone ?? 'plain')
  const name = fits(`${marks} ${node.name}`.trim(), room)
    ? `${marks} ${node.name}`.trim()
    : node.name
  const matches = [...view.matches, ...parts.flatMap((each) => each.matches)]
  sketch.chip(box, form === 'name' ? name : '', tone, matches, form === 'dot' ? 2 : 6)
  if (form !== 'tile') {
    if (status?.power === 'crash')
      sketch.line([box.x, box.y + box.height], [box.x + box.width, box.y], { stroke: 'loss' })
    return form === 'name' && parts.length === 0
  }
  const style = { room, ink: TONES[tone].ink }
  const text = part ? (part.forms.find(isLegible) ?? '…') : ''
  const titled =
    widthOf(view.title) <= room && !marks ? view.title : text.startsWith(marks) ? node.name : name
  sketch.text([box.x + 5, box.y + 13], titled, { ...style, size: TYPE, bold: true })
  const lines = isHigh ? wrap(text, room) : [text]
  const other = parts.find((each) => each !== part)?.forms[0] ?? ''
  const hasBoth = isHigh && lines.length === 1 && other !== '' && widthOf(other) <= room
  for (const [i, line] of [...lines, ...(hasBoth ? [other] : [])].entries())
    sketch.text([box.x + 5, box.y + 30 + i * WRAP], line, { ...style, size: TYPE })
  return parts.length <= (hasBoth ? 2 : 1) && text === (part?.forms[0] ?? '')
}

/** Returns the small cards that show only a part of their state. */
export function drawCards(sketch: Sketch, moment: Moment, cards: readonly Card[]): Listed[] {
  return cards.flatMap((card) => {
    const { node, box, form } = card
    const view = cardView(moment, node)
    const { title: label, description } = view
    const entity = node.host === NONE ? undefined : moment.model.trace.nameOf(node.host)
    if (entity) sketch.targets.push({ type: 'machine', entity, label, description, box })
    let isWhole = true
    const draw = (): void => {
      if (form === 'card') drawFull(sketch, box, view)
      else isWhole = drawSmall(sketch, card, view)
    }
    // A machine that the step leaves out keeps its place and its state.
    if (moment.model.cards.includes(node)) draw()
    else sketch.muted(draw)
    return isWhole ? [] : [{ text: description, entity }]
  })
}
