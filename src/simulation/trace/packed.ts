/**
 * What a chunk holds, copied into one buffer. A reader keeps thousands of chunks, and every buffer is looked at
 * whenever its memory is tidied up.
 */
import { CHUNK_RECORDS, type Chunk, type Columns, type EntityRows } from './record.ts'

/** As it was written: the first `count` of each column, the rows as lists. */
export interface Written {
  readonly columns: Columns
  readonly count: number
  readonly entities: Pick<EntityRows, 'first' | 'names'> & {
    readonly types: readonly number[]
    readonly parents: readonly number[]
    readonly ends: readonly number[]
  }
  readonly bytes: {
    readonly first: number
    readonly formats: readonly number[]
    readonly data: Uint8Array
    readonly ends: readonly number[]
  }
}

interface Numbers extends ArrayLike<number> {
  readonly byteLength: number
  set(values: ArrayLike<number>): void
}

/** A time, six words and a kind; two words and a type; a word and a format. */
const BYTES = { record: 8 + 6 * 4 + 2, entity: 2 * 4 + 1, piece: 4 + 1 } as const

export function packChunk(written: Written): Pick<Chunk, 'columns' | 'entities' | 'bytes'> {
  const { columns: from, count, entities, bytes } = written
  const rows = BYTES.entity * entities.types.length + BYTES.piece * bytes.formats.length
  const buffer = new ArrayBuffer(BYTES.record * count + rows + bytes.data.length)
  let used = 0
  const put = <T extends Numbers>(
    Kept: new (buffer: ArrayBuffer, offset: number, length: number) => T,
    values: ArrayLike<number>,
  ): T => {
    const its = new Kept(buffer, used, values.length)
    its.set(values)
    used += its.byteLength
    return its
  }
  const its = <T extends { subarray(from: number, to: number): T }>(column: T): T =>
    column.subarray(0, count)
  // The widest first, so that each begins where its numbers may.
  const time = put(Float64Array, its(from.time))
  const words = {
    entity: put(Uint32Array, its(from.entity)),
    cause: put(Uint32Array, its(from.cause)),
    because: put(Uint32Array, its(from.because)),
    span: put(Uint32Array, its(from.span)),
    a: put(Int32Array, its(from.a)),
    b: put(Int32Array, its(from.b)),
  }
  const parents = put(Uint32Array, entities.parents)
  const nameEnds = put(Uint32Array, entities.ends)
  const byteEnds = put(Uint32Array, bytes.ends)
  const kind = put(Uint16Array, its(from.kind))
  const types = put(Uint8Array, entities.types)
  const formats = put(Uint8Array, bytes.formats)
  const data = put(Uint8Array, bytes.data)
  return {
    columns: { ...words, time, kind },
    entities: { first: entities.first, names: entities.names, types, parents, ends: nameEnds },
    bytes: { first: bytes.first, formats, data, ends: byteEnds },
  }
}

/** Room for a whole chunk that is still being written. */
export function newColumns(): Columns {
  return {
    time: new Float64Array(CHUNK_RECORDS),
    kind: new Uint16Array(CHUNK_RECORDS),
    entity: new Uint32Array(CHUNK_RECORDS),
    cause: new Uint32Array(CHUNK_RECORDS),
    because: new Uint32Array(CHUNK_RECORDS),
    span: new Uint32Array(CHUNK_RECORDS),
    a: new Int32Array(CHUNK_RECORDS),
    b: new Int32Array(CHUNK_RECORDS),
  }
}
