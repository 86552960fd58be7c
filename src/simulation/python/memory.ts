/** Estimates the memory that values hold. */
import { partsOf } from './copies.ts'
import { FROZEN } from './limits.ts'
import { Dict, type Frame, Instance, PyClass, PyIterator, PySet } from './values.ts'

export class MemoryCount {
  bytes = 0
  /** What an iterator holds cannot be seen. */
  isComplete = true
  private readonly seen = new Set<object>()

  /** Adds what the roots hold and earlier ones do not, without the constants. It stops above `most` bytes. */
  add(roots: Frame, bytesPerItem: number, most: number): void {
    const pending = [roots]
    for (let items = pending.pop(); items && this.bytes <= most; items = pending.pop())
      for (const value of items) {
        this.bytes += bytesPerItem
        if (typeof value === 'string' && value.length > 4) this.bytes += 24 + 2 * value.length
        if (typeof value !== 'object' || value === null || this.seen.has(value)) continue
        if (value instanceof PyClass || ('epoch' in value && value.epoch === FROZEN)) continue
        this.seen.add(value)
        const table = value instanceof Dict || value instanceof PySet ? value.map : null
        this.bytes += table || value instanceof Instance ? 320 : 120
        if (value instanceof PyIterator) this.isComplete = false
        if (table) pending.push([...table.keys()])
        pending.push(partsOf(value))
      }
  }
}
