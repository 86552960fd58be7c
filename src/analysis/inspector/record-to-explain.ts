/** Chooses the record that "Why?" explains. */
import { EntityType } from '../../simulation/trace/entities.ts'
import { Field } from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { askableRecord } from './why.ts'

/** The cursor in a run: records before `prefix` have happened. */
interface Cut {
  readonly trace: Trace
  readonly prefix: RecordIndex
}

/**
 * Returns the selected record if it has happened. Otherwise, for a process, returns its lock wait, a variable change at
 * this instant or its last state change, and for any other entity its last notable record.
 */
export function recordToExplain(
  { trace, prefix }: Cut,
  entity: EntityId,
  pointed?: RecordIndex,
): RecordIndex {
  if (pointed !== undefined && pointed < prefix) return pointed
  if (trace.typeOf(entity) === EntityType.process) {
    const state = trace.lastChange(entity, Field.state, prefix)
    const seen = trace.lastChange(entity, Field.sendSeen, prefix)
    const known =
      seen !== NONE && trace.field(seen, 'change:sendSeen', 'after') !== 'none' ? seen : state
    if (known !== NONE) {
      const at = { trace, prefix }
      return lockWaitAt(at, entity, known) ?? justChanged(at, entity, known) ?? known
    }
  }
  return askableRecord(trace, entity, prefix)
}

/** Finds a change to one of the process's variables at the current instant, after the record `state`. */
function justChanged(
  { trace, prefix }: Cut,
  process: EntityId,
  state: RecordIndex,
): RecordIndex | undefined {
  const now = trace.time(prefix - 1)
  for (let i = prefix - 1; i > state && trace.time(i) === now; i--) {
    const entity = trace.entity(i)
    if (trace.typeOf(entity) === EntityType.variable && trace.parentOf(entity) === process) return i
  }
  return undefined
}

/** Finds a lock wait recorded in the same event, which explains why the process has no reply. */
function lockWaitAt(
  { trace, prefix }: Cut,
  process: EntityId,
  known: RecordIndex,
): RecordIndex | undefined {
  for (let i = known + 1; i < prefix && trace.cause(i) === trace.cause(known); i++)
    if (trace.kind(i) === Kind.lockAwaited && trace.field(i, 'lockAwaited', 'waiter') === process)
      return i
  return undefined
}
