/** Colours the keywords among the pieces of a paragraph. */

import { distinctAscending } from '../../../base/arithmetic.ts'
import { keywordOffsets } from '../../../scenario/document/story/ties.ts'
import type { Piece } from './find-terms.ts'

/** The theme's colour token for each keyword. */
export type Inks = ReadonlyMap<string, string>

/** Divides the pieces where keywords begin and end. A glossary term is one button, so it is coloured whole. */
export function withInks(pieces: readonly Piece[], inks: Inks = new Map()): Piece[] {
  const text = pieces.map((piece) => piece.text).join('')
  const ranges = [...inks].flatMap(([word, ink]) =>
    keywordOffsets(text, word).map((from) => ({ from, to: from + word.length, ink })),
  )
  const edges = distinctAscending(ranges.flatMap(({ from, to }) => [from, to]))
  let end = 0
  return pieces.flatMap((piece) => {
    const start = end
    end += piece.text.length
    const cuts = piece.entry ? [] : edges.filter((edge) => start < edge && edge < end)
    return [start, ...cuts].map((from, i) => {
      const to = cuts[i] ?? end
      const ink = ranges.find((range) => range.from < to && from < range.to)?.ink
      return { ...piece, text: text.slice(from, to), ink }
    })
  })
}
