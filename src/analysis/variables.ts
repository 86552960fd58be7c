/** The displayed value of a program’s variable. It has a numeric and a text field; the later change wins. */
import { Field } from '../simulation/trace/fields.ts'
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
