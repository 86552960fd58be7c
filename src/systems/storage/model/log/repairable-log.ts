/**
 * A log that does not assume stable storage. Recovery reads past damaged blocks and reports them, so that its owner can
 * get what they held from other machines. A write that a power failure tore looks the same as any other damage.
 */
import type { Step } from '../../../../simulation/kernel/api.ts'
import { DiskRead, DiskWrite, Emit, GetTime, NS_PER_MS } from '../../../../simulation/kernel/api.ts'
import { type DescribeRecord, LOG, Log } from './log.ts'
import { type LogRecord, logBlock, readLogBlock } from './log-block.ts'

/** The record that takes the place of a damaged block. Its transaction is the time of the repair, ms. */
const GAP = 255
const UNFORMATTED = 'unformatted'
/** So many unreadable blocks in a row mean that the disk is new. */
const BLANK_RUN = 8
const EMPTY = new Uint8Array(0)

export class RepairableLog extends Log {
  /** The records read during recovery, split wherever some are missing. */
  readonly runs: LogRecord[][] = [[]]
  /** Records written before this time may be missing, ms. */
  lostBeforeMs = 0
  private readonly damaged: number[] = []
  private readonly unverified = new Map<number, Uint8Array>()
  private isUnformatted = false
  private hasDiskFailed = false

  /** Null without a disk. */
  static *salvage(describe: DescribeRecord, blocks: number): Step<RepairableLog | null> {
    const found: LogRecord[] = []
    const log = new RepairableLog({ firstBlock: 0, blocks }, 0, describe, found, 0)
    for (let unreadable = 0; log.nextBlock < blocks; log.nextBlock++) {
      const { status, bytes } = yield* DiskRead(log.nextBlock)
      if (status === 'absent') return null
      unreadable = bytes ? 0 : unreadable + 1
      if (unreadable === BLANK_RUN) {
        log.nextBlock -= BLANK_RUN - 2
        log.damaged.length -= BLANK_RUN - 2
        log.isUnformatted = true
        break
      }
      if (!bytes) {
        log.damaged.push(log.nextBlock)
        log.runs.push([])
        continue
      }
      log.blockBytes = bytes.length
      const records = readLogBlock(bytes)
      if (!records) break
      for (const record of records) yield* log.take(record, found)
    }
    if (log.isDamaged) log.lostBeforeMs = Math.ceil((yield* GetTime()) / NS_PER_MS)
    log.hasDiskFailed = log.isUnformatted
    yield* log.opened()
    yield* log.isWritable()
    return log
  }

  private *take(record: LogRecord, found: LogRecord[]): Step {
    if (record.type === GAP) {
      this.lostBeforeMs = Math.max(this.lostBeforeMs, record.transaction)
      this.isUnformatted ||= record.text === UNFORMATTED
      this.runs.push([])
      return
    }
    found.push(record)
    this.runs.at(-1)?.push(record)
    yield* Emit('logFound', { sequence: found.length, contents: this.describe(record) }, LOG)
  }

  get isDamaged(): boolean {
    return this.damaged.length > 0
  }

  get freeBlocks(): number {
    return this.place.blocks - this.nextBlock
  }

  /** After a failure it tries the disk again, which may have been replaced. */
  *isWritable(): Step<boolean> {
    if (this.freeBlocks <= 0) return false
    if (!this.hasDiskFailed) return true
    const { bytes } = yield* DiskWrite(this.nextBlock, EMPTY)
    if (!bytes) return false
    this.blockBytes = bytes.length
    this.hasDiskFailed = false
    this.isUnformatted = true
    return true
  }

  /** Call this once the missing records have been made up for. Until then, every recovery finds the damage again. */
  *repair(): Step<boolean> {
    if (!(yield* this.isWritable())) return false
    const text = this.isUnformatted ? UNFORMATTED : ''
    const gap = logBlock(0, [{ type: GAP, transaction: this.lostBeforeMs, text }], this.blockBytes)
    for (const block of this.damaged) if (!(yield* this.put(block, gap))) return false
    this.damaged.length = 0
    return true
  }

  /** Reads the latest writes back, and repeats those that were torn (Lampson and Sturgis's careful put). */
  *verify(): Step {
    for (const [block, bytes] of this.unverified) {
      this.unverified.delete(block)
      if ((yield* DiskRead(block)).status === 'bad') yield* this.put(block, bytes)
    }
  }

  /** The log ends at a readable, empty block, so a new disk is formatted one block ahead. */
  protected override *writeBlock(block: number, bytes: Uint8Array): Step<boolean> {
    if (this.isUnformatted) yield* DiskWrite(block + 1, EMPTY)
    return yield* this.put(block, bytes)
  }

  private *put(block: number, bytes: Uint8Array): Step<boolean> {
    this.hasDiskFailed = !(yield* super.writeBlock(block, bytes))
    if (!this.hasDiskFailed) this.unverified.set(block, bytes)
    return !this.hasDiskFailed
  }
}
