/**
 * Stores the spans of one row in typed columns, ordered by start time. One record opens a span and another closes
 * it. An open span ends at infinity, so work in progress is visible.
 */
import type { EntityId, RecordIndex } from '../../trace/record.ts'
import { bisect } from '../../trace/search.ts'
import { Density } from './density.ts'

export const SpanKind = {
  user: 1,
  kernel: 2,
  send: 3,
  serve: 4,
  timer: 5,
  request: 6,
  reply: 7,
  defer: 8,
  backoff: 9,
  jam: 10,
  dead: 11,
  get: 12,
  disk: 13,
  operation: 14,
  /** A disk write. `disk` is a read. */
  diskWrite: 15,
  /** A transaction on one machine. `extra` is its state. */
  branch: 20,
} as const
export type SpanKind = (typeof SpanKind)[keyof typeof SpanKind]

const BLOCK = 128
const FEW = 1000
/**
 * Spans are added to the buckets in batches of this many closes. Otherwise the JIT would inline filling into
 * `close`, and recompile both whenever the buckets take a new code path.
 */
const FILL_EVERY = 32
/** Exceeds the number closed between batches, so that a row catches up. */
const FILL_AT_ONCE = 4 * FILL_EVERY

/**
 * Allocates all columns in one buffer, because there are thousands of rows and each buffer adds to the cost of
 * garbage collection.
 */
function roomFor(size: number) {
  const buffer = new ArrayBuffer(BYTES * size)
  return {
    start: new Float64Array(buffer, 0, size),
    end: new Float64Array(buffer, 8 * size, size),
    record: new Uint32Array(buffer, 16 * size, size),
    entity: new Uint32Array(buffer, 20 * size, size),
    extra: new Int32Array(buffer, 24 * size, size),
    kind: new Uint8Array(buffer, 28 * size, size),
  }
}
const COLUMNS = ['start', 'end', 'record', 'entity', 'extra', 'kind'] as const
const BYTES = 29
const FIRST = 16
/** A long row is stored in pages, so that growth never copies more than one page. */
const PAGE_BITS = 12
export const PAGE = 1 << PAGE_BITS
const IN_PAGE = PAGE - 1
type Page = ReturnType<typeof roomFor>

/** A span is identified by its slot, from 0 to `count` - 1. */
export class Spans {
  count = 0
  private readonly pages: Page[] = []
  private room = 0
  /** Each block's latest end and number of open spans. They locate long spans that began well before a window. */
  private readonly latest: number[] = []
  private readonly unclosed: number[] = []
  /** The duration of each block's longest closed span, in ns. */
  private readonly longest: number[] = []
  private closed = 0
  private lastEnd = 0
  private readonly buckets = new Density()
  /** Spans below this slot are in the buckets, unless they were still open when visited. */
  private filled = 0
  /** The spans that were open when visited and have since closed. */
  private readonly late: number[] = []

  start(slot: number): number {
    return this.pageOf(slot).start[slot & IN_PAGE] as number
  }
  end(slot: number): number {
    return this.pageOf(slot).end[slot & IN_PAGE] as number
  }
  kind(slot: number): SpanKind {
    return this.pageOf(slot).kind[slot & IN_PAGE] as SpanKind
  }
  record(slot: number): RecordIndex {
    return this.pageOf(slot).record[slot & IN_PAGE] as RecordIndex
  }
  entity(slot: number): EntityId {
    return this.pageOf(slot).entity[slot & IN_PAGE] as EntityId
  }
  /** Its meaning depends on the row: the transmitting host, the stage of a burst or the outcome of the span. */
  extra(slot: number): number {
    return this.pageOf(slot).extra[slot & IN_PAGE] as number
  }

  /** Sets a value that becomes known only after the span has opened. */
  amend(slot: number, column: 'entity' | 'extra', value: number): void {
    this.pageOf(slot)[column][slot & IN_PAGE] = value
  }

  open(time: number, kind: SpanKind, record: RecordIndex, entity: EntityId, extra = 0): number {
    if (this.count === this.room) this.grow()
    const slot = this.count++
    const page = this.pageOf(slot)
    const at = slot & IN_PAGE
    page.start[at] = time
    page.end[at] = Number.POSITIVE_INFINITY
    page.kind[at] = kind
    page.record[at] = record
    page.entity[at] = entity
    page.extra[at] = extra
    const block = (slot / BLOCK) | 0
    this.longest[block] ??= 0
    this.latest[block] ??= Number.NEGATIVE_INFINITY
    this.unclosed[block] = (this.unclosed[block] ?? 0) + 1
    return slot
  }

