/** Splits the text of an expression into tokens. */
import { ExpressionError } from './syntax.ts'

export interface Token {
  /** Keywords are symbols. */
  readonly type: 'number' | 'text' | 'name' | 'symbol' | 'end'
  readonly text: string
  readonly at: number
}

export const KEYWORDS = ['and', 'or', 'not', 'in', 'for', 'if', 'else', 'true', 'false']

const HINTS: Readonly<Record<string, string>> = {
  '&': 'write "and" in place of "&&"',
  '|': 'write "or" in place of "||"',
  '!': 'write "not" in place of "!"',
  '"': "write text in single quotes, as in 'idle'",
  "'": 'the text has no closing quote',
  ':': 'there are no slices; write “[list[i] for i in range(len(list)) if i >= first]”',
  '{': 'there are no maps or sets; use a list',
  '#': 'an expression cannot have a comment; use the operation note',
  '?': 'write a choice as "a if condition else b"',
}

export function tokenize(source: string): readonly Token[] {
  const tokens: Token[] = []
  const pattern = /(\d+(?:\.\d+)?)|('[^']*')|([A-Za-z]\w*)|([=!<>]=|[-+*/%<>=()[\],.;])|(\S)/g
  for (const { 0: text, 1: number, 2: quoted, 3: word, 5: other, index: at } of source.matchAll(
    pattern,
  )) {
    if (other) throw new ExpressionError(HINTS[other] ?? `unexpected "${other}"`, at)
    const isName = word && !KEYWORDS.includes(word)
    tokens.push({
      type: number ? 'number' : quoted ? 'text' : isName ? 'name' : 'symbol',
      text,
      at,
    })
  }
  return [...tokens, { type: 'end', text: '', at: source.length }]
}
