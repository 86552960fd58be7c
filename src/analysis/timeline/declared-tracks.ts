/** Puts the bars that a system declares into rows. */

import { groupBy } from '../../base/group-by.ts'
import type { DeclaredBar } from '../lesson/declared-bar.ts'
import { type Look, ownLook, type Span, type Track, trackOf } from './track.ts'

function spanOf(declared: DeclaredBar): Span & Look {
  const { name, end, stretches, entity } = declared
  const stages = stretches.map(({ at, words, tone }) => ({
    at,
    tone,
    label: `${name}: ${words[0]}`,
    forms: words,
    brief: name,
  }))
  const at = stretches[0]?.at ?? end
  return { at, end, label: name, tone: 'muted', stages, ...(entity !== undefined && { entity }) }
}

/** One track for each row, in the order of their first bars. */
export const declaredTracks = (bars: readonly DeclaredBar[]): Track[] =>
  [...groupBy(bars, ({ name, row = name }) => row)].map(([row, own]) =>
    trackOf(row, own.map(spanOf), ownLook),
  )
