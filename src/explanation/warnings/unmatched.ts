/** The wording that the warnings about stages, ties, cases and rules share. */

import { nearest } from '../../base/nearest.ts'
import { either, quoteValue } from '../../scenario/document/refusal.ts'
import { identityMatcher } from '../../simulation/trace/matching.ts'
import type { Warning } from '../../simulation/trace/setup.ts'

const CHOICES_MAX = 6

/** A short name has no near neighbours, but then the few possible names help as much. */
function choices(known: readonly string[]): string {
  const names = [...new Set(known)].filter(Boolean)
  return names.length > 0 && names.length <= CHOICES_MAX ? `; use ${either(names)}` : ''
}

/** `lack` is the sentence up to the name, such as “There is no machine”. */
export const describeUnmatched = (
  place: string,
  lack: string,
  name: string,
  known: readonly string[],
): Warning => ({
  place,
  says: `${lack} ${quoteValue(name)}${nearest(name, known) || choices(known)}.`,
})

export const matchesAny = (pattern: string, names: readonly string[]): boolean =>
  names.some(identityMatcher(pattern))
