/** Finds the records of one kind. Runs that share their past also share its index. */

import { cached } from '../../base/cached.ts'
import { countBelow } from '../../base/search.ts'
import { CHUNK_RECORDS, type Columns, type RecordIndex } from './record.ts'

/** A chain through each kind's rows: the first of them, and after each row the next, or else the number of rows. */
const chainsOf = cached(({ kind: kinds }: Columns) => {
  const first = new Map<number, number>()
  const next = new Uint16Array(kinds.length)
  for (let row = kinds.length - 1; row >= 0; row--) {
    const kind = kinds[row] as number
    next[row] = first.get(kind) ?? kinds.length
    first.set(kind, row)
  }
  return { first, next }
})

export class KindIndex {
  /** The kinds that somebody has asked about, with their records in the first chunks. */
  private readonly listed = new Map<number, { records: RecordIndex[]; chunks: number }>()

  /** Begins with what `earlier` has listed from its first chunks. */
  beginWith(earlier: KindIndex, shared: number): void {
    for (const [kind, { records, chunks }] of earlier.listed)
      this.listed.set(kind, {
        records: records.slice(0, countBelow(records, shared * CHUNK_RECORDS)),
        chunks: Math.min(chunks, shared),
      })
  }

  recordsOf(kind: number, chunks: readonly Columns[]): readonly RecordIndex[] {
    const list = this.listed.get(kind) ?? { records: [], chunks: 0 }
    this.listed.set(kind, list)
    for (; list.chunks < chunks.length; list.chunks++) {
      const { first, next } = chainsOf(chunks[list.chunks] as Columns)
      for (let row = first.get(kind) ?? next.length; row < next.length; row = next[row] as number)
        list.records.push(list.chunks * CHUNK_RECORDS + row)
    }
    return list.records
  }
}
