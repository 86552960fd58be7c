/** Matches a predicate against records as a run emits them, for callers that keep no trace. */
import type { FoldContext } from './fold.ts'
import { fieldMatcher, identityMatcher } from './matching.ts'
import { kindNumber } from './named-record.ts'
import type { RecordPredicate } from './predicate.ts'

/** Ignores the predicate’s `nth`. The findings of checks are not emitted, so they never match. */
export function observeMeant(
  context: FoldContext,
  { kind: name, entity, where, after }: RecordPredicate,
  found: () => void,
): void {
  const kind = kindNumber(name)
  if (kind === undefined) return
  const isNamed = entity === undefined ? () => true : identityMatcher(entity)
  const holds = fieldMatcher(kind, where, context)
  let isLate = after === undefined
  context.observe([kind], (record) => {
    if (isLate && holds(record.a, record.b) && isNamed(context.nameOf(record.entity))) found()
  })
  if (after)
    observeMeant(context, after, () => {
      isLate = true
    })
}
