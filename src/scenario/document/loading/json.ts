/**
 * Locates errors in JSON text, because browsers word them differently and some give no line. The scan also refuses
 * deep nesting before the browser's parser recurses into it, and duplicate keys, which that parser ignores.
 */

import { quoteValue, Refusal } from '../refusal.ts'
import { DEPTH_MAX } from './plain.ts'

/** Includes the no-break and zero-width spaces of text copied from a web page. */
const SPACE = /[\s\u200b]*/y
const NUMBER = /-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?/y
// biome-ignore lint/suspicious/noControlCharactersInRegex: JSON forbids them in a text
const TEXT = /"(?:[^"\\\u0000-\u001f]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*"/y
const WORD = /true|false|null/y
/** The traces of a wrong encoding: replacement characters, and the zero bytes of UTF-16. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: no text has one
const WRONG_ENCODING = /[\u0000\ufffd]/
/** Characters that come from other languages' syntax or from editors that curl quotes. */
const COMMON_MISTAKES: readonly (readonly [letters: string, problem: string])[] = [
  ['/#', 'JSON has no comments'],
  ["“”„«»‘’'", 'quotes must be straight and double, as in "name"'],
]
const CUT_SHORT = 'the text ends too early'

export function parseJson(text: string): unknown {
  const scan = new Scan(text)
  scan.encoding()
  scan.whole()
  return JSON.parse(text.replace(/("(?:[^"\\]|\\.)*")|[\s\u200b]+/g, '$1'))
}

class Scan {
  private at = 0
  private readonly text: string
  constructor(text: string) {
    this.text = text
  }

  encoding(): void {
    const at = this.text.search(WRONG_ENCODING)
    if (at < 0) return
    this.at = at
    this.fail('this is not UTF-8 text; save the file as UTF-8')
  }

  whole(): void {
    this.value(0)
    this.take(SPACE)
    if (this.at < this.text.length) this.fail('unexpected text after the end of the document')
  }

  private value(depth: number): void {
    this.take(SPACE)
    const first = this.text[this.at]
    if (first === undefined) this.fail(CUT_SHORT)
    if (depth > DEPTH_MAX) this.fail(`it is nested deeper than ${DEPTH_MAX} levels`)
    if (first === '{') this.object(depth)
    else if (first === '[') this.items(']', () => this.value(depth + 1))
    else if (first === '"') this.string()
    else if (!this.take(NUMBER) && !this.take(WORD))
      this.fail(`${quoteValue(first)} cannot begin a value`)
  }

  private object(depth: number): void {
    const keys = new Set<string>()
    this.items('}', () => {
      this.take(SPACE)
      if (/^\d,\d$/.test(this.text.slice(this.at - 2, this.at + 1)))
        this.fail('a number has no comma: write 1.5 for a decimal, and 1500 without a separator')
      if (this.text[this.at] !== '"') this.fail('expected a name in double quotes')
      const start = this.at
      const key = this.string()
      if (keys.has(key)) {
        this.at = start
        this.fail(`${key} is given twice`)
      }
      keys.add(key)
      this.take(SPACE)
      if (this.text[this.at] !== ':') this.fail('expected a colon')
      this.at++
      this.value(depth + 1)
    })
  }

  private items(close: string, item: () => void): void {
    this.at++
    this.take(SPACE)
    if (this.text[this.at] === close) {
      this.at++
      return
    }
    for (;;) {
      item()
      this.take(SPACE)
      const next = this.text[this.at]
      if (next !== ',' && next !== close) this.fail(`expected a comma or ${close}`)
      this.at++
      if (next === close) return
      this.take(SPACE)
      if (this.text[this.at] === close) this.fail(`remove the trailing comma before this ${close}`)
    }
  }

  private string(): string {
    const start = this.at
    const isClosed = this.take(TEXT)
    const written = isClosed
      ? this.text.slice(start, this.at)
      : (this.text.slice(start).split('\n', 1)[0] ?? '')
    if (isClosed && /^[\s\u200b,:\]}]?$/.test(this.text[this.at] ?? '')) return written
    // After a curly closing quote, the string runs on to the next straight one or to the end of the line.
    const curly = written.search(/[”“»]\s*(?:[,:\]}]|$)/)
    if (curly < 0 && isClosed) return written
    const isCutShort = curly < 0 && !/[\n"}]/.test(this.text.slice(start + 1))
    this.at = isCutShort ? this.text.length : start + Math.max(0, curly)
    return this.fail('this string has no closing quote, or a character that needs \\')
  }

  private take(pattern: RegExp): boolean {
    pattern.lastIndex = this.at
    const match = pattern.exec(this.text)
    if (!match) return false
    this.at += match[0].length
    return true
  }

  private fail(problem: string): never {
    const before = this.text.slice(0, this.at).split('\n')
    const column = (before[before.length - 1] as string).length + 1
    const letter = this.text[this.at]
    const slip = COMMON_MISTAKES.find(
      ([letters]) => letter !== undefined && letters.includes(letter),
    )
    throw new Refusal(
      `line ${before.length}, column ${column}`,
      letter === undefined ? CUT_SHORT : (slip?.[1] ?? problem),
    )
  }
}
