/**
 * The trace as its readers see it: grows by whole chunks, answers by binary search, is never changed by a view.
 */

import { Growing } from '../../base/growing.ts'
import { bisect } from '../../base/search.ts'
import type { Cursor } from './cursor.ts'
import type { NamedField } from './declaration.ts'
import type { EntityType } from './entities.ts'
import { CHANGE } from './fields.ts'
import { KindIndex } from './kind-index.ts'
import { fieldNamed, kindInfo } from './kinds.ts'
import { KnownRecords } from './known-records.ts'
import { NamedEntities } from './named-entities.ts'
import {
  type FieldsOf,
  fieldValue,
  kindNumber,
  type RecordName,
  type RecordOf,
  type Strings,
  withFields,
} from './named-record.ts'
import {
  type BytesRows,
  CHUNK_RECORDS,
  type Chunk,
  type Columns,
  type EntityId,
  NONE,
  type Notes,
  type RecordIndex,
  type TraceRecord,
} from './record.ts'
import { rowsWith } from './rows.ts'

const IS_CLOSE = Array.from({ length: CHANGE + 256 }, (_, kind) => kindInfo(kind)?.role === 'close')

export class Trace {
  length = 0
  /** Simulated so far, ns. A float from the start: code that took it for a small integer would have to be compiled anew. */
  simulatedNs = -0
  /** All of the run has arrived. */
  isWhole = false
  /** Null until all of the run has arrived. */
  notes: Notes | null = null
  /** Transactions are numbered from here on, after a scenario's setup. It is no part of the run, and is set before any name is read. */
  setupEndNs = 0
  private readonly chunks: Columns[] = []
  private readonly entities = new NamedEntities()
  private readonly strings: string[] = []
  private readonly decoding: Strings = { stringOf: (id) => this.string(id) }
  private readonly byteRows: BytesRows[] = []
  private readonly known = new KnownRecords((position) => this.kind(position))
  /** For each record that opens a span, its close: one column beside those of the chunks. */
  private readonly closes = new Growing()
  private readonly kinds = new KindIndex()

  /** A continued run begins with the chunks of its `past`. Those that `earlier` has too are not indexed again. */
  constructor(past: readonly Chunk[] = [], earlier?: Trace) {
    const shared = bisect(0, past.length, (i) => past[i]?.columns === earlier?.chunks[i])
    for (const chunk of past.slice(0, shared)) this.keep(chunk)
    if (earlier && shared > 0) this.copyIndex(earlier)
    for (const chunk of past.slice(shared)) this.append(chunk)
  }

  append(chunk: Chunk): void {
    const { first, count, columns } = chunk
    this.keep(chunk)
    this.known.append(first, count, this.entities.count, columns.kind, columns.entity)
    this.closes.extend(first + count, NONE)
    this.noteCloses(first, count, columns)
  }

  private keep(chunk: Chunk): void {
    this.entities.append(chunk.entities)
    for (const value of chunk.strings.values) this.strings.push(value)
    if (chunk.bytes.ends.length > 0) this.byteRows.push(chunk.bytes)
    this.chunks.push(chunk.columns)
    this.length += chunk.count
    this.simulatedNs = Math.max(this.simulatedNs, chunk.simulatedNs)
    this.isWhole = chunk.last
    this.notes = chunk.notes ?? null
  }

  /** The spans that `earlier` closes after the shared records are open again. */
  private copyIndex(earlier: Trace): void {
    const later = earlier.chunks.slice(this.chunks.length)
    const about = later.map(({ entity }) => entity)
    this.known.beginWith(earlier.known, this.length, this.entities.count, about)
    this.kinds.beginWith(earlier.kinds, this.chunks.length)
    this.closes.appendFrom(earlier.closes, this.length)
    for (const columns of later) this.reopen(columns)
  }

  private reopen({ kind, span }: Columns): void {
    for (let i = 0; i < kind.length; i++)
      if (IS_CLOSE[kind[i] as number]) this.closes.set(span[i] as number, NONE)
  }

  /** A loop over a chunk has a function to itself: what stood round it would be compiled with it, again and again. */
  private noteCloses(first: RecordIndex, count: number, columns: Columns): void {
    for (let i = 0; i < count; i++)
      if (IS_CLOSE[columns.kind[i] as number]) this.closes.set(columns.span[i] as number, first + i)
  }

