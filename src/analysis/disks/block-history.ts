/** Logs the events of each block of one disk in order, so that the state at any instant takes few steps to reach. */

import { countBelow } from '../../base/search.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'

/** When several blocks share one cell of a map, the mark latest in this list is shown. */
export const BLOCK_MARKS = ['untouched', 'read', 'written', 'blank', 'decayed', 'torn'] as const
export type BlockMark = (typeof BLOCK_MARKS)[number]

const UNTOUCHED = BLOCK_MARKS.indexOf('untouched')
const READ = BLOCK_MARKS.indexOf('read')
const BLANK = BLOCK_MARKS.indexOf('blank')
/** Used instead of a block number when the whole disk was replaced. */
const ALL = -1

export class BlockHistory {
  /** One more than the highest block accessed. */
  top = 0
  private readonly records: RecordIndex[] = []
  private readonly blocks: number[] = []
  private readonly marks: number[] = []
  private readonly before: number[] = []
  private readonly hashes = new Map<number, number>()
  private states = new Uint8Array(0)
  /** The number of entries applied to `states`. */
  private at = 0

  /** Stores the hash of a block's contents. Returns whether it is known to have held different contents before. */
  holds(block: number, hash: number): boolean {
    const before = this.hashes.get(block)
    this.hashes.set(block, hash)
    return before !== undefined && before !== hash
  }

  /** Logs an event of a block. A read marks only a block that was untouched. */
  add(record: RecordIndex, block: number, mark: BlockMark): void {
    this.push(record, block, BLOCK_MARKS.indexOf(mark))
    this.top = Math.max(this.top, block + 1)
  }
  /** Logs the replacement of the disk by a blank one. */
  replaced(record: RecordIndex): void {
    this.push(record, ALL, BLANK)
  }
  private push(record: RecordIndex, block: number, mark: number): void {
    this.records.push(record)
    this.blocks.push(block)
    this.marks.push(mark)
    this.before.push(UNTOUCHED)
  }

  /** Returns the marks of the first `count` blocks at `prefix`. The array is valid until the next call. */
  statesAt(prefix: number, count: number): Uint8Array {
    if (this.states.length < count) {
      this.states = new Uint8Array(count)
      this.at = 0
    }
    const to = this.entriesBelow(prefix)
    while (this.at > to) {
      if (this.blocks[this.at - 1] === ALL) {
        this.states.fill(UNTOUCHED)
        this.at = 0
        break
      }
      this.at--
      this.states[this.blocks[this.at] as number] = this.before[this.at] as number
    }
    for (; this.at < to; this.at++) this.forward(this.at)
    return this.states.subarray(0, count)
  }

  private forward(entry: number): void {
    const block = this.blocks[entry] as number
    const mark = this.marks[entry] as number
    if (block === ALL) return void this.states.fill(BLANK)
    const was = this.states[block] as number
    this.before[entry] = was
    this.states[block] = mark === READ && was !== UNTOUCHED ? was : mark
  }

  private entriesBelow(prefix: number): number {
    return countBelow(this.records, prefix)
  }

  /** Returns the last event of a block before `prefix`, or null if there was none. */
  lastOf(block: number, prefix: number): LastDone | null {
    for (let entry = this.entriesBelow(prefix) - 1; entry >= 0; entry--) {
      const its = this.blocks[entry]
      if (its === ALL) return null
      if (its !== block) continue
      const mark = BLOCK_MARKS[this.marks[entry] as number] as BlockMark
      return { record: this.records[entry] as RecordIndex, mark }
    }
    return null
  }
}

export interface LastDone {
  readonly record: RecordIndex
  readonly mark: BlockMark
}
