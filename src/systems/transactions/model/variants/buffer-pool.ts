/** Writes dirty pages to the data disk in the background, committed or not (steal, no force). */

import {
  DiskRead,
  DiskWrite,
  Emit,
  Fork,
  type Program,
  type Step,
} from '../../../../simulation/kernel/api.ts'
import type { Log } from '../../../storage/model/log/log.ts'
import { numberBlock, readNumber } from '../number-server/number-blocks.ts'

const DATA_DISK = 2

export class BufferPool {
  private readonly dirty = new Map<number, { readonly value: number; readonly record: number }>()
  private readonly log: Log
  private readonly logFirst: boolean
  private isWriting = false

  constructor(log: Log, logFirst: boolean) {
    this.log = log
    this.logFirst = logFirst
  }

  /** A torn page reads as 0; recovery rebuilds it from the log. */
  *read(page: number): Step<number> {
    const { bytes } = yield* DiskRead(page, DATA_DISK)
    return (bytes && readNumber(bytes)) ?? 0
  }

  /** `record` describes the change in the log. An undo keeps that of the change it reverses. */
  put(page: number, value: number, record: number = this.dirty.get(page)?.record ?? 0): void {
    this.dirty.set(page, { value, record })
  }

  *startWriting(): Step {
    if (this.isWriting || !this.nextWritable()) return
    this.isWriting = true
    yield* Fork('pager', () => this.writePages())
  }

  /** The write-ahead rule. */
  private nextWritable(): readonly [number, { readonly value: number }] | undefined {
    return [...this.dirty].find(
      ([, { record }]) => !this.logFirst || record <= this.log.lastDurable,
    )
  }

  private *writePages(): Program {
    for (let next = this.nextWritable(); next; next = this.nextWritable()) {
      const [page, { value }] = next
      this.dirty.delete(page)
      yield* Emit('pageFlushBegun', { page, value })
      yield* DiskWrite(page, numberBlock(value), DATA_DISK)
    }
    this.isWriting = false
  }
}
