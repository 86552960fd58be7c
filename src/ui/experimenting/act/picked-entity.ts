/** The machine or the message that a picked entity stands for. */

import type { LessonModel } from '../../../analysis/lesson/model.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { type EntityId, NONE } from '../../../simulation/trace/record.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'

/** The machine that the entity is, or whose process it is. */
export function machineOf({ trace }: LessonModel, name: string): string | undefined {
  const entity = trace.find(name)
  const type = entity === NONE ? undefined : trace.typeOf(entity)
  return type === EntityType.host || type === EntityType.process
    ? trace.nameOf(trace.within(entity, EntityType.host))
    : undefined
}

/** The picture shows past messages too, so a fault on one takes effect when it was sent. Null if it is no message. */
export function sentAt(trace: Trace, entity: EntityId): Cursor | null {
  if (entity === NONE) return null
  const message =
    trace.typeOf(entity) === EntityType.exchange ? entity : trace.within(entity, EntityType.frame)
  const [first] = message === NONE ? [] : trace.recordsOf(message)
  return first === undefined ? null : trace.cursorAfter(first)
}
