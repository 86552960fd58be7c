/**
 * Spans of one row in typed columns, in the order in which they began. Opened by one record, closed by another:
 * an open span ends at infinity, so what is in flight shows.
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
  /** Of a disk, as `disk` is its reading. */
  diskWrite: 15,
  /** A transaction on a machine; `extra` is its state. */
  branch: 20,
} as const
export type SpanKind = (typeof SpanKind)[keyof typeof SpanKind]

const BLOCK = 128
const FEW = 1000
/**
 * Spans go into the buckets whenever so many have closed. One by one, filling would be compiled as a part of closing, and
 * both anew with everything that the buckets do for the first time.
 */
const FILL_EVERY = 32
/** More than have closed meanwhile, so that a row catches up. */
const FILL_AT_ONCE = 4 * FILL_EVERY

/**
 * Columns for so many spans, in one buffer: there are thousands of rows, and every buffer is looked at whenever memory
 * is tidied up.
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
/** A long row is kept in pages, so that growing never copies more than one of them. */
const PAGE_BITS = 12
export const PAGE = 1 << PAGE_BITS
const IN_PAGE = PAGE - 1
type Page = ReturnType<typeof roomFor>

/** A span is known by its slot, from 0 to below `count`. */
export class Spans {
  count = 0
  private readonly pages: Page[] = []
  private room = 0
  /** Of each block of spans the latest end, and how many have none yet: long spans that began far to the left are found so. */
  private readonly latest: number[] = []
  private readonly unclosed: number[] = []
  /** Of each block the ns of its longest closed span. */
  private readonly longest: number[] = []
  private closed = 0
  private lastEnd = 0
  private readonly buckets = new Density()
  /** Spans below it are in the buckets, unless they were open then. */
  private filled = 0
  /** Those of them that have closed since. */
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
  /** Row dependent: the host that transmits, the stage of a burst, what the close said. */
  extra(slot: number): number {
    return this.pageOf(slot).extra[slot & IN_PAGE] as number
  }

  /** What is learnt of a span after it has begun. */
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

  /** Only a row that has many spans, or fewer that are denser than a narrow window's pixels, pays for buckets. */
  get density(): Density {
    while (!this.buckets.reach(this.lastEnd));
    this.fillSome(this.count)
    return this.buckets
  }

  /** A row that has become one of many is not caught up with in one go. */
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

  /** First slot that begins after `time`. */
  after(time: number): number {
    return bisect(0, this.count, (slot) => this.start(slot) <= time)
  }

  /** Calls for every span that touches [from, to] and lasts `least` ns or more, in order of beginning. */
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

  /** The earliest span that has no end; buckets know nothing of those. */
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

  /** How many begin in [from, to]: cheap, to decide between spans and density. */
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
