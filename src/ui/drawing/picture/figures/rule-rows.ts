/** Draws one rule or detail, with its heading. A row whose words run from right to left is mirrored. */
import type { PlacedRule } from '../../../../analysis/rules/figure.ts'
import { directionOf } from '../../../../base/text-direction.ts'
import { type RulePiece, ruleLabel, ruleText } from '../../../../simulation/trace/run-rules.ts'
import { SIGN_LAYER } from '../footnote.ts'
import {
  type Box,
  centreOf,
  growBox,
  overlap,
  type Passage,
  type Sketch,
  type Span,
} from '../sketch.ts'
import { fitText, NOTE_TYPE, textWidth } from '../text.ts'
import { inkOf, TONES } from '../tones.ts'
import {
  CHANGED,
  HEADING_HEIGHT,
  LINE_HEIGHT,
  MARGIN,
  NUMBER_WIDTH,
  PADDING,
  type Row,
  type RuleLayout,
  SMALL,
  WHY,
} from './rule-layout.ts'
import { linesOf, spansOf, textOf } from './rule-lines.ts'
import { drawTag, tagText, tagWidth } from './rule-tags.ts'

/** Gives the box that begins `indent` from the row's start, and whose middle is `drop` below that of the first line. All are multiples of the type size. */
type Place = (indent: number, drop: number, width: number, height: number) => Box

const placeIn =
  (row: Omit<Box, 'height'>, type: number, { direction }: Passage): Place =>
  (indent, drop, width, height) => ({
    x: direction === 'rtl' ? row.x + row.width - (indent + width) * type : row.x + indent * type,
    y: row.y + (PADDING + LINE_HEIGHT / 2 + drop - height / 2) * type,
    width: width * type,
    height: height * type,
  })

/** The type of an unused rule, whose messages keep their colours. Italics have the widths of upright letters, so the lines break as before. */
const quietly = (span: Span): Span => ({
  ...span,
  ink: span.bold ? span.ink : 'ink-3',
  isItalic: true,
})

/** From the top of a row up to the middle of its heading. */
const HEADING_RISE = 0.45 * HEADING_HEIGHT
const KEY = 'This run shows no use of the rules in italics.'

/** The box is as high as the type. */
function drawLine(
  sketch: Sketch,
  passage: Passage,
  box: Box,
  spans: readonly Span[],
  full = textOf(spans),
): void {
  const at = [box.x + (passage.direction === 'rtl' ? box.width : 0), centreOf(box)[1]] as const
  sketch.shapes.push({
    type: 'text',
    at,
    box,
    text: textOf(spans),
    full,
    size: box.height,
    spans,
    passage,
  })
}

/** Sentences without a number. Returns their height. */
export function drawParagraph(
  sketch: Sketch,
  id: string,
  pieces: readonly RulePiece[],
  room: Omit<Box, 'height'>,
  type: number,
): number {
  const passage = { id, direction: directionOf(textOf(pieces)) }
  const [place, lines] = [placeIn(room, type, passage), linesOf(pieces, room.width / type)]
  for (const [i, line] of lines.entries())
    drawLine(
      sketch,
      passage,
      place(0, i * LINE_HEIGHT - PADDING, line.width, 1),
      spansOf(pieces, line),
    )
  return lines.length * LINE_HEIGHT * type
}

/** Says what the italics mean, where the rules leave room: in a lower corner, or else beside a heading. */
export function drawKey(sketch: Sketch, { rows, type }: RuleLayout): void {
  const [width, height] = [textWidth(KEY, NOTE_TYPE, false), NOTE_TYPE]
  const foot = sketch.height - height - MARGIN
  const corners = [sketch.width - width - 2 * MARGIN, 2 * MARGIN].map((x) => ({ x, y: foot }))
  const besideHeadings = rows
    .filter(({ isHeaded }) => isHeaded)
    .map(({ box }) => ({
      x: box.x + box.width - width - MARGIN,
      y: box.y - HEADING_RISE * type - height / 2,
    }))
  const box = sketch.firstFree(
    [...corners, ...besideHeadings]
      .map((place) => ({ ...place, width, height }))
      .filter((place) => !rows.some((row) => overlap(row.box, place))),
  )
  if (box)
    drawLine(sketch, { id: 'key', direction: 'ltr' }, box, [
      { text: KEY, ink: 'ink-3', isItalic: true },
    ])
}

