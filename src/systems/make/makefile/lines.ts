/** The lexical level: logical lines, comments, and separators outside `$(…)`. */
import { MakefileError, type Place } from './makefile-error.ts'

export interface Line {
  readonly place: Place
  readonly text: string
}

export const splitLines = (text: string): string[] =>
  text.replace(/^\ufeff/, '').split(/\r\n|\r|\n/)

/** Joins lines that a backslash continues. */
export function* linesOf(text: string, placeOf: (line: number) => Place): Generator<Line> {
  const raw = splitLines(text)
  for (let at = 0; at < raw.length; at++) {
    const place = placeOf(at + 1)
    const parts = [raw[at] as string]
    while (/(?<!\\)(?:\\\\)*\\$/.test(parts.at(-1) as string) && at + 1 < raw.length)
      parts.push(raw[++at] as string)
    const joined = parts
      .map((part, i) => (i < parts.length - 1 ? part.slice(0, -1) : part))
      .map((part, i) => (i > 0 ? part.trimStart() : part))
      .map((part, i) => (i < parts.length - 1 ? part.trimEnd() || part : part))
      .join(' ')
    yield { place, text: joined }
  }
}

export function requireText(text: string, place: Place): void {
  if (text.includes('\0'))
    throw new MakefileError(place, 'this is not text; save the file as UTF-8')
}

/** The first of `characters` that is neither escaped nor inside a variable reference, or -1. */
export function findOutside(text: string, characters: string): number {
  for (let i = 0; i < text.length; i++) {
    const each = text[i] as string
    if (characters.includes(each)) return i
    if (each === '\\' && text[i + 1] !== '$') i++
    else if (each === '$') {
      while (text[i] === '$') i++
      i = text[i] === '(' || text[i] === '{' ? findClosingBracket(text, i) : i - 1
      if (i < 0) break
    }
  }
  return -1
}

/** The bracket that closes the one at `at`, or -1. */
export function findClosingBracket(text: string, at: number): number {
  const open = text[at]
  const close = open === '(' ? ')' : '}'
  let depth = 0
  for (let i = at; i < text.length; i++) {
    if (text[i] === open) depth++
    else if (text[i] === close && --depth === 0) return i
  }
  return -1
}

export function splitAt(text: string, separator: string): [string, string | null] {
  const at = findOutside(text, separator)
  return at < 0 ? [text, null] : [text.slice(0, at), text.slice(at + 1)]
}

export const withoutComment = (text: string): string => splitAt(text, '#')[0].replaceAll('\\#', '#')

export function firstWord(text: string): [word: string, rest: string] {
  const [whole = '', word = ''] = /^\s*([-a-z]+)(?:\s+|$|(?=\())/.exec(text) ?? []
  return [word, text.slice(whole.length)]
}

/** At commas outside brackets; what is more than `most` stays with the last. */
export function splitArguments(text: string, most: number): string[] {
  const parts: string[] = []
  let depth = 0
  let from = 0
  for (let i = 0; i < text.length && parts.length < most - 1; i++) {
    const each = text[i] as string
    if (each === '(' || each === '{') depth++
    else if (each === ')' || each === '}') depth--
    else if (each === ',' && depth === 0) {
      parts.push(text.slice(from, i))
      from = i + 1
    }
  }
  return [...parts, text.slice(from)]
}
