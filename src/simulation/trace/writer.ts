/**
 * The append-only trace, as the engine writes it: chunk by chunk, of each of which the reader gets a copy that is
 * never touched again.
 */
import { EntityType } from './entities.ts'
import { newColumns, packChunk, type Written } from './packed.ts'
import {
  CHUNK_RECORDS,
  type Chunk,
  type EntityId,
  NONE,
  type Notes,
  type RecordIndex,
  type StringId,
} from './record.ts'

export class TraceWriter {
  /** Records written so far. */
  length = 0
  private first = 0
  private used = 0
  private readonly columns = newColumns()
  private entityFirst = 0
  private entityTypes: number[] = []
  private entityParents: number[] = []
  /** Joined once for each chunk, because a string that grows keeps every piece for the collector to trace. */
  private entityNames: string[] = []
  private entityEnds: number[] = []
  private stringFirst = 0
  private strings: string[] = []
  private readonly stringIds = new Map<string, StringId>()
  /** All strings of the run by their ids, which are given in order. */
  private readonly texts: string[] = []
  private bytesFirst = 0
  private bytesFormats: number[] = []
  private bytesEnds: number[] = []
  private bytesData = new Uint8Array(1 << 12)
  private bytesUsed = 0
  private readonly sink: ((chunk: Chunk) => void) | null

  /** Without a sink records are numbered and let go: the same run, for somebody who reads none of them. */
  constructor(sink: ((chunk: Chunk) => void) | null) {
    this.sink = sink
  }

  get isRead(): boolean {
    return this.sink !== null
  }

  entity(type: EntityType, parent: EntityId, name: string): EntityId {
    this.entityTypes.push(type)
    this.entityParents.push(parent)
    this.entityNames.push(name)
    this.entityEnds.push((this.entityEnds.at(-1) ?? 0) + name.length)
    return this.entityFirst + this.entityTypes.length - 1
  }

  /** The id of a string; the same string has one id for the whole run. */
  string(value: string): StringId {
    const known = this.stringIds.get(value)
    if (known !== undefined) return known
    const id = this.stringFirst + this.strings.length
    this.stringIds.set(value, id)
    this.strings.push(value)
    this.texts.push(value)
    return id
  }

  stringOf(id: StringId): string {
    return this.texts[id] ?? ''
  }

  /** Keeps a copy: the caller may go on writing into its buffer. */
  bytes(format: number, data: Uint8Array): number {
    const end = this.bytesUsed + data.length
    if (end > this.bytesData.length) this.growBytes(end)
    this.bytesData.set(data, this.bytesUsed)
    this.bytesUsed = end
    this.bytesFormats.push(format)
    this.bytesEnds.push(end)
    return this.bytesFirst + this.bytesEnds.length - 1
  }

  private growBytes(needed: number): void {
    const data = this.bytesData
    this.bytesData = new Uint8Array(Math.max(needed, data.length * 2))
    this.bytesData.set(data)
  }

  record(
    time: number,
    kind: number,
    entity: EntityId,
    cause: RecordIndex,
    because: RecordIndex,
    span: RecordIndex,
    a: number,
    b: number,
  ): RecordIndex {
    if (this.used === CHUNK_RECORDS) this.flush(time)
    const i = this.used++
    const c = this.columns
    c.time[i] = time
    c.kind[i] = kind
    c.entity[i] = entity
    c.cause[i] = cause
    c.because[i] = because
    c.span[i] = span
    c.a[i] = a
    c.b[i] = b
    return this.length++
  }

  /**
   * Hands on what there is. Only the last chunk of a run may be short, so flush(…, true) ends the trace.
   */
  flush(simulatedNs: number, last = false, notes?: Notes): void {
    const full = this.used === CHUNK_RECORDS
    if (!full && !last) throw new Error('Only the last chunk of a trace may be short.')
    this.sink?.({
      first: this.first,
      count: this.used,
      simulatedNs,
      ...packChunk(this.written()),
      strings: { first: this.stringFirst, values: [...this.strings] },
      last,
      ...(notes && { notes }),
    })
    if (!last) this.beginChunk()
  }

  /**
   * Returns a function that takes back later records, so that the last chunk can be sent again, longer. That fails,
   * with false, once a chunk has filled up or a string has been added.
   */
  save(): () => boolean {
    const { first, used, length } = this
    const strings = this.texts.length
    return () => {
      if (this.first !== first || this.texts.length !== strings) return false
      this.used = used
      this.length = length
      return true
    }
  }

  private written(): Written {
    return {
      columns: this.columns,
      count: this.used,
      entities: {
        first: this.entityFirst,
        types: this.entityTypes,
        parents: this.entityParents,
        names: this.entityNames.join(''),
        ends: this.entityEnds,
      },
      bytes: {
        first: this.bytesFirst,
        formats: this.bytesFormats,
        data: this.bytesData.subarray(0, this.bytesUsed),
        ends: this.bytesEnds,
      },
    }
  }

  /** Everything begins anew but its numbers, which go on. */
  private beginChunk(): void {
    this.first += this.used
    this.used = 0
    this.entityFirst += this.entityTypes.length
    this.entityTypes = []
    this.entityParents = []
    this.entityNames = []
    this.entityEnds = []
    this.stringFirst += this.strings.length
    this.strings = []
    this.bytesFirst += this.bytesEnds.length
    this.bytesFormats = []
    this.bytesEnds = []
    this.bytesUsed = 0
  }
}

/** The one entity that every trace begins with. */
export const RUN_ENTITY = { type: EntityType.run, parent: NONE, name: 'run' } as const
