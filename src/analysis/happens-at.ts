/**
 * Finds where a record happened. Messages and frames belong to their sender, but many of their events occur elsewhere.
 */
import { Kind } from '../simulation/trace/kinds.ts'
import type { EntityId, RecordIndex } from '../simulation/trace/record.ts'
import type { Trace } from '../simulation/trace/trace.ts'

/** The kinds of record that happen at their `receiver`, a host or a process. */
const AT_RECEIVER = [
  'accepted',
  'overrun',
  'frameHeld',
  'damaged',
  'packetIn',
  'duplicate',
  'ignored',
  'aliensFull',
  'received',
] as const
const AT_RECEIVER_KINDS: ReadonlySet<number> = new Set(AT_RECEIVER.map((name) => Kind[name]))

export function happensAt(trace: Trace, record: RecordIndex): EntityId {
  const kind = trace.kind(record)
  if (AT_RECEIVER_KINDS.has(kind)) return trace.read(record, AT_RECEIVER).receiver
  if (kind === Kind.executed) return trace.field(record, 'executed', 'server')
  if (kind === Kind.replied) return trace.field(record, 'replied', 'replier')
  if (kind === Kind.transmitOpen) return trace.field(record, 'transmitOpen', 'sender')
  return trace.entity(record)
}
