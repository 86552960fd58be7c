/** Reads and writes records by the names of their fields. The trace stores them in two columns. */
import { type EntityReference, isPacked, type NamedField, type RecordField } from './declaration.ts'
import { CHANGE, type ChangeFields, Field, type FieldName } from './fields.ts'
import { type DeclaredFields, fieldNamed, fieldsOf, Kind, type KindName } from './kinds.ts'
import type { RecordHead, StringId, TraceRecord } from './record.ts'

/** A kind, or a change of a state field such as `change:state`. */
export type RecordName = KindName | `change:${FieldName}`

type Declared<K extends RecordName> = K extends `change:${infer F extends FieldName}`
  ? ChangeFields<F>
  : DeclaredFields<K & KindName>
type Types<F> = F extends RecordField ? NonNullable<F['types']> : never

/** The fields of a kind, as readers get them. */
export type FieldsOf<K extends RecordName> = {
  readonly [Name in keyof Declared<K>]: Types<Declared<K>[Name]>['read']
}

/** A record of one of these kinds. Its `type` tells them apart. */
export type RecordOf<K extends RecordName> = K extends RecordName
  ? RecordHead & { readonly type: K } & FieldsOf<K>
  : never

type Given<Value, Entity> = Value extends EntityReference ? Entity : Value

/** The fields of a kind, as given by a writer that names entities by an `Entity`. */
export type ValuesOf<K extends RecordName, Entity> = K extends RecordName
  ? keyof Declared<K> extends never
    ? Readonly<Record<string, never>>
    : { readonly [Name in keyof Declared<K>]: Given<Types<Declared<K>[Name]>['written'], Entity> }
  : never

const NUMBERS: ReadonlyMap<string, number> = new Map([
  ...Object.entries(Kind),
  ...Object.entries(Field).map(([name, id]) => [`change:${name}`, CHANGE + id] as const),
])
const NAMES = new Array<string>(CHANGE + 256).fill('')
for (const [name, kind] of NUMBERS) NAMES[kind] = name

export const EVERY_KIND: readonly number[] = [...NUMBERS.values()]

export function kindNumber(name: RecordName): number
export function kindNumber(name: string): number | undefined
export function kindNumber(name: string): number | undefined {
  return NUMBERS.get(name)
}

export const recordName = (kind: number): RecordName => NAMES[kind] as RecordName

export interface Strings {
  stringOf(id: StringId): string
}

/** The number stored for a field. A negative column means "none" for each field packed into it. */
export function storedValue(field: NamedField, a: number, b: number): number {
  const column = field.column === 'a' ? a : b
  if (!isPacked(field)) return column
  return column < 0 ? -1 : Math.floor(column / field.unit) % field.range
}

export function fieldValue(field: NamedField, a: number, b: number, strings: Strings): unknown {
  const value = storedValue(field, a, b)
  switch (field.type) {
    case 'text':
      return strings.stringOf(value)
    case 'enum':
      return field.words[value] ?? String(value)
    case 'flag':
      return value !== 0
    default:
      return value
  }
}

/** Adds the type and the named fields to a stored record. */
export function withFields(record: TraceRecord, strings: Strings): RecordOf<RecordName> {
  const named = record as unknown as Record<string, unknown>
  named.type = recordName(record.kind)
  for (const field of fieldsOf(record.kind))
    named[field.name] = fieldValue(field, record.a, record.b, strings)
  return named as unknown as RecordOf<RecordName>
}

/** How a writer turns the values that are not plain numbers into numbers. */
export interface Encoder<Writer, Entity> {
  entity(writer: Writer, entity: Entity): number
  string(writer: Writer, value: string): StringId
  hash(writer: Writer, bytes: Uint8Array): number
}

export function encodeColumn<Writer, Entity>(
  kind: number,
  column: NamedField['column'],
  values: Readonly<Record<string, unknown>>,
  writer: Writer,
  encoder: Encoder<Writer, Entity>,
): number {
  let sum = 0
  for (const field of fieldsOf(kind)) {
    if (field.column !== column) continue
    const value = values[field.name]
    let stored: number
    if (field.type === 'entity') stored = encoder.entity(writer, value as Entity)
    else if (typeof value === 'object') stored = encoder.hash(writer, value as Uint8Array)
    else if (typeof value !== 'string') stored = Number(value)
    else stored = field.type === 'enum' ? field.words.indexOf(value) : encoder.string(writer, value)
    if (stored < 0 && isPacked(field)) return -1
    sum += stored * field.unit
  }
  return sum
}

/**
 * The one object through which checks and metrics see every record. Its named fields are accessors on the prototype,
 * so a record costs nothing to hand over and only the fields that are read are decoded.
 */
export class RecordView implements TraceRecord {
  time = 0
  kind = 0
  entity = 0
  a = 0
  b = 0
  index = 0
  cause = 0
  because = 0
  span = 0
  readonly strings: Strings

  constructor(strings: Strings) {
    this.strings = strings
  }

  get type(): RecordName {
    return recordName(this.kind)
  }
}

const FIELD_NAMES = EVERY_KIND.flatMap((kind) => fieldsOf(kind).map(({ name }) => name))
for (const name of new Set(FIELD_NAMES)) {
  // Most names are only ever read from one kind.
  let kind = -1
  let field: NamedField | undefined
  Object.defineProperty(RecordView.prototype, name, {
    get(this: RecordView): unknown {
      if (this.kind !== kind) {
        kind = this.kind
        field = fieldNamed(kind, name)
      }
      return field && fieldValue(field, this.a, this.b, this.strings)
    },
  })
}
