/** Whose message a process is at work on. */
import { EntityType } from '../trace/entities.ts'
import { Field, PROCESS_STATES } from '../trace/fields.ts'
import { Kind } from '../trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../trace/record.ts'
import type { Trace } from '../trace/trace.ts'

const RECEIVING = PROCESS_STATES.indexOf('receiving')

/** A process Receives: it waits for the next message. */
export function isReceiving(state: number | undefined): boolean {
  return state === RECEIVING
}

/** Whether what this record opens goes to a group. */
export function isToGroup(trace: Trace, sendOpen: RecordIndex): boolean {
  const target = trace.field(sendOpen, 'sendOpen', 'destination')
  return target >= 0 && trace.typeOf(target) === EntityType.group
}

/**
 * The exchange that a process has Received and not answered. A member of a group need not answer: when it waits for the
 * next message it is at work on none, whereas a server may keep its client waiting and Receive from others.
 */
export function servedBy(trace: Trace, process: EntityId, prefix: number): EntityId {
  const exchange = trace.value(process, Field.serving, prefix) ?? -1
  if (exchange < 0) return NONE
  if (!isReceiving(trace.value(process, Field.state, prefix))) return exchange
  const [opened] = trace.recordsOf(exchange, 0, prefix)
  const isSilent =
    opened !== undefined && trace.kind(opened) === Kind.sendOpen && isToGroup(trace, opened)
  return isSilent ? NONE : exchange
}
