/** Takes words from both ends of one line, and notes how the editor colours them. */
import { readNumber } from '../../base/typed-number.ts'
import type { Token } from './parsed-text.ts'

export class LineReader {
  readonly tokens: Token[] = []
  /** What has not been taken, without spaces before it. */
  rest: string
  private offset: number

  constructor(text: string, offset: number) {
    this.rest = text.trimStart()
    this.offset = offset + text.length - this.rest.length
  }

  /** Takes the match of a pattern that begins with `^` or ends with `$`. Each kind colours one of its groups. */
  take(pattern: RegExp, ...kinds: (Token['kind'] | null)[]): RegExpExecArray | null {
    const match = new RegExp(pattern, 'diu').exec(this.rest)
    if (!match) return null
    for (const [i, kind] of kinds.entries()) {
      const [from, to] = match.indices?.[i + 1] ?? [0, 0]
      if (kind && from < to)
        this.tokens.push({ kind, from: this.offset + from, to: this.offset + to })
    }
    const after = this.rest.slice(match[0].length).trimStart()
    if (match.index === 0) this.offset += this.rest.length - after.length
    this.rest = match.index === 0 ? after : this.rest.slice(0, match.index).trimEnd()
    return match
  }

  /** Takes the rest from this index on. */
  takeFrom(index: number, kind: Token['kind']): void {
    this.tokens.push({ kind, from: this.offset + index, to: this.offset + this.rest.length })
    this.rest = this.rest.slice(0, index).trimEnd()
  }

  /** Takes the first word, and a colon after it. */
  takeWord(kind: Token['kind']): string {
    return this.take(/^([^\s:]*)\s*:?/, kind)?.[1] ?? ''
  }

  get word(): string {
    return this.rest.replace(/[\s:].*/s, '').toLowerCase()
  }
}

const TIME_UNITS: readonly (readonly [string, number])[] = [
  ['ns|nanoseconds?', 1],
  ['[uµμ]s|microseconds?', 1e3],
  ['ms|msecs?|milliseconds?', 1e6],
  ['s|secs?|seconds?', 1e9],
  ['mins?|minutes?', 60e9],
  ['h|hours?', 3600e9],
]

/** The source of a pattern. */
export const TIME_UNIT = `(?:${TIME_UNITS.map(([names]) => names).join('|')})`

/** Reads a time such as `1,5 sec`, which is in ms without a unit. Returns ns, or what is wrong. */
export function readDuration(written: string): number | string {
  const [, digits = '', unit = ''] = /^(.*?)\s*(\p{L}*)$/u.exec(written) ?? []
  const known = TIME_UNITS.find(([names]) => new RegExp(`^(${names})$`, 'iu').test(unit || 'ms'))
  if (!known || !/\d/.test(digits)) return `“${written}” is not a time; write one such as 20 ms`
  const number = readNumber(digits, { label: 'The time', min: 0 })
  if (typeof number === 'string') return number
  const ns = Math.round(number * known[1])
  return Number.isSafeInteger(ns) ? ns : `${written} is later than any run can last`
}
