/** How a system declares its records. One declaration gives a kind its fields, their types and their documentation. */
import type { Layer } from './record.ts'

/** `open` starts a span, `close` ends the one that its `span` column names, and `point` is an instant. */
export type Role = 'point' | 'open' | 'close'
export type Column = 'a' | 'b'

/** A field of a record. Readers get a `Read`, and models give a `Written`. */
export interface RecordField<Read = unknown, Written = Read> {
  readonly type: 'number' | 'entity' | 'text' | 'bytes' | 'flag' | 'enum'
  readonly description: string
  /** An enumeration's words, by stored value. */
  readonly words?: readonly string[]
  readonly column?: Column
  /** The value is `floor(column / unit) % range`, so that several fields can share a column. */
  readonly unit: number
  readonly range: number
  /** Exists only for the compiler. */
  readonly types?: { readonly read: Read; readonly written: Written }
}

export interface NamedField extends RecordField {
  readonly name: string
  readonly column: Column
  readonly words: readonly string[]
}

type Fields = Readonly<Record<string, RecordField>>

/** Every record has these properties, in the trace or in one of its views. */
type Reserved = { readonly [Name in ReservedName]?: never }
type ReservedName =
  | Column
  | ('type' | 'kind' | 'time' | 'entity' | 'index' | 'cause' | 'because' | 'span')
  | ('name' | 'host' | 'trace' | 'strings')

export interface RecordDeclaration<Id extends number = number, F extends Fields = Fields> {
  /** From 1 to 9999. It never changes, because fingerprints include it. */
  readonly id: Id
  readonly role: Role
  readonly layer: Layer
  /** The entity that the record is about. */
  readonly subject: string
  readonly fields: F
}

function declaration(role: Role) {
  return <Id extends number, F extends Fields & Reserved = Record<never, never>>(
    id: Id,
    layer: Layer,
    subject: string,
    fields: F = {} as F,
  ): RecordDeclaration<Id, NoInfer<F>> => ({ id, role, layer, subject, fields })
}
export const point = declaration('point')
export const open = declaration('open')
export const close = declaration('close')

/** Stands for whatever the writer uses to name an entity. A model uses a process id. */
export interface EntityReference {
  readonly brand: 'EntityReference'
}

function fieldOf<Read, Written = Read>(type: RecordField['type']) {
  return (description = ''): RecordField<Read, Written> => ({
    type,
    description,
    unit: 1,
    range: Number.POSITIVE_INFINITY,
  })
}
/** A signed integer of 32 bits. */
export const number = fieldOf<number>('number')
/** An entity's id, or -1 for none. */
export const entity = fieldOf<number, EntityReference>('entity')
export const text = fieldOf<string>('text')
export const flag = fieldOf<boolean>('flag')
/** The id of a packet's bytes in the trace. */
export const bytes = fieldOf<number>('bytes')
/** A content hash. A model may give the bytes, which are hashed as a whole disk block. */
export const hash = fieldOf<number, number | Uint8Array>('number')

/** One of a list of words, or of an object's keys. A model may also give the object's values. */
export function oneOf<const Word extends string>(
  words: readonly Word[],
  description?: string,
): RecordField<Word>
export function oneOf<Codes extends Readonly<Record<string, number>>>(
  codes: Codes,
  description?: string,
): RecordField<keyof Codes & string, (keyof Codes & string) | Codes[keyof Codes]>
export function oneOf(values: object, description = ''): RecordField {
  const field = fieldOf('enum')(description)
  if (Array.isArray(values)) return { ...field, words: values }
  const words: string[] = []
  for (const [word, code] of Object.entries(values)) words[code] = word
  return { ...field, words: Array.from(words, (word) => word ?? '') }
}

/** Places a field by hand; its values must stay below `range`. Otherwise the first field is stored in column `a` and the next in `b`. */
export function stored<F extends RecordField>(
  field: F,
  column: Column,
  unit = 1,
  range = Number.POSITIVE_INFINITY,
): F {
  return { ...field, column, unit, range }
}

export function namedFields(kind: string, fields: Fields): readonly NamedField[] {
  let free: Column | undefined = 'a'
  const named = Object.entries(fields).map(([name, field]): NamedField => {
    const { type, description, words = [], unit, range, column = free } = field
    if (!column)
      throw new Error(
        `The record ${kind} has no column left for ${name}. Pack it into one with stored().`,
      )
    free = column === 'a' ? 'b' : undefined
    return { name, type, description, words, column, unit, range }
  })
  for (const [i, one] of named.entries()) {
    const other = named.slice(i + 1).find((each) => overlap(one, each))
    if (other) throw new Error(`The fields ${one.name} and ${other.name} of ${kind} overlap.`)
  }
  return named
}

const overlap = (x: NamedField, y: NamedField): boolean =>
  x.column === y.column && x.unit < y.unit * y.range && y.unit < x.unit * x.range

export const isPacked = ({ unit, range }: RecordField): boolean =>
  unit !== 1 || range !== Number.POSITIVE_INFINITY
