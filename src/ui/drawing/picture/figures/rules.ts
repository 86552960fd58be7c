/** One part of a protocol's rules, with each machine's tag beside the rule that it last followed. */

import type { LessonModel } from '../../../../analysis/lesson/model.ts'
import type { PlacedRule, Rules } from '../../../../analysis/rules/figure.ts'
import {
  highlightsOfRule,
  listOf,
  type OpenPart,
  openPartOf,
  placedRules,
} from '../../../../analysis/rules/open-part.ts'
import { cached } from '../../../../base/cached.ts'
import { LruCache } from '../../../../base/lru-cache.ts'
import { ruleText } from '../../../../simulation/trace/run-rules.ts'
import type { RunSetup } from '../../../../simulation/trace/setup.ts'
import { forLayout, type Moment } from '../moment.ts'
import type { Size } from '../scene.ts'
import { growBox, RING, Sketch } from '../sketch.ts'
import { type ButtonRow, buttonRow, drawButtons } from './rule-buttons.ts'
import { entriesOf, legibleHeight, type Row, type RuleLayout, ruleLayout } from './rule-layout.ts'
import { drawKey, drawParagraph, drawRow } from './rule-rows.ts'

const NOTE_SIZE = 17
const LAYOUTS_KEPT = 8
/** Several widths are tried for each part of one picture. */
const HEIGHTS_KEPT = 128

/** These decide the room and the type. The simulation's part is folded away, and makes do with that room. */
const PROTOCOL: readonly OpenPart[] = [
  { part: 'normal', others: [] },
  { part: 'failure', others: [] },
]

export const openPartAt = (moment: Moment, show = moment.show): OpenPart =>
  openPartOf(moment.model, show, forLayout(moment).highlights.patterns)

const heightsOf = cached((_: RunSetup) => new LruCache<string, number>(HEIGHTS_KEPT))

/** The height at which a part has the type of the Diagram's labels. */
export function legiblePartHeight(model: LessonModel, open: OpenPart, width: number): number {
  const [heights, key] = [heightsOf(model.setup), `${width} ${open.part} ${open.others}`]
  const figure = listOf(model)
  const height =
    heights.get(key) ??
    buttonRow(figure, width).height + legibleHeight(entriesOf(figure, open), width) + 1
  heights.set(key, height)
  return height
}

/** The room that the rules ask for. It ignores the user's choice of a part, which must not move the stage. */
export function legibleRulesHeight(moment: Moment, width: number): number {
  const { chosenRules: _, ...show } = moment.show
  const parts = [...PROTOCOL, openPartAt(moment, show)]
  return Math.max(...parts.map((open) => legiblePartHeight(moment.model, open, width)))
}

interface Drawn {
  readonly buttons: ButtonRow
  readonly layout: RuleLayout
  /** Each row with each set of tags that it has had. A frame only collects these. */
  readonly rows: Map<string, Sketch>
}

const drawingsOf = cached((_: RunSetup) => new LruCache<string, Drawn>(LAYOUTS_KEPT))

function laidOut(figure: Rules, open: OpenPart, panel: Size): Drawn {
  const buttons = buttonRow(figure, panel.width)
  const others = PROTOCOL.filter(({ part }) => part !== open.part).map((each) =>
    entriesOf(figure, each),
  )
  const layout = ruleLayout(entriesOf(figure, open), others, panel, buttons.height)
  return { buttons, layout, rows: new Map() }
}

function drawnRow(
  { layout, rows }: Drawn,
  id: string,
  row: Row,
  rule: PlacedRule | undefined,
): Sketch {
  const key = `${id} ${rule?.isLit} ${rule?.isUnused} ${rule?.tags}`
  const known = rows.get(key)
  if (known) return known
  const sketch = new Sketch(row.box.width, row.box.height)
  drawRow(sketch, id, row, rule, layout.type)
  rows.set(key, sketch)
  return sketch
}

/** Italics tell the run's future, which would answer a question, and which the user of a Sandbox has yet to choose. */
function shownRules({ model, show }: Moment, figure: Rules): PlacedRule[] {
  const rules = placedRules(show.hasPlainRules ? listOf(model) : figure)
  const isOpenEnded = show.hasPlainRules || show.mode === 'sandbox'
  return isOpenEnded ? rules.map((rule) => ({ ...rule, isUnused: false })) : rules
}

/** The rules choose their own type size, and have their roles' headings in place of a title. */
export function fitRules(
  moment: Moment,
  figure: Rules,
  panel: Size,
): { readonly sketch: Sketch; readonly scale: number } {
  const [drawings, open] = [drawingsOf(moment.model.setup), openPartAt(moment)]
  const key = `${panel.width} ${panel.height} ${open.part} ${open.others}`
  const drawn = drawings.get(key) ?? laidOut(figure, open, panel)
  drawings.set(key, drawn)
  const scale = Math.min(1, panel.height / drawn.layout.height)
  const sketch = new Sketch(panel.width / scale, panel.height / scale)
  if (scale < 1) sketch.problems.push('the rules are too long for their panel')
  drawButtons(sketch, figure, drawn.buttons, open)
  const rules = shownRules(moment, figure).filter(({ id }) =>
    drawn.layout.rows.some(({ entry }) => entry.rule?.id === id),
  )
  for (const [i, row] of drawn.layout.rows.entries()) {
    const rule = rules.find(({ id }) => id === row.entry.rule?.id)
    const { shapes, targets } = drawnRow(drawn, rule ? `rule ${rule.id}` : `detail ${i}`, row, rule)
    sketch.shapes.push(...shapes)
    sketch.targets.push(...targets)
    if (rule)
      sketch.highlight(growBox(row.box, -RING), highlightsOfRule(rule, moment.highlights.patterns))
  }
  if (rules.some(({ isUnused }) => isUnused)) drawKey(sketch, drawn.layout)
  if (open.part === 'simulation')
    for (const pieces of figure.details) sketch.say(ruleText({ pieces }))
  if (figure.note) {
    const place = { x: NOTE_SIZE, y: NOTE_SIZE, width: panel.width - 2 * NOTE_SIZE }
    drawParagraph(sketch, 'note', [{ text: figure.note }], place, NOTE_SIZE)
    sketch.say(figure.note)
  }
  return { sketch, scale }
}