function drawHeading(sketch: Sketch, { entry, box }: Row, below: Passage, type: number): void {
  const { text, size } = fitText(entry.heading, SMALL * type, box.width - type)
  const passage = { ...below, id: `above ${below.id}` }
  const drop = -HEADING_RISE - PADDING - LINE_HEIGHT / 2
  const line = placeIn(box, type, passage)(0.4, drop, textWidth(text, size / type), size / type)
  drawLine(sketch, passage, line, [{ text, ink: 'ink-2', bold: true }], entry.heading)
}

/** “Why?” promises a demonstration, so exports leave it out. Returns the area in which a click means it. */
function drawMark(
  sketch: Sketch,
  { isChanged }: PlacedRule,
  { mark }: Row,
  place: Place,
): Box | undefined {
  if (!mark) return undefined
  const text = isChanged ? CHANGED : WHY
  const box = place(NUMBER_WIDTH + mark[0], mark[1] + 0.05, textWidth(text, SMALL), SMALL)
  const style = { size: box.height, bold: true, anchor: 'middle' } as const
  if (isChanged) return void sketch.text(centreOf(box), text, { ...style, ink: inkOf('loss') })
  const below = box.y + box.height
  sketch.layer(SIGN_LAYER, () => {
    sketch.text(centreOf(box), text, { ...style, ink: 'ink-2' })
    sketch.line([box.x, below], [box.x + box.width, below], { stroke: 'ink-2', weight: 1 })
  })
  return growBox(box, 0.4 * box.height)
}

function describe(heading: string, rule: PlacedRule): string {
  const struck = textOf(rule.pieces.filter(({ isStruck }) => isStruck))
  return [
    `${heading}, rule ${rule.number}: ${ruleText(rule)}`,
    rule.isChanged && `Changed: it lacks “${struck.trim()}”.`,
    rule.tags.length > 0 && `Last followed by ${rule.tags.join(', ')}.`,
    rule.isUnused && 'This run shows no use of it.',
    rule.isLit && 'It is the latest rule.',
    rule.isNeeded && 'Why is it needed?',
  ]
    .filter(Boolean)
    .join(' ')
}

/** What a rule has besides its words. */
function drawBand(sketch: Sketch, rule: PlacedRule, row: Row, place: Place, type: number): void {
  const { box, entry } = row
  const fill = rule.isChanged ? TONES.loss.fill : rule.isLit ? TONES.request.fill : 'surface'
  const band = growBox(box, -0.75)
  sketch.rect(band, { fill }, 6)
  const why = drawMark(sketch, rule, row, place)
  const [label, description] = [ruleLabel(rule), describe(entry.heading, rule)]
  sketch.targets.push({ type: 'rule', entity: rule.id, label, description, box, why })
  const { x, width } = place(0.04, 0, 0.18, 0)
  if (rule.isLit) sketch.rect({ ...band, x, width }, { fill: inkOf('request') }, 1.5)
  const text = tagText(rule.tags)
  const length = tagWidth(text, SMALL)
  const tag = place(box.width / type - 0.3 - length, 0, length, LINE_HEIGHT)
  if (text) drawTag(sketch, tag, text, SMALL * type, rule.isLit)
}

/** A detail has no `rule`. */
export function drawRow(
  sketch: Sketch,
  id: string,
  row: Row,
  rule: PlacedRule | undefined,
  type: number,
): void {
  const { pieces } = row.entry
  const passage = { id, direction: directionOf(textOf(pieces)) }
  const place = placeIn(row.box, type, passage)
  if (row.isHeaded) drawHeading(sketch, row, passage, type)
  if (rule) sketch.layer(id, () => drawBand(sketch, rule, row, place, type))
  const styled = (spans: Span[]): Span[] => (rule?.isUnused ? spans.map(quietly) : spans)
  const number = `${rule?.number ?? '–'}`
  const width = textWidth(number, 1)
  const span = { text: `${number} `, ink: 'ink-2', bold: !!rule?.isLit }
  drawLine(sketch, passage, place(NUMBER_WIDTH - 0.45 - width, 0, width, 1), styled([span]))
  for (const [i, line] of row.lines.entries())
    drawLine(
      sketch,
      passage,
      place(NUMBER_WIDTH, i * LINE_HEIGHT, line.width, 1),
      styled(spansOf(pieces, line)),
    )
}
