/** How much room a machine needs. Sizes hold for the whole run, so that cards do not move as it plays. */
import { chipText } from '../../../../analysis/lesson/figure.ts'
import type { LessonNode, Row } from '../../../../analysis/lesson/model.ts'
import { textWidth } from '../text.ts'

/** A full card, a name with one line of state, a name alone, or a dot. */
export type Form = 'card' | 'tile' | 'name' | 'dot'

/** The type of a card's state, which is at least 14 px in Present at 1280×720. It shrinks only if two lines are too few. */
export const TYPE = 14.3
export const TITLE = 29
export const PAD = 7
export const LINE = 27
export const CHIP_LINE = 24
/** What a second line of text adds. */
export const WRAP = 15
export const TILE = 41
export const LOWEST_CARD = TITLE + LINE + 2
const MOST_CHIPS = 8

export const widthOf = (text: string): number => textWidth(text, TYPE)

/** One line if the text fits, otherwise its most even split at a space. */
export function wrap(text: string, room: number, size = TYPE): string[] {
  if (textWidth(text, size) <= room) return [text]
  const width = (lines: string[]): number => Math.max(...lines.map(widthOf))
  const splits = [...text.slice(0, 200).matchAll(/[ ,/]/g)].map(({ index }) => [
    text.slice(0, index + 1).trim(),
    text.slice(index + 1).trim(),
  ])
  return splits.sort((a, b) => width(a) - width(b))[0] ?? [text]
}

const widths = new WeakMap<object, number>()

function widestOf<T>(history: readonly T[], textOf: (entry: T) => string): number {
  const width =
    widths.get(history) ??
    history.reduce((most, entry) => Math.max(most, widthOf(textOf(entry))), 0)
  widths.set(history, width)
  return width
}

const statusWidth = (node: LessonNode): number => widestOf(node.statuses, ({ text }) => text)
const valueWidth = ({ history }: Row): number =>
  widestOf(
    history,
    ({ chips, total }) => `${total > 1 ? `+${total} ` : ''}${chipText(chips.at(-1) ?? '')}`,
  )
const chipWidth = ({ chips, memberships }: LessonNode): number =>
  chips ? widestOf(chips.all.all, ({ text }) => (memberships ? `① ${text}` : text)) : 0

/** A crash is shown in the title, and needs no line. */
export const hasStatus = ({ statuses }: LessonNode): boolean =>
  statuses.some(({ text, power }) => text !== '' && !power)

export const hasState = (node: LessonNode): boolean =>
  hasStatus(node) || node.rows.length > 0 || node.chips !== undefined

export const statusHeight = (node: LessonNode, room: number): number =>
  hasStatus(node) ? LINE + (statusWidth(node) + 8 > room ? WRAP : 0) : 0

/** In a narrow card the label stands above the values. */
export const isStacked = (row: Row, room: number): boolean =>
  widthOf(row.label) + valueWidth(row) + 16 > room

export const rowHeight = (row: Row, room: number): number =>
  LINE + (isStacked(row, room) ? WRAP + 3 : 0) + (valueWidth(row) + 10 > room ? WRAP : 0)

export const chipHeight = (node: LessonNode, room: number): number =>
  CHIP_LINE + (chipWidth(node) + 8 > room ? WRAP : 0)

/** Independent of the card's contents, so that machines stand in the same places in every run. */
export function leastWidth(node: LessonNode, form: Form): number {
  const name = Math.min(150, textWidth(node.name, 12) + 2 * PAD + 2)
  return form === 'dot' ? 8 : Math.max(name, { card: 104, tile: 61, name: 0 }[form])
}

export function fullHeight(node: LessonNode, form: Form, width: number): number {
  const room = width - 2 * PAD
  if (form === 'dot') return 10
  if (form === 'name') return 24
  if (form === 'tile') {
    const line = Math.max(statusWidth(node), chipWidth(node), ...node.rows.map(valueWidth))
    // A chip that is there from the start needs a line beside any other state.
    const hasTwo = node.chips?.all.all[0]?.at === 0
    return TILE + (line > room + 4 || hasTwo ? WRAP : 0)
  }
  const rows = node.rows.reduce((sum, row) => sum + rowHeight(row, room), 0)
  const chips = Math.min(MOST_CHIPS, node.chips?.most ?? 0) * chipHeight(node, room)
  return Math.max(LOWEST_CARD, TITLE + statusHeight(node, room) + rows + chips + 2)
}
