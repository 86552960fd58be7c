/** A record's fields as words, for code that treats all kinds alike: predicates, exports and comparisons. */
import { type Column, isPacked, type NamedField, number } from './declaration.ts'
import { fieldNamed, fieldsOf } from './kinds.ts'
import { type Strings, storedValue } from './named-record.ts'
import type { EntityId, RecordIndex } from './record.ts'
import type { Trace } from './trace.ts'

export interface Names extends Strings {
  nameOf(entity: EntityId): string
}

export const namesOf = (trace: Trace): Names => ({
  nameOf: (entity) => trace.nameOf(entity),
  stringOf: (id) => trace.string(id),
})

const WHOLE = {
  a: { ...number(), name: 'a', column: 'a', words: [] },
  b: { ...number(), name: 'b', column: 'b', words: [] },
} as const

/** The field that fills a column. A packed or unused column is a plain number. */
export function columnField(kind: number, column: Column): NamedField {
  return fieldsOf(kind).find((each) => each.column === column && !isPacked(each)) ?? WHOLE[column]
}

/** What a key of a predicate's `where` means. */
export function fieldOrColumn(kind: number, key: string): NamedField | undefined {
  return key === 'a' || key === 'b' ? columnField(kind, key) : fieldNamed(kind, key)
}

export function fieldWord(field: NamedField, a: number, b: number, names: Names): string {
  const value = storedValue(field, a, b)
  if (field.type === 'enum') return field.words[value] ?? String(value)
  if (field.type === 'entity') return value < 0 ? '' : names.nameOf(value)
  return field.type === 'text' ? names.stringOf(value) : String(value)
}

/** Empty for a negative number, which usually means "none". */
export function columnWord(trace: Trace, index: RecordIndex, column: Column): string {
  const field = columnField(trace.kind(index), column)
  if (field.type !== 'enum' && trace[column](index) < 0) return ''
  return fieldWord(field, trace.a(index), trace.b(index), namesOf(trace))
}
