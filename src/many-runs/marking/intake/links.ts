/** Finds links in text, and rejoins those that a delimiter or a line break has split. */
import { intactLink } from '../../../sharing/links/link-text.ts'
import type { Row, Table } from './table.ts'

/** Enough for the longest link, wrapped at 60 characters. */
const WRAPPED_LINES_MAX = 300
const LINKS_MAX = 20
const LINK_START = /(?=(?:#|%23|%2523)(?:\n[> ]*)?s(?:\n[> ]*)?(?:=|%3D|%253D))/i
export const ADDRESS = /<?(?:https?:|file:|#s=)/

export const hasLink = (cell: string): boolean => LINK_START.test(cell)
export const hasAddress = (row: Row): boolean =>
  row.some((cell) => hasLink(cell) || ADDRESS.test(cell))
const piecesOf = (text: string): string[] => text.split(LINK_START, LINKS_MAX + 1).filter(hasLink)

/** Damaged links are included, unless they are the shortened label of a whole one. */
export function linksIn(text: string): string[] {
  const links = piecesOf(text).map(
    (piece) => intactLink(piece) ?? piece.split(/[\t\n;|"<]|,\s/, 1)[0] ?? piece,
  )
  const isLabel = (link: string): boolean => {
    const start = link.replace(/(…|\.\.\.).*|\s.*/, '')
    return links.some((other) => other.length > link.length && other.startsWith(start))
  }
  return [...new Set(links)].filter((link) => intactLink(link) || !isLabel(link))
}

/** How many of the `rest` complete the link that `start` begins; 0 if they do not. */
function partsMissing(start: string, rest: readonly string[], joint: string): number {
  const next = rest.findIndex((part) => (hasLink(start) ? ADDRESS : /https?:/).test(part))
  const parts = [start, ...(next < 0 ? rest : rest.slice(0, next))]
  // A line may break before the `#s=`, but an address and the next student's link are not one.
  if (!hasLink(start) && !/https?:[^\s,;|]*(#|%23)s/.test(parts.join(''))) return 0
  const isWhole = (count: number): boolean =>
    intactLink(parts.slice(0, count + 1).join(joint)) !== null
  return isWhole(parts.length) ? parts.findIndex((_, count) => isWhole(count)) : 0
}

/** The end of a text, if it may be the start of a link. */
function openEnd(text: string): string | null {
  const last = piecesOf(text).at(-1) ?? text
  return hasAddress([last]) && !intactLink(last) ? last : null
}

/** In the result, each link lies within one cell. */
export function withWholeLinks({ rows, delimiter }: Table): Row[] {
  const whole: Row[] = []
  for (let i = 0; i < rows.length; i++) {
    const cells = [...(rows[i] as Row)]
    const start = openEnd(cells.join(delimiter))
    if (start) {
      const below = rows.slice(i + 1, i + WRAPPED_LINES_MAX)
      const lines = below.map((row) => row.join(delimiter))
      const count = partsMissing(start, lines, '\n')
      for (const [first, ...others] of below.slice(0, count))
        cells.push(`${cells.pop()}\n${first}`, ...others)
      i += count
    }
    for (let at = 0; at < cells.length - 1; at++) {
      const end = openEnd(cells[at] as string)
      const count = end
        ? partsMissing(end, cells.slice(at + 1, at + WRAPPED_LINES_MAX), delimiter)
        : 0
      if (count > 0) cells.splice(at, count + 1, cells.slice(at, at + count + 1).join(delimiter))
    }
    whole.push(cells)
  }
  return whole
}
