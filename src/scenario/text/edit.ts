/** Edits single lines of a scenario's text, and keeps all others as they were typed. */
import type { Values } from '../document/parameters.ts'
import { parseText } from './parse.ts'
import type { TextLine } from './parsed-text.ts'

/** The line with other words before its comment. */
export const reworded = ({ comment }: TextLine, words: string): string =>
  [words, comment].filter(Boolean).join(' ')

/** The text with these values on its `set` or `compare` line. Without any, it has no such line. */
export function withValues(text: string, word: 'set' | 'compare', values: Values): string {
  const { lines, title, system, set, [word]: old } = parseText(text)
  const pairs = Object.entries(values).map((pair) => pair.join('='))
  const words = pairs.length > 0 ? [word, ...pairs].join(' ') : ''
  const typed = lines.map(({ from, to }) => text.slice(from, to))
  const added = [old ? reworded(old.line, words) : words].filter(Boolean)
  const above = (set ?? system ?? title)?.line.number ?? 0
  return typed.toSpliced(old ? old.line.number - 1 : above, old ? 1 : 0, ...added).join('\n')
}

/** The text with one more label on its last `hide` line, or else on a new one below its headings. */
export function withHidden(text: string, label: string): string {
  const { lines, title, system, set, compare, hides } = parseText(text)
  const typed = lines.map(({ from, to }) => text.slice(from, to))
  // A comma would end the entry, and a `#` might begin a comment.
  const entry = label.replace(/,|#(?!\d)/g, ' ').replace(/\s+/g, ' ')
  const old = hides.at(-1)?.line
  if (old) return typed.with(old.number - 1, reworded(old, `${old.text}, ${entry}`)).join('\n')
  const above = Math.max(0, ...[title, system, set, compare].map((each) => each?.line.number ?? 0))
  return typed.toSpliced(above, 0, `hide ${entry}`).join('\n')
}