  close(slot: number, time: number): void {
    const { end } = this.pageOf(slot)
    const block = (slot / BLOCK) | 0
    if (end[slot & IN_PAGE] === Number.POSITIVE_INFINITY) {
      this.unclosed[block] = (this.unclosed[block] as number) - 1
      if (slot < this.filled) this.late.push(slot)
    }
    end[slot & IN_PAGE] = time
    this.latest[block] = Math.max(this.latest[block] as number, time)
    this.longest[block] = Math.max(this.longest[block] as number, time - this.start(slot))
    this.lastEnd = Math.max(this.lastEnd, time)
    if (++this.closed % FILL_EVERY === 0) this.keepUp()
  }

  /** Buckets are built only for a row with many spans, or on demand when its spans are denser than the pixels. */
  get density(): Density {
    while (!this.buckets.reach(this.lastEnd));
    this.fillSome(this.count)
    return this.buckets
  }

  /** A row that has grown large fills its buckets gradually, to avoid a long pause. */
  private keepUp(): void {
    if (this.count > FEW && this.buckets.reach(this.lastEnd)) this.fillSome(FILL_AT_ONCE)
  }

  private fillSome(most: number): void {
    for (const slot of this.late.splice(0)) this.fill(slot)
    const stop = Math.min(this.count, this.filled + most)
    for (; this.filled < stop; this.filled++) this.fill(this.filled)
  }

  private fill(slot: number): void {
    const end = this.end(slot)
    if (end < Number.POSITIVE_INFINITY) this.buckets.add(this.start(slot), end, this.kind(slot))
  }

  /** Returns the first slot that begins after `time`. */
  after(time: number): number {
    return bisect(0, this.count, (slot) => this.start(slot) <= time)
  }

  /** Visits, in order of start, every span that touches [from, to] and lasts at least `least` ns. */
  each(from: number, to: number, visit: (slot: number) => void, least = 0): void {
    const stop = this.after(to)
    for (let block = 0; block * BLOCK < stop; block++) {
      if (this.isOverBefore(block, from)) continue
      if (this.unclosed[block] === 0 && (this.longest[block] as number) < least) continue
      const end = Math.min(stop, (block + 1) * BLOCK)
      for (let i = block * BLOCK; i < end; i++)
        if (this.end(i) >= from && (least === 0 || this.end(i) - this.start(i) >= least)) visit(i)
    }
  }

  /** Returns the earliest open span. The buckets do not include open spans. */
  firstOpen(): number | undefined {
    const block = this.unclosed.findIndex((open) => open > 0)
    if (block < 0) return undefined
    let slot = block * BLOCK
    while (this.end(slot) < Number.POSITIVE_INFINITY) slot++
    return slot
  }

  any(from: number, to: number): boolean {
    const stop = this.after(to)
    for (let block = 0; block * BLOCK < stop; block++) {
      if (this.isOverBefore(block, from)) continue
      const end = Math.min(stop, (block + 1) * BLOCK)
      for (let i = block * BLOCK; i < end; i++) if (this.end(i) >= from) return true
    }
    return false
  }

  /** Counts the spans that begin in (from, to]. It is cheap enough for choosing between spans and density. */
  beginning(from: number, to: number): number {
    return this.after(to) - this.after(from)
  }

  private isOverBefore(block: number, time: number): boolean {
    return this.unclosed[block] === 0 && (this.latest[block] as number) < time
  }

  private pageOf(slot: number): Page {
    return this.pages[slot >>> PAGE_BITS] as Page
  }

  private grow(): void {
    if (this.room >= PAGE) {
      this.pages.push(roomFor(PAGE))
      this.room += PAGE
      return
    }
    this.room = Math.max(FIRST, 2 * this.room)
    const [first] = this.pages
    const wider = roomFor(this.room)
    if (first) for (const column of COLUMNS) wider[column].set(first[column])
    this.pages[0] = wider
  }
}

export function copied<T extends { set(from: T): void }>(to: T, from: T): T {
  to.set(from)
  return to
}
