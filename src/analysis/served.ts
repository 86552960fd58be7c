/** Determines which message a process is serving. */
import { EntityType } from '../simulation/trace/entities.ts'
import { Field, PROCESS_STATES } from '../simulation/trace/fields.ts'
import { Kind } from '../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Trace } from '../simulation/trace/trace.ts'

const RECEIVING = PROCESS_STATES.indexOf('receiving')

/** Whether a process is blocked in Receive, waiting for the next message. */
function isReceiving(state: number | undefined): boolean {
  return state === RECEIVING
}

/** Whether the Send that this record opens is addressed to a group. */
function isToGroup(trace: Trace, sendOpen: RecordIndex): boolean {
  const target = trace.field(sendOpen, 'sendOpen', 'destination')
  return target >= 0 && trace.typeOf(target) === EntityType.group
}

/**
 * Returns the exchange that a process has received and not answered. A group member need not reply, so it serves
 * nothing once it is back in Receive. A server, however, may keep a client waiting while it receives from others.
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
