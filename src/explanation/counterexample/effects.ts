/** What a handler does that a later one can depend on, and what that was computed from. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { type Write, writesReadAt } from '../../analysis/protocol/dependencies.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'

/** A write, or the record at which a message is sent. */
export type Effect = Write | RecordIndex

export const isWrite = (effect: Effect): effect is Write => typeof effect !== 'number'
export const recordOf = (effect: Effect): RecordIndex => (isWrite(effect) ? effect.record : effect)

export const readsOf = (model: LessonModel, effect: Effect): readonly Write[] =>
  (isWrite(effect) ? model.trace.notes?.dependencies?.reads.get(effect) : undefined) ??
  writesReadAt(model, recordOf(effect))
