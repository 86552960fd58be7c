/** Marks wrong results and the first violation, each where and when its own event happens. */

import type { InvariantStatus } from '../../../analysis/invariants.ts'
import type { HarmMark } from '../../../analysis/lesson/figure-plan.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { crossed } from '../../../analysis/wording/crossed.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { type EntityId, NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import type { Result } from './outcome-words.ts'

/** The machine at whose event a record is written, if there is one. A check's record follows that event in the same instant. */
export function hostAt({ trace }: LessonModel, record: RecordIndex): EntityId {
  for (
    let at = record;
    at !== NONE && trace.time(at) === trace.time(record);
    at = trace.cause(at)
  ) {
    const entity = trace.entity(at)
    const host = entity === NONE ? NONE : trace.within(entity, EntityType.host)
    if (host !== NONE) return host
  }
  return NONE
}

export const isSameEvent = (model: LessonModel, one: RecordIndex, other: RecordIndex): boolean =>
  one !== NONE &&
  other !== NONE &&
  model.trace.time(one) === model.trace.time(other) &&
  hostAt(model, one) === hostAt(model, other)

function markAt(model: LessonModel, at: RecordIndex, label: string): HarmMark[] {
  const { trace, unfolded } = model
  const host = hostAt(model, at)
  const isDrawn = (): boolean =>
    unfolded.all.some(
      (item) =>
        item.type !== 'message' &&
        item.tone === 'loss' &&
        item.node.host === host &&
        trace.time(item.at) === trace.time(at),
    )
  return host === NONE ? [] : [{ at, host, label: isDrawn() ? '' : label }]
}

/**
 * An event has one mark, and a result says more than the word “violation”.
 * An operation may end at a machine that does nothing wrong, such as a multicast's last receiver, and then has no mark.
 * Nor has one that ends after its answer, because its machine gets no result at that instant.
 */
export function marksOf(
  model: LessonModel,
  harms: readonly Result[],
  failure: InvariantStatus | undefined,
): HarmMark[] {
  const violation = failure?.record ?? NONE
  const word = failure?.state === 'assumption failed' ? 'assumption fails' : 'violation'
  const ofResults = harms.flatMap(({ operation, words }) => {
    const end = operation?.end ?? NONE
    const isAnswer = hostAt(model, end) === operation?.host && !operation.endsAfterAnswer
    const isOwn = isAnswer || isSameEvent(model, end, violation)
    return isOwn ? markAt(model, end, crossed(words, true)) : []
  })
  return ofResults.some(({ at }) => isSameEvent(model, at, violation))
    ? ofResults
    : [...markAt(model, violation, crossed(word)), ...ofResults]
}