  // Columns -----------------------------------------------------------------------------------------
  // Each names its own column: a reader that took the name would look it up for every value of millions.
  time(index: RecordIndex): number {
    return this.chunks[(index / CHUNK_RECORDS) | 0]?.time[index % CHUNK_RECORDS] ?? NONE
  }
  kind(index: RecordIndex): number {
    return this.chunks[(index / CHUNK_RECORDS) | 0]?.kind[index % CHUNK_RECORDS] ?? NONE
  }
  entity(index: RecordIndex): EntityId {
    return this.chunks[(index / CHUNK_RECORDS) | 0]?.entity[index % CHUNK_RECORDS] ?? NONE
  }
  cause(index: RecordIndex): RecordIndex {
    return this.chunks[(index / CHUNK_RECORDS) | 0]?.cause[index % CHUNK_RECORDS] ?? NONE
  }
  because(index: RecordIndex): RecordIndex {
    return this.chunks[(index / CHUNK_RECORDS) | 0]?.because[index % CHUNK_RECORDS] ?? NONE
  }
  span(index: RecordIndex): RecordIndex {
    return this.chunks[(index / CHUNK_RECORDS) | 0]?.span[index % CHUNK_RECORDS] ?? NONE
  }
  a(index: RecordIndex): number {
    return this.chunks[(index / CHUNK_RECORDS) | 0]?.a[index % CHUNK_RECORDS] ?? NONE
  }
  b(index: RecordIndex): number {
    return this.chunks[(index / CHUNK_RECORDS) | 0]?.b[index % CHUNK_RECORDS] ?? NONE
  }
  at(index: RecordIndex): TraceRecord {
    return {
      index,
      time: this.time(index),
      kind: this.kind(index),
      entity: this.entity(index),
      cause: this.cause(index),
      because: this.because(index),
      span: this.span(index),
      a: this.a(index),
      b: this.b(index),
    }
  }
  /** A record with named fields. Its `type` tells which it has. */
  read(index: RecordIndex): RecordOf<RecordName>
  /** For a record whose kind the caller knows. */
  read<K extends RecordName>(index: RecordIndex, kinds: K | readonly K[]): RecordOf<K>
  read(index: RecordIndex): RecordOf<RecordName> {
    return withFields(this.at(index), this.decoding)
  }
  /** One field of a record whose kind the caller knows. It allocates nothing, for loops over a whole trace. */
  field<K extends RecordName, Name extends keyof FieldsOf<K>>(
    index: RecordIndex,
    kind: K,
    name: Name,
  ): FieldsOf<K>[Name] {
    const field = fieldNamed(kindNumber(kind), name as string) as NamedField
    return fieldValue(field, this.a(index), this.b(index), this.decoding) as FieldsOf<K>[Name]
  }

  /** The columns that hold a record. Runs with the same past share them, and so whatever is cached under them. */
  chunkAt(index: RecordIndex): Columns {
    return this.chunks[(index / CHUNK_RECORDS) | 0] as Columns
  }

  // Places ------------------------------------------------------------------------------------------
  /** Position of the first record at or after `time`. */
  firstAt(time: number): RecordIndex {
    return bisect(0, this.length, (i) => this.time(i) < time)
  }
  /** How many records have happened at a cursor: the trace's prefix that is on the screen. */
  prefix(cursor: Cursor): number {
    const end = this.firstAt(cursor.time + 1)
    if (cursor.ordinal < 0) return end
    return Math.min(this.firstAt(cursor.time) + cursor.ordinal, end)
  }
  /** The cursor just after record `index`. */
  cursorAfter(index: RecordIndex): Cursor {
    if (index < 0 || this.length === 0) return { time: 0, ordinal: 0 }
    const time = this.time(index)
    return { time, ordinal: index - this.firstAt(time) + 1 }
  }
  /** The close of a span's open, or NONE while it is open for good. */
  closeOf(open: RecordIndex): RecordIndex {
    return this.closes.at(open) ?? NONE
  }

  // State -------------------------------------------------------------------------------------------
  /** Value of a field after the first `prefix` records; undefined before its first change. */
  value(entity: EntityId, field: number, prefix: number): number | undefined {
    const index = this.lastChange(entity, field, prefix)
    return index === NONE ? undefined : this.b(index)
  }
  /** The record that gave a field its value at `prefix`, or NONE. */
  lastChange(entity: EntityId, field: number, prefix: number): RecordIndex {
    return this.known.lastChange(entity, field, prefix)
  }
  /** All records about an entity, in order; with `from` and `to`, those positions only. */
  recordsOf(entity: EntityId, from = 0, to = this.length): readonly RecordIndex[] {
    return this.known.of(entity, from, to)
  }
  /** All records of a kind, in order. */
  recordsOfKind(kind: number): readonly RecordIndex[] {
    return this.kinds.recordsOf(kind, this.chunks)
  }

  // Tables ------------------------------------------------------------------------------------------
  get entityCount(): number {
    return this.entities.count
  }
  typeOf(entity: EntityId): EntityType {
    return this.entities.typeOf(entity)
  }
  parentOf(entity: EntityId): EntityId {
    return this.entities.parentOf(entity)
  }
  localName(entity: EntityId): string {
    return this.entities.localName(entity)
  }
  childrenOf(entity: EntityId): readonly EntityId[] {
    return this.entities.childrenOf(entity)
  }
  /** Full identity, `A.client/send3`; the run itself is the empty root and is left out. */
  nameOf(entity: EntityId): string {
    return this.entities.nameOf(entity)
  }
  find(name: string): EntityId {
    return this.entities.find(name)
  }
  /** The nearest entity of a type at or above this one, or NONE. */
  within(entity: EntityId, type: EntityType): EntityId {
    let at = entity
    while (at !== NONE && at < this.entityCount) {
      if (this.typeOf(at) === type) return at
      at = this.parentOf(at)
    }
    return NONE
  }
  string(id: number): string {
    return this.strings[id] ?? ''
  }
  bytes(id: number): { readonly format: number; readonly data: Uint8Array } | undefined {
    const rows = rowsWith(this.byteRows, id)
    const format = rows?.formats[id - rows.first]
    if (rows === undefined || format === undefined) return undefined
    const { ends, data, first } = rows
    return { format, data: data.subarray(ends[id - first - 1] ?? 0, ends[id - first]) }
  }
}
