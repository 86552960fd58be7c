/** Finds glossary terms in story text. */

import { boldParts } from '../../../base/marked-text.ts'
import type { GlossaryEntry } from '../../../scenario/document/library-entry.ts'

export interface Piece {
  readonly text: string
  readonly bold: boolean
  readonly entry?: GlossaryEntry
  /** The colour token of a keyword. */
  readonly ink?: string | undefined
}

export const normalize = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[\s-]+/g, ' ')
    .replaceAll('’', "'")

const patternOf = (name: string): string =>
  name
    .replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
    .replaceAll(' ', '[\\s-]+')
    .replaceAll("'", "['’]")

/** Returns a function that splits text at **bold** marks and at the first use of each term; the longest name wins. */
export function termFinder(
  glossary: readonly GlossaryEntry[],
  scenario = '',
): (text: string) => Piece[] {
  const byName = new Map<string, GlossaryEntry>()
  // The lesson's own entries come last and so override other meanings of a word.
  const own = glossary.filter(({ lessons }) => lessons.includes(scenario))
  for (const entry of [...glossary.filter(({ local }) => !local), ...own])
    for (const name of [entry.term, ...(entry.aliases ?? [])]) byName.set(normalize(name), entry)
  const names = [...byName.keys()].sort((a, b) => b.length - a.length).map(patternOf)
  const pattern = new RegExp(`\\b(${names.join('|')})(?:s|(?<=[sxzo]|[cs]h)es)?\\b`, 'gi')
  return (text) => {
    const pieces: Piece[] = []
    for (const [i, part] of boldParts(text).entries()) {
      const bold = i % 2 === 1
      let end = 0
      for (const match of part.matchAll(pattern)) {
        const entry = byName.get(normalize(match[1] ?? ''))
        if (!entry || pieces.some((piece) => piece.entry === entry)) continue
        pieces.push({ text: part.slice(end, match.index), bold }, { text: match[0], bold, entry })
        end = match.index + match[0].length
      }
      pieces.push({ text: part.slice(end), bold })
    }
    return pieces.filter((piece) => piece.text !== '')
  }
}
