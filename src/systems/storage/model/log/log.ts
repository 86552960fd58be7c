/** A write-ahead log. Appended records are volatile; a force makes its record and all earlier ones durable. */

import type { Semaphore, Step, TracedObject } from '../../../../simulation/kernel/api.ts'
import {
  CreateSemaphore,
  Delay,
  DiskRead,
  DiskWrite,
  Emit,
  P,
  State,
  V,
} from '../../../../simulation/kernel/api.ts'
import { Field } from '../../../../simulation/trace/fields.ts'
import { countFittingRecords, type LogRecord, logBlock, readLogBlock } from './log-block.ts'

/** The log's extent on disk. */
export interface LogPlace {
  readonly firstBlock: number
  readonly blocks: number
}
export const USUAL_PLACE: LogPlace = { firstBlock: 0, blocks: 1024 }

/** Describes a record for the trace. */
export type DescribeRecord = (record: LogRecord) => string

export const LOG: TracedObject = { type: 'log', name: 'log' }

export class Log {
  /** The records read during recovery. */
  readonly found: readonly LogRecord[]
  protected readonly place: LogPlace
  protected blockBytes: number
  protected readonly describe: DescribeRecord
  protected nextBlock: number
  /** Records with lower numbers are on the disk. */
  private nextNumber = 1
  /** Appended and not written. */
  private tail: LogRecord[] = []
  private shared: { readonly mutex: Semaphore; readonly groupNs: number } | null = null
  private hasFailed = false

  protected constructor(
    place: LogPlace,
    blockBytes: number,
    describe: DescribeRecord,
    found: readonly LogRecord[],
    blocks: number,
  ) {
    this.place = place
    this.blockBytes = blockBytes
    this.describe = describe
    this.found = found
    this.nextBlock = blocks
  }

  /** Reads up to the first invalid block. Null without a disk. */
  static *open(describe: DescribeRecord, place: LogPlace = USUAL_PLACE): Step<Log | null> {
    const found: LogRecord[] = []
    let blockBytes = 0
    let block = 0
    for (; block < place.blocks; block++) {
      const { status, bytes } = yield* DiskRead(place.firstBlock + block)
      if (status === 'absent' || status === 'lost') return null
      // A torn last block was never acknowledged, and is overwritten.
      if (!bytes) break
      blockBytes = bytes.length
      const records = readLogBlock(bytes, found.length + 1)
      if (!records) break
      for (const record of records) {
        found.push(record)
        yield* Emit('logFound', { sequence: found.length, contents: describe(record) }, LOG)
      }
    }
    if (blockBytes === 0) blockBytes = yield* sizeBehind(place, block)
    const log = new Log(place, blockBytes, describe, found, block)
    yield* log.opened()
    return log
  }

  protected *opened(): Step {
    this.nextNumber = this.found.length + 1
    yield* State(LOG, Field.logDurable, this.found.length, null)
    yield* this.show()
  }

  /** Buffers a record. Returns its number, or 0 if it is longer than a block. */
  *append(record: LogRecord): Step<number> {
    if (countFittingRecords([record], this.blockBytes) === 0) return 0
    return yield* this.add(record, 'logAppended')
  }

  /**
   * Waits until the record is durable. Returns its number, or 0 if it was discarded: too long, log full or disk lost.
   */
  *force(record: LogRecord): Step<number> {
    if (countFittingRecords([record], this.blockBytes) === 0) return 0
    const number = yield* this.add(record, 'logForced')
    if (yield* this.sync(number)) return number
    this.tail.pop()
    yield* this.show()
    return 0
  }

  /** Lets several threads use the log. With `groupNs` > 0, a force waits that long for others to share its write. */
  *share(groupNs: number): Step {
    this.shared = { mutex: yield* CreateSemaphore('log writer', 1), groupNs }
  }

  get lastDurable(): number {
    return this.nextNumber - 1
  }

  get lastAppended(): number {
    return this.lastDurable + this.tail.length
  }

  /** Waits until the records up to `number` are on disk. */
  *sync(number: number): Step<boolean> {
    if (!this.shared) return yield* this.flush(number)
    const { mutex, groupNs } = this.shared
    yield* P(mutex)
    if (number > this.lastDurable && !this.hasFailed) {
      if (groupNs > 0) yield* Delay(groupNs)
      // A failed record cannot be taken from between those of other threads, so a shared log stops for good.
      this.hasFailed = !(yield* this.flush(groupNs > 0 ? this.lastAppended : number))
    }
    yield* V(mutex)
    return number <= this.lastDurable
  }

  private *add(record: LogRecord, kind: 'logAppended' | 'logForced'): Step<number> {
    this.tail.push(record)
    const number = this.nextNumber + this.tail.length - 1
    yield* Emit(kind, { sequence: number, contents: this.describe(record) }, LOG)
    yield* this.show()
    return number
  }

  private *flush(upTo: number): Step<boolean> {
    while (this.lastDurable < upTo) {
      const count = Math.min(
        upTo - this.lastDurable,
        countFittingRecords(this.tail, this.blockBytes),
      )
      if (this.nextBlock >= this.place.blocks || count === 0) return false
      const block = logBlock(this.nextNumber, this.tail.slice(0, count), this.blockBytes)
      if (!(yield* this.writeBlock(this.nextBlock, block))) return false
      this.nextBlock++
      this.nextNumber += count
      this.tail = this.tail.slice(count)
      yield* Emit('logWritten', { sequence: this.nextNumber - 1 }, LOG)
      yield* State(LOG, Field.logDurable, this.nextNumber - 1, null)
      yield* this.show()
    }
    return true
  }

  protected *writeBlock(block: number, bytes: Uint8Array): Step<boolean> {
    return (yield* DiskWrite(this.place.firstBlock + block, bytes)).status === 'good'
  }

  private *show(): Step {
    yield* State(LOG, Field.logInMemory, this.tail.length, 0)
  }
}

/** The block size, for a log whose first block is torn. 0 if no block is readable. */
function* sizeBehind({ firstBlock, blocks }: LogPlace, block: number): Step<number> {
  for (let next = block + 1; next < blocks; next++) {
    const { bytes } = yield* DiskRead(firstBlock + next)
    if (bytes) return bytes.length
  }
  return 0
}
