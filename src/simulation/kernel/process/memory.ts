/**
 * A process's memory is one contiguous range that Allocate extends. It starts at 4,096, so that a null address is
 * invalid.
 */
export const FIRST_ADDRESS = 0x1000
/** The unit of dirty tracking and copying. It equals one packet's data (a design choice). */
export const PAGE_BYTES = 1024
/** The memory limit of one process, in bytes (a design choice). */
export const MEMORY_MAX = 16 * 1024 * 1024

/** A range of a process's own memory, as returned by Allocate. */
export class Segment {
  readonly start: number
  readonly length: number
  private readonly memory: Memory

  constructor(memory: Memory, start: number, length: number) {
    this.memory = memory
    this.start = start
    this.length = length
  }

  /** A live view, valid until the next Allocate. */
  get bytes(): Uint8Array {
    // The caller may write through the view, so its pages count as dirty.
    this.memory.touch(this.start, this.length)
    return this.memory.view(this.start, this.length) as Uint8Array
  }
}

export class Memory {
  private bytes = new Uint8Array(0)
  private used = 0
  /** One dirty flag for each page, or null while tracking is off. */
  private dirty: Uint8Array | null = null
  private marked = 0
  /** Called whenever the number of dirty pages changes. */
  onDirtyChange: ((before: number, after: number) => void) | null = null

  get size(): number {
    return this.used
  }

  /** Starts dirty tracking, with every page dirty. */
  watch(): void {
    this.dirty = new Uint8Array(Math.ceil(this.used / PAGE_BYTES)).fill(1)
    this.mark(this.dirty.length)
  }
  touch(start: number, length: number): void {
    const { dirty } = this
    if (!dirty || length <= 0) return
    const first = Math.floor((start - FIRST_ADDRESS) / PAGE_BYTES)
    const last = Math.floor((start - FIRST_ADDRESS + length - 1) / PAGE_BYTES)
    for (let page = first; page <= last; page++) {
      if (dirty[page] !== 0) continue
      dirty[page] = 1
      this.mark(this.marked + 1)
    }
  }
  dirtyPages(): number {
    return this.marked
  }
  private mark(pages: number): void {
    const before = this.marked
    this.marked = pages
    if (before !== pages) this.onDirtyChange?.(before, pages)
  }
  /** Returns the dirty ranges and marks them clean. */
  takeDirty(): { readonly start: number; readonly count: number }[] {
    const { dirty } = this
    const runs: { start: number; count: number }[] = []
    dirty?.forEach((bit, page) => {
      if (bit === 0) return
      const last = runs.at(-1)
      const start = FIRST_ADDRESS + page * PAGE_BYTES
      const count = Math.min(PAGE_BYTES, this.used - page * PAGE_BYTES)
      if (last && last.start + last.count === start) last.count += count
      else runs.push({ start, count })
    })
    dirty?.fill(0)
    this.mark(0)
    return runs
  }

  /** Replaces the contents with a migrated image. */
  restore(bytes: Uint8Array): void {
    this.bytes = bytes.slice()
    this.used = bytes.length
  }
  all(): Uint8Array {
    return this.bytes.subarray(0, this.used)
  }

  /** Returns zeroed memory, or null if it would exceed the limit. */
  allocate(length: number): Segment | null {
    if (!Number.isSafeInteger(length) || length < 0 || this.used + length > MEMORY_MAX) return null
    const start = FIRST_ADDRESS + this.used
    this.used += length
    if (this.used > this.bytes.length) {
      const grown = new Uint8Array(Math.max(this.used, 2 * this.bytes.length))
      grown.set(this.bytes)
      this.bytes = grown
    }
    return new Segment(this, start, length)
  }

  /** Reads a 32-bit word. An invalid address reads as 0. */
  load(address: number): number {
    const bytes = this.view(address, 4)
    return bytes ? new DataView(bytes.buffer, bytes.byteOffset).getInt32(0) : 0
  }
  store(address: number, value: number): boolean {
    const bytes = this.view(address, 4)
    if (!bytes) return false
    new DataView(bytes.buffer, bytes.byteOffset).setInt32(0, value)
    this.touch(address, 4)
    return true
  }

  /** Returns a live view of a range, or null if any of it is invalid. */
  view(start: number, length: number): Uint8Array | null {
    const from = start - FIRST_ADDRESS
    if (!Number.isSafeInteger(from) || !Number.isSafeInteger(length)) return null
    if (from < 0 || length < 0 || from + length > this.used) return null
    return this.bytes.subarray(from, from + length)
  }
}
