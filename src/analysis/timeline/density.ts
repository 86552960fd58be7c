/**
 * Measures a row's occupancy in buckets, for windows in which spans are denser than pixels. The buckets are fixed
 * in number and double in width as the run grows, so a row's cost does not depend on the run's length. A second,
 * coarser level serves wide intervals.
 */
export const BUCKETS = 1 << 15
const COARSE = 8
/** The number of wider buckets made per folding step. Making all at once would take several milliseconds. */
const FOLD_AT_ONCE = 1 << 10

export interface Fill {
  /** The number of spans that begin in the interval. */
  count: number
  /** The kind that covers most of the interval, or 0 if it is empty. */
  kind: number
  /** The covered fraction of the interval, from 0 to 1. */
  share: number
}

/** Buckets of equal width, which the caller supplies. `start` and `end` may be times or positions. */
export class Level {
  readonly counts: Uint32Array
  readonly covers: (Float32Array | undefined)[] = []
  private readonly buckets: number

  constructor(buckets: number) {
    this.buckets = buckets
    this.counts = new Uint32Array(buckets)
  }

  add(start: number, end: number, kind: number, width: number): void {
    let cover = this.covers[kind]
    if (!cover) {
      cover = new Float32Array(this.buckets)
      this.covers[kind] = cover
    }
    const first = Math.floor(start / width)
    const last = Math.floor(end / width)
    this.counts[first] = (this.counts[first] as number) + 1
    for (let b = first; b <= last; b++) {
      const from = Math.max(start, b * width)
      const to = Math.min(end, (b + 1) * width)
      cover[b] = (cover[b] as number) + (to - from)
    }
  }

  /** Summarises the buckets in [first, last). */
  fill(first: number, last: number, width: number, into: Fill): void {
    const { counts, covers } = this
    into.count = 0
    into.kind = 0
    for (let b = first; b < last; b++) into.count += counts[b] as number
    let most = 0
    let all = 0
    for (let kind = 0; kind < covers.length; kind++) {
      const cover = covers[kind]
      if (!cover) continue
      let sum = 0
      for (let b = first; b < last; b++) sum += cover[b] as number
      all += sum
      if (sum > most) {
        most = sum
        into.kind = kind
      }
    }
    into.share = Math.min(1, all / ((last - first) * width))
  }

  /** Builds each bucket in [first, last) from two old ones. The earlier buckets must already be folded. */
  fold(first: number, last: number): void {
    for (const row of [this.counts, ...this.covers]) {
      if (!row) continue
      addPairs(row, first, last)
      row.fill(0, Math.max(last, 2 * first), 2 * last)
    }
  }
}

function addPairs(row: Uint32Array | Float32Array, first: number, last: number): void {
  for (let b = first; b < last; b++) row[b] = (row[2 * b] as number) + (row[2 * b + 1] as number)
}

export class Density {
  /** The width of one bucket, in ns. */
  width = 1024
  private fine: Level | null = null
  private coarse: Level | null = null
  /** The number of buckets already doubled in width. */
  private folded = 0

  /**
   * Takes one step towards covering `time` (ns), and returns whether the buckets now cover it. Until they do,
   * nothing may be added or read.
   */
  reach(time: number): boolean {
    if (!this.fine) while (time / BUCKETS >= this.width) this.width *= 2
    else if (time / BUCKETS >= this.width) this.foldSome()
    return time / BUCKETS < this.width
  }

  private foldSome(): void {
    const last = this.folded + FOLD_AT_ONCE
    this.fine?.fold(this.folded, last)
    this.coarse?.fold(this.folded / COARSE, last / COARSE)
    this.folded = last % (BUCKETS / 2)
    if (this.folded === 0) this.width *= 2
  }

  /** `reach(end)` must have returned true first. */
  add(start: number, end: number, kind: number): void {
    this.fine ??= new Level(BUCKETS)
    this.coarse ??= new Level(BUCKETS / COARSE)
    this.fine.add(start, end, kind, this.width)
    this.coarse.add(start, end, kind, this.width * COARSE)
  }

  /** Summarises [from, to), rounded outwards to whole buckets. */
  fill(from: number, to: number, into: Fill): Fill {
    into.count = 0
    into.kind = 0
    into.share = 0
    if (!this.fine || !this.coarse) return into
    const wide = to - from >= this.width * COARSE * 2
    const width = wide ? this.width * COARSE : this.width
    const first = Math.max(0, Math.floor(from / width))
    const most = wide ? BUCKETS / COARSE : BUCKETS
    const last = Math.min(most, Math.max(first + 1, Math.ceil(to / width)))
    if (first < last) (wide ? this.coarse : this.fine).fill(first, last, width, into)
    return into
  }
}
