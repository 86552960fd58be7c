/** The line under the machines: the names of the marked groups, and the way to hidden state. */
import { chartKindOf } from '../../../../analysis/lesson/chart-kind.ts'
import type { LessonModel } from '../../../../analysis/lesson/model.ts'
import { pushTo } from '../../../../analysis/lesson/sorted.ts'
import { count } from '../../../../analysis/wording/numbers.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { drawFootnote, FOOTNOTE_WIDTH } from '../footnote.ts'
import type { Moment } from '../moment.ts'
import type { Listed, Sketch } from '../sketch.ts'
import { textWidth } from '../text.ts'
import type { Card } from './card.ts'
import { hasState } from './card-size.ts'
import { current } from './card-view.ts'

export const FOOTER = 22
const MARGIN = 12

/** A session names its groups in the diagram, and its tiles have room for their state. */
export const needsFooter = (
  model: LessonModel,
  cards: readonly Pick<Card, 'node' | 'form'>[],
): boolean =>
  (chartKindOf(model) === 'lesson' || cards.some(({ form }) => form !== 'tile')) &&
  cards.some(
    ({ node, form }) =>
      node.memberships ||
      form === 'dot' ||
      (form !== 'card' && (hasState(node) || node.statuses.length > 0)),
  )

function groupsAt(
  { cards, trace }: LessonModel,
  prefix: number,
): (Listed & { name: string; label: string })[] {
  const members = new Map<string, string[]>()
  const first = new Map<string, { group: string; groupEntity?: number | undefined }>()
  for (const node of cards)
    for (const membership of current(node.memberships, prefix)) {
      const label = `${membership.mark} ${membership.group.replace(/^\d+$/, 'group $&')}`
      pushTo(members, label, node.name)
      first.set(label, membership)
    }
  return [...first]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([label, { group, groupEntity = NONE }]) => ({
      name: group,
      label,
      text: `${label}: ${[...new Set(members.get(label))].join(', ')}`,
      entity: groupEntity === NONE ? undefined : trace.nameOf(groupEntity),
    }))
}

export function drawFooter(
  sketch: Sketch,
  { model, prefix, highlights }: Moment,
  hidden: readonly Listed[],
): void {
  const line = { y: sketch.height - FOOTER, height: FOOTER - 4 }
  const widthOf = (text: string): number => textWidth(text, 11) + 16
  let right = sketch.width - MARGIN
  const addMore = (entity: string, label: string, list: readonly Listed[]): void => {
    drawFootnote(sketch, [right - FOOTNOTE_WIDTH / 2, line.y + line.height / 2], {
      entity,
      label,
      list,
    })
    right -= FOOTNOTE_WIDTH + 8
  }
  if (hidden.length > 0)
    addMore('/machines', `more about ${count(hidden.length, 'machine')}`, hidden)
  const groups = groupsAt(model, prefix)
  const fitsAll = (key: 'text' | 'label'): boolean =>
    groups.reduce((x, group) => x + widthOf(group[key]) + 6, MARGIN) <= right
  const key = fitsAll('text') ? 'text' : 'label'
  if (!fitsAll(key)) addMore('/groups', `all ${count(groups.length, 'group')}`, groups)
  let x = MARGIN
  for (const group of groups) {
    const { entity, label, text, name } = group
    const box = { ...line, x, width: widthOf(group[key]) }
    if (x + box.width > right) break
    sketch.chip(box, group[key], 'group', highlights.of(name))
    if (entity)
      sketch.targets.push({ type: 'chip', entity, label, description: `Group ${text}`, box })
    else sketch.say(`Group ${text}`)
    x += box.width + 6
  }
}
