/** The displayed value of a program’s variable. It has a numeric and a text field; the later change wins. */
import { Field } from '../simulation/trace/fields.ts'
import { Kind } from '../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Trace } from '../simulation/trace/trace.ts'

interface Held {
  readonly words: string
  readonly field: number
  readonly changedAt: RecordIndex
}

/** The value after the first `prefix` records, or null if it is not yet set. */
export function heldBy(trace: Trace, variable: EntityId, prefix: number): Held | null {
  const text = trace.lastChange(variable, Field.text, prefix)
  const value = trace.lastChange(variable, Field.value, prefix)
  if (text !== NONE && (value === NONE || text > value))
    return { words: trace.field(text, 'change:text', 'after'), field: Field.text, changedAt: text }
  if (value === NONE) return null
  return {
    words: String(trace.field(value, 'change:value', 'after')),
    field: Field.value,
    changedAt: value,
  }
}

/** A protocol's variable has no record of its own when a restart erases it. Only its node's handlers report that. */
export function isErased(trace: Trace, variable: EntityId, held: Held, prefix: number): boolean {
  const [host, name] = [trace.parentOf(variable), trace.localName(variable)]
  const boot = trace.lastChange(host, Field.incarnation, prefix)
  if (boot === NONE || boot < held.changedAt) return false
  const reported = trace
    .recordsOfKind(Kind.linesExecuted)
    .filter((record) => record > held.changedAt && record < prefix && trace.entity(record) === host)
    .map((record) => JSON.parse(trace.field(record, 'linesExecuted', 'values'))[name])
  return reported.findLast((value) => value !== undefined) === null
}
