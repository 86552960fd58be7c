/** Puts the bars that a system declares into rows. */

import { groupBy } from '../../base/group-by.ts'
import type { DeclaredBar } from '../lesson/declared-bar.ts'
import { type Look, ownLook, type Span, type Track, trackOf } from './track.ts'

export function declaredSpan(declared: DeclaredBar): Span & Look {
  const { name, end, stretches } = declared
  return { at: stretches[0]?.at ?? end, end, label: name, tone: 'muted', declared }
}

/** One track for each row, in the order of their first bars. */
export const declaredTracks = (bars: readonly DeclaredBar[]): Track[] =>
  [...groupBy(bars, ({ name, row = name }) => row)].map(([row, own]) =>
    trackOf(row, own.map(declaredSpan), ownLook),
  )
