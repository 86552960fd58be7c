/** The level that a drawn arrow or signal opens. */
import { EntityType } from '../../simulation/trace/entities.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { LessonModel } from '../lesson/model.ts'
import { type Level, levelName } from './level.ts'
import { levelNamed, pathTo } from './levels.ts'
import { messageOf, moveAmongSeveral } from './message.ts'

/** A Send's request or reply opens as a message. Any other packet opens as a frame, and so do one of the `open` message and an attempt, such as a collision. */
export function levelOfPacket(
  model: LessonModel,
  { entity, record }: { readonly entity: string; readonly record?: number },
  open?: string,
): Level | undefined {
  const { trace } = model
  const id = trace.find(entity)
  if (id === NONE || model.setup.protocol) return undefined
  const isAttempt = trace.typeOf(id) === EntityType.attempt
  // One of several moves, such as a page of a migration, is only a small part of its message.
  const move = moveAmongSeveral(model, id)
  const message = isAttempt || move ? undefined : levelNamed(model, messageOf(model, id, record))
  if (message && !pathTo(model, open).includes(message)) return message
  const frame = move?.entity === id ? (move.frames[0] ?? NONE) : trace.within(id, EntityType.frame)
  return frame === NONE ? undefined : levelNamed(model, levelName('frame', trace.nameOf(frame)))
}
