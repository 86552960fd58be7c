/** The few rules that a demonstration is about, as a strip above its picture. */

import { joinWithAnd } from '../../../../base/words.ts'
import {
  RULES_FIGURE,
  type RulePiece,
  type RunRule,
  ruleLabel,
  rulesIn,
  ruleText,
} from '../../../../simulation/trace/run-rules.ts'
import { cacheLayout } from '../layout-cache.ts'
import type { Moment } from '../moment.ts'
import { Sketch } from '../sketch.ts'
import { TONES } from '../tones.ts'
import { LEGIBLE_SIZE, LINE_HEIGHT } from './rule-layout.ts'
import { linesOf } from './rule-lines.ts'
import { drawParagraph } from './rule-rows.ts'

/** The name of its panel. */
export const QUOTED_RULES = 'Affected rules'

const MARGIN = 6

const quotation = (rule: RunRule): RulePiece[] => [
  { text: `${ruleLabel(rule)}${rule.isChanged ? ', changed' : ''}: `, tone: 'plain' },
  ...rule.pieces,
]

function description(rule: RunRule): string {
  const struck = rule.pieces.flatMap(({ text, isStruck }) => (isStruck ? text : [])).join('')
  const change = rule.isChanged ? ` Changed: it lacks “${struck.trim()}”.` : ''
  return `${ruleLabel(rule)}: ${ruleText(rule)}${change}`
}

/** The rules that go with the needed one would fill the picture, so they are only named. */
function droppedSentences(rules: readonly RunRule[]): string[] {
  const numbers = joinWithAnd(rules.map(({ number }) => String(number)))
  const subject = rules.length > 1 ? `Rules ${numbers} are` : `Rule ${numbers} is`
  return rules.length > 0 ? [`${subject} struck out too.`] : []
}

function drawStrip(all: readonly RunRule[], ids: readonly string[], width: number): Sketch {
  const quoted = all.filter(({ id }) => ids.includes(id))
  const dropped = droppedSentences(all.filter((rule) => rule.isChanged && !quoted.includes(rule)))
  const paragraphs = [...quoted.map(quotation), ...dropped.map((text) => [{ text }])]
  const room = { x: 2.5 * MARGIN, width: width - 5 * MARGIN }
  const lines = paragraphs.flatMap((pieces) => linesOf(pieces, room.width / LEGIBLE_SIZE))
  const height = lines.length * LINE_HEIGHT * LEGIBLE_SIZE + 1.5 * MARGIN
  const sketch = new Sketch(width, height + MARGIN / 2)
  const { fill } = quoted.some(({ isChanged }) => isChanged) ? TONES.loss : TONES.request
  sketch.rect({ x: MARGIN, y: 0, width: width - 2 * MARGIN, height }, { fill }, MARGIN)
  let y = 0.75 * MARGIN
  for (const [i, pieces] of paragraphs.entries())
    y += drawParagraph(sketch, `quotation ${i}`, pieces, { ...room, y }, LEGIBLE_SIZE)
  for (const text of [...quoted.map(description), ...dropped]) sketch.say(text)
  return sketch
}

/** Undefined if the picture quotes no rule, or has the whole list. */
export function quotedRules(moment: Moment, width: number): Sketch | undefined {
  const ids = moment.show.quotedRules
  if (!ids || moment.figures?.includes(RULES_FIGURE)) return undefined
  const strip = cacheLayout(moment, { width, height: 0 }, ['quoted rules', ids], () =>
    drawStrip(rulesIn(moment.model.setup.rules), ids, width),
  )
  // A panel draws its divider on its sketch, so each frame needs its own.
  const sketch = new Sketch(strip.width, strip.height)
  sketch.shapes.push(...strip.shapes)
  sketch.drawn.push(...strip.drawn)
  return sketch
}
