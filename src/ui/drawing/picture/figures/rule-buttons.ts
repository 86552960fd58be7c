/** The row of buttons that open the parts of the rules. Each shows the tags, the light and the changes that its part hides. */

import type { PlacedRule, Rules } from '../../../../analysis/rules/figure.ts'
import { type OpenPart, partsOf, placedRules } from '../../../../analysis/rules/open-part.ts'
import { sum } from '../../../../base/arithmetic.ts'
import { joinWithAnd } from '../../../../base/words.ts'
import { partTitle, type RulePart } from '../../../../simulation/trace/run-rules.ts'
import { SIGN_LAYER } from '../footnote.ts'
import { type Box, growBox, Sketch } from '../sketch.ts'
import { textWidth } from '../text.ts'
import { inkOf, TONES } from '../tones.ts'
import { CHANGED, MARGIN } from './rule-layout.ts'
import { drawTag, NAMES_IN_TAG, tagText, tagWidth, widestTag } from './rule-tags.ts'

const SIZE = 14
const TITLE_SIZE = 18
const TAG_SIZE = 13
const HEIGHT = 24
const TAG_HEIGHT = 18
const GAP = 4
const INSET = 8
const MIDDLE = GAP + HEIGHT / 2
const CHANGED_WIDTH = textWidth(CHANGED, TAG_SIZE) + GAP

interface Button {
  readonly part: RulePart
  readonly box: Box
  /** The room of `CHANGED` and the tag. */
  readonly signs: Box
}

export interface ButtonRow {
  readonly height: number
  readonly buttons: readonly Button[]
  readonly namesInTag: number
}

function widthOfSigns({ roles }: Rules, part: RulePart, namesInTag: number): number {
  const own = roles.filter(({ rules }) => rules.some((rule) => rule.part === part))
  if (own.length === 0) return 0
  const machines = [...new Set(own.flatMap((role) => role.machines))]
  const isChanged = own.some(({ rules }) =>
    rules.some((rule) => rule.part === part && rule.isChanged),
  )
  return widestTag(machines, TAG_SIZE, namesInTag) + GAP + (isChanged ? CHANGED_WIDTH : 0)
}

/** Where the row is narrow, the tags are shortened, and if that is not enough, they stand below the titles. */
export function buttonRow(figure: Rules, panelWidth: number): ButtonRow {
  const parts = partsOf(figure)
  if (parts.length < 2) return { height: 0, buttons: [], namesInTag: 0 }
  const room = panelWidth - 2 * MARGIN - (parts.length - 1) * GAP
  const titleWidth = (part: RulePart): number =>
    textWidth(partTitle(figure, part), SIZE) + 2 * INSET
  const names = [NAMES_IN_TAG, 2].find(
    (most) => sum(parts.map((part) => titleWidth(part) + widthOfSigns(figure, part, most))) <= room,
  )
  const height = names ? HEIGHT : HEIGHT + TAG_HEIGHT
  let x = MARGIN
  const buttons = parts.map((part) => {
    const width = names ? titleWidth(part) + widthOfSigns(figure, part, names) : room / parts.length
    const box = { x, y: GAP, width, height }
    const [indent, y] = [names ? titleWidth(part) : INSET, GAP + height - (HEIGHT + TAG_HEIGHT) / 2]
    const signs = { x: x + indent, y, width: width - indent - GAP, height: TAG_HEIGHT }
    x += width + GAP
    return { part, box, signs }
  })
  return { height: GAP + height, buttons, namesInTag: names ?? 2 }
}

/** What the rules would show if they were in view. */
const sentencesAbout = (hidden: readonly PlacedRule[]): string[] => [
  ...hidden.flatMap(({ number, isChanged }) => (isChanged ? `Rule ${number} is changed.` : [])),
  ...hidden.flatMap(({ number, tags }) =>
    tags.length > 0 ? `${joinWithAnd(tags)} last followed rule ${number}.` : [],
  ),
]

function drawSigns(
  sketch: Sketch,
  room: Box,
  hidden: readonly PlacedRule[],
  namesInTag: number,
): void {
  const indent = hidden.some(({ isChanged }) => isChanged) ? CHANGED_WIDTH : 0
  const style = { size: TAG_SIZE, bold: true, ink: inkOf('loss') }
  if (indent > 0) sketch.text([room.x, room.y + room.height / 2], CHANGED, style)
  const text = tagText(
    hidden.flatMap(({ tags }) => tags),
    namesInTag,
  )
  const width = Math.min(tagWidth(text, TAG_SIZE), room.width - indent)
  const isLit = hidden.some((rule) => rule.isLit)
  if (text) drawTag(sketch, { ...room, x: room.x + indent, width }, text, TAG_SIZE, isLit)
}

/** An export has the open part's title in the buttons' place, and their signs in words. */
function printTitle(sketch: Sketch, title: string, hidden: readonly PlacedRule[]): void {
  const paper = new Sketch(sketch.width, sketch.height)
  const inset = MARGIN + INSET - 1
  const room = sketch.width - 3 * inset - textWidth(title, TITLE_SIZE)
  paper.text([inset, MIDDLE], title, { size: TITLE_SIZE, bold: true })
  const style = { size: SIZE, ink: 'ink-2', anchor: 'end', room } as const
  paper.text([sketch.width - inset, MIDDLE], sentencesAbout(hidden).join(' '), style)
  sketch.printed.push(...paper.shapes)
}

export function drawButtons(sketch: Sketch, figure: Rules, row: ButtonRow, open: OpenPart): void {
  const allHidden = placedRules(figure).filter(
    ({ id, part }) => part !== open.part && !open.others.includes(id),
  )
  for (const { part, box, signs } of row.buttons) {
    const [label, isPressed] = [partTitle(figure, part), part === open.part]
    const hidden = allHidden.filter((rule) => rule.part === part)
    const isLit = hidden.some((rule) => rule.isLit)
    const isChanged = hidden.some((rule) => rule.isChanged)
    const fill = isChanged ? TONES.loss.fill : 'surface'
    const paint = isPressed
      ? { fill: 'sunken', stroke: 'ink' }
      : { fill, stroke: 'line-strong', weight: 1 }
    const style = { size: SIZE, bold: isPressed, room: box.width - INSET - GAP }
    sketch.layer(SIGN_LAYER, () => {
      sketch.rect(box, paint, 6)
      // With the lit rule's whole tint, the button would seem to be pressed.
      if (isLit) sketch.rect({ ...growBox(box, -2), width: 3 }, { fill: inkOf('request') }, 1.5)
      sketch.text([box.x + INSET, MIDDLE], label, style)
      drawSigns(sketch, signs, hidden, row.namesInTag)
    })
    const sentences = [...sentencesAbout(hidden), ...(isLit ? ['It has the latest rule.'] : [])]
    const description = sentences.length > 0 ? `${label}. ${sentences.join(' ')}` : label
    sketch.targets.push({ type: 'part', entity: part, label, description, box, isPressed })
    if (isPressed) printTitle(sketch, label, allHidden)
  }
}
