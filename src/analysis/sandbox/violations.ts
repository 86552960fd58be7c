/** The safety properties that a sandbox has violated by one instant. Waiting is not a violation. */

import { countBelow } from '../../base/search.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { hasFailed, type InvariantStatus, invariantsAt } from '../invariants.ts'
import type { LessonModel } from '../lesson/model.ts'

export interface Violation {
  readonly status: InvariantStatus
  /** It has come about since the record `from`. */
  readonly isNew: boolean
  /** The record after which the property holds again, or NONE. What has happened, such as a stale read, never ends. */
  readonly end: RecordIndex
}

export function violationsIn(model: LessonModel, from: number, prefix: number): Violation[] {
  const recent = invariantsAt(model, prefix, from)
  return invariantsAt(model, prefix).flatMap((first) => {
    if (first.kind !== 'safety' || !hasFailed(first)) return []
    const again = recent.find((each) => each.id === first.id && hasFailed(each))
    const turns = model.trace.notes?.checks.get(first.id)?.turns ?? []
    const passed = countBelow(turns, prefix)
    const end = passed % 2 === 1 ? (turns[passed - 1] ?? NONE) : NONE
    return { status: again ?? first, isNew: again !== undefined, end }
  })
}
