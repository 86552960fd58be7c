/** Breaks plain text into lines, in any script. */
import { linesOf } from './figures/rule-lines.ts'

/** Nothing is left out: a word that is wider than the room, such as a long file name, continues on the next line. */
export function wrapText(given: string, size: number, room: number, isBold = true): string[] {
  const text = given.split(' ').filter(Boolean).join(' ')
  if (text === '') return []
  const pieces = [{ text, ...(isBold && { tone: 'strong' as const }) }]
  return linesOf(pieces, room / size).map(({ from, to }) => text.slice(from, to).trimEnd())
}
