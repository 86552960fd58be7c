import type { RecordIndex } from '../../trace/record.ts'
import { countBelow } from '../../trace/search.ts'

/** The number of opens and closes between two snapshots of the open spans. */
const STRIDE = 128

/**
 * Finds the spans of one kind that are open after a prefix of the trace, by replaying the few opens and closes since
 * the latest snapshot. Opens and closes must be added in trace order.
 */
export class OpenSpans {
  private readonly open = new Set<RecordIndex>()
  private readonly records: RecordIndex[] = []
  /** An open is stored as its record index, and a close as `-1 - open`. */
  private readonly effects: number[] = []
  private readonly notes: RecordIndex[][] = [[]]

  opens(record: RecordIndex): void {
    this.open.add(record)
    this.push(record, record)
  }

  closes(record: RecordIndex, open: RecordIndex): void {
    this.open.delete(open)
    this.push(record, -1 - open)
  }

  at(prefix: number): readonly RecordIndex[] {
    const count = countBelow(this.records, prefix)
    const noted = Math.floor(count / STRIDE)
    const result = new Set(this.notes[noted])
    for (let i = noted * STRIDE; i < count; i++) {
      const effect = this.effects[i] as number
      if (effect >= 0) result.add(effect)
      else result.delete(-1 - effect)
    }
    return [...result]
  }

  private push(record: RecordIndex, effect: number): void {
    this.records.push(record)
    this.effects.push(effect)
    if (this.records.length % STRIDE === 0) this.notes.push([...this.open])
  }
}
