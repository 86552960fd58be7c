/** Lookups whose cost hardly grows with the length of a run. */

import { countWhile } from '../../base/search.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'

export interface Timed {
  readonly at: RecordIndex
}
export const byRecord = (a: Timed, b: Timed): number => a.at - b.at

/** The entry in force after `prefix` records. Entries at record 0 hold from the start. */
export function latest<T extends Timed>(history: readonly T[], prefix: number): T | undefined {
  return history[countWhile(history, ({ at }) => at < Math.max(1, prefix)) - 1]
}

export function pushTo<K, V>(map: Map<K, V[]>, key: K, value: V): void {
  const list = map.get(key)
  if (list) list.push(value)
  else map.set(key, [value])
}

const BLOCK = 64

export class Intervals<T extends Timed & { readonly end: RecordIndex }> {
  readonly all: readonly T[]
  private readonly blockEnds: number[] = []

  constructor(intervals: readonly T[]) {
    this.all = intervals.toSorted(byRecord)
    this.all.forEach(({ end }, i) => {
      const block = Math.floor(i / BLOCK)
      this.blockEnds[block] = Math.max(this.blockEnds[block] ?? 0, end)
    })
  }

  /** The last `most` items that begin before `to` and end at or after `from`. */
  overlapping(from: RecordIndex, to: RecordIndex, most: number): T[] {
    const found: T[] = []
    for (
      let i = countWhile(this.all, ({ at }) => at < to) - 1;
      i >= 0 && found.length < most;
      i--
    ) {
      const interval = this.all[i] as T
      if ((this.blockEnds[Math.floor(i / BLOCK)] as number) < from) i -= i % BLOCK
      else if (interval.end >= from) found.push(interval)
    }
    return found.reverse()
  }
}

/** The last of some records, in the trace's order, that precedes another. */
export const lastBefore = <T extends { readonly index: RecordIndex }>(
  records: readonly T[] | undefined,
  { index }: { readonly index: RecordIndex },
): T | undefined => records?.[countWhile(records, (each) => each.index < index) - 1]
