/** Breaks the sentences of a rule into lines, in any script. */

import { figuresIn } from '../../../../analysis/wording/numbers.ts'
import { sum } from '../../../../base/arithmetic.ts'
import { cached } from '../../../../base/cached.ts'
import type { RulePiece } from '../../../../simulation/trace/run-rules.ts'
import type { Span } from '../sketch.ts'
import { textWidth } from '../text.ts'
import { inkOf } from '../tones.ts'

type Pieces = readonly RulePiece[]

/** A word or a line. It includes the space after it, so that copied lines join up, but its width does not. */
export interface Stretch {
  readonly from: number
  readonly to: number
  /** In multiples of the type size. */
  readonly width: number
}

/** The scripts that have no spaces between their words, with their punctuation. */
const UNSPACED = /[\u0e00-\u109f\u1780-\u17ff\u3000-\u9fff\uff00-\uffef\p{sc=Han}]/u
const OPENING = /[\p{Ps}\p{Pi}]/u
const SPACE = textWidth(' ', 1)

export const textOf = (pieces: readonly { readonly text: string }[]): string =>
  pieces.map(({ text }) => text).join('')

function styleOf({ tone, isStruck, isAdded }: RulePiece): Omit<Span, 'text'> {
  const bold = tone !== undefined
  if (isStruck) return { ink: 'ink-2', bold, isStruck }
  return { ink: tone ? inkOf(tone) : isAdded ? inkOf('loss') : 'ink', bold }
}

export function spansOf(pieces: Pieces, { from, to }: Omit<Stretch, 'width'>): Span[] {
  let start = 0
  return pieces.flatMap((piece) => {
    const text = piece.text.slice(Math.max(0, from - start), Math.max(0, to - start))
    start += piece.text.length
    return text ? { ...styleOf(piece), text } : []
  })
}

/** Where a line may begin. A number stays with its unit, and punctuation with its word. */
function wordStarts(text: string): number[] {
  const bound = figuresIn(text).map((part, i) => (i % 2 === 1 ? part.replaceAll(' ', '_') : part))
  const starts = [0, ...[...bound.join('').matchAll(/ [^ ]/g)].map(({ index }) => index + 1)]
  // Firefox has no segmenter before version 125. `linesOf` then breaks such text between any two letters.
  if (!UNSPACED.test(text) || !('Segmenter' in Intl)) return starts
  const words = new Intl.Segmenter('en', { granularity: 'word' }).segment(text)
  for (const { segment, index } of words) {
    const before = text[index - 1] ?? ''
    const canBegin = /^[\p{L}\p{N}]/u.test(segment) || OPENING.test(segment)
    if (canBegin && UNSPACED.test(before + segment) && !OPENING.test(before)) starts.push(index)
  }
  return [...new Set(starts)].sort((a, b) => a - b)
}

function divided(pieces: Pieces, starts: readonly number[], end: number): Stretch[] {
  const whole = textOf(pieces)
  return starts.map((from, i) => {
    const to = starts[i + 1] ?? end
    const spans = spansOf(pieces, { from, to: from + whole.slice(from, to).trimEnd().length })
    return { from, to, width: sum(spans.map(({ text, bold }) => textWidth(text, 1, bold))) }
  })
}

const wordsOf = cached((pieces: Pieces) => {
  const text = textOf(pieces)
  return { text, words: divided(pieces, wordStarts(text), text.length) }
})

function lettersOf(pieces: Pieces, { from, to }: Stretch): Stretch[] {
  const letters = textOf(pieces)
    .slice(from, to)
    .matchAll(/[^\p{M} ]/gu)
  return divided(
    pieces,
    [...letters].map(({ index }) => from + index),
    to,
  )
}

/** The first line is shorter by `margin`. Only a word that is wider than that line is broken. */
export function linesOf(pieces: Pieces, room: number, margin = 0): Stretch[] {
  const { text, words } = wordsOf(pieces)
  const lines: Stretch[] = []
  const add = (word: Stretch): void => {
    const last = lines.at(-1)
    const width = (last?.width ?? 0) + (text[word.from - 1] === ' ' ? SPACE : 0) + word.width
    if (last && width <= room - (lines.length === 1 ? margin : 0))
      lines[lines.length - 1] = { from: last.from, to: word.to, width }
    else lines.push(word)
  }
  for (const word of words)
    if (word.width > room - margin) lettersOf(pieces, word).forEach(add)
    else add(word)
  return lines
}
