import { EntityType } from '../simulation/trace/entities.ts'
import { Kind, PacketType } from '../simulation/trace/kinds.ts'
import { type EntityId, NONE } from '../simulation/trace/record.ts'
import type { Trace } from '../simulation/trace/trace.ts'

/** These packets go to a group if their exchange does. */
const TO_A_GROUP: readonly number[] = [
  PacketType.SEND,
  PacketType.GROUP_QUERY,
  PacketType.SUSPEND,
  PacketType.RESUME,
  PacketType.DESTROY,
]

/** The group that a frame goes to, or NONE if it is not addressed to a group. */
export function groupAskedBy(trace: Trace, frame: EntityId, type: number): EntityId {
  if (!TO_A_GROUP.includes(type)) return NONE
  return groupOf(trace, frame)
}

/** The destination group of a Send or of one of its frames, or NONE if the destination is not a group. */
export function groupOf(trace: Trace, part: EntityId): EntityId {
  const destination = sentTo(trace, part)
  return destination !== NONE && trace.typeOf(destination) === EntityType.group ? destination : NONE
}

/** The destination of a Send or of one of its frames, or NONE if it is unknown. */
export function sentTo(trace: Trace, part: EntityId): EntityId {
  const exchange = trace.within(part, EntityType.exchange)
  if (exchange === NONE) return NONE
  for (const record of trace.recordsOf(exchange))
    if (trace.kind(record) === Kind.sendOpen) {
      const destination = trace.field(record, 'sendOpen', 'destination')
      return destination < 0 ? NONE : destination
    }
  return NONE
}
