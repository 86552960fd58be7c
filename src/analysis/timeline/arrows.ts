/** Stores the arrows between lanes in order of arrival. */
import type { EntityId, RecordIndex } from '../../trace/record.ts'
import { countBelow } from '../../trace/search.ts'
import { copied } from './spans.ts'

export const ArrowKind = { request: 1, reply: 2, lost: 3 } as const
export type ArrowKind = (typeof ArrowKind)[keyof typeof ArrowKind]

export class Arrows {
  count = 0
  leaves = new Float64Array(16)
  arrives = new Float64Array(16)
  kind = new Uint8Array(16)
  /** Host or process entities. `to` is NONE for a frame lost on the wire. */
  from = new Uint32Array(16)
  to = new Uint32Array(16)
  record = new Uint32Array(16)
  entity = new Uint32Array(16)
  /** The positions of lost arrows, which have priority when there are too many to draw. */
  readonly lost: number[] = []
  private longest = 0

  push(
    kind: ArrowKind,
    leaves: number,
    arrives: number,
    ends: { from: EntityId; to: EntityId },
    record: RecordIndex,
    entity: EntityId,
  ): void {
    if (this.count === this.leaves.length) this.grow()
    const i = this.count++
    this.leaves[i] = leaves
    this.arrives[i] = arrives
    this.kind[i] = kind
    this.from[i] = ends.from
    this.to[i] = ends.to
    this.record[i] = record
    this.entity[i] = entity
    if (kind === ArrowKind.lost) this.lost.push(i)
    this.longest = Math.max(this.longest, arrives - leaves)
  }

  /**
   * Returns the positions of at most `most` arrows that touch [from, to]. Lost arrows and those of the `wanted`
   * records (in order) come first, followed by a sample of the others. `all` is the full count, so that the view can
   * report what it omits.
   */
  inView(
    from: number,
    to: number,
    most: number,
    wanted: readonly RecordIndex[] = [],
  ): { shown: number[]; all: number } {
    const low = this.below(from)
    const high = this.below(to)
    const beyond = this.underWay(to)
    const all = high - low + beyond.length
    const shown: number[] = []
    if (all <= most) {
      for (let i = low; i < high; i++) shown.push(i)
      return { shown: shown.concat(beyond), all }
    }
    // A sample only conveys density, so it can stay below the limit.
    const part = most * 0.4
    const touches = (i: number): boolean => i >= low && (this.leaves[i] as number) <= to
    const own = new Set(wanted.map((record) => this.of(record)).filter(touches))
    const put = (i: number): void => {
      if (!own.has(i)) shown.push(i)
    }
    const lostBelow = (end: number): number => countBelow(this.lost, end)
    shown.push(...own)
    sample(lostBelow(low), lostBelow(high), part, (n) => put(this.lost[n] as number))
    sample(low, low + all, part, (i) => {
      if (i >= high) put(beyond[i - high] as number)
      else if (this.kind[i] !== ArrowKind.lost) put(i)
    })
    return { shown, all }
  }

  /** Returns the positions of the arrows that have left by `time` and have not arrived before it. */
  private underWay(time: number): number[] {
    const { leaves } = this
    const found: number[] = []
    const end = this.below(time + this.longest + 1)
    for (let i = this.below(time); i < end; i++) if ((leaves[i] as number) <= time) found.push(i)
    return found
  }

  /** Returns the arrow that a record created, or -1. Records are in order, which allows a binary search. */
  private of(record: RecordIndex): number {
    const arrow = countBelow(this.record, record, this.count)
    return this.record[arrow] === record && arrow < this.count ? arrow : -1
  }

  private below(time: number): number {
    return countBelow(this.arrives, time, this.count)
  }

  private grow(): void {
    const size = this.count * 2
    this.leaves = copied(new Float64Array(size), this.leaves)
    this.arrives = copied(new Float64Array(size), this.arrives)
    this.kind = copied(new Uint8Array(size), this.kind)
    this.from = copied(new Uint32Array(size), this.from)
    this.to = copied(new Uint32Array(size), this.to)
    this.record = copied(new Uint32Array(size), this.record)
    this.entity = copied(new Uint32Array(size), this.entity)
  }
}

/**
 * Visits about `most` positions in [low, high), one per stride. The choice is hashed, so it is stable while a
 * window moves. Taking the first of each stride would alias with periodic traffic, where every second arrow is a
 * reply.
 */
function sample(low: number, high: number, most: number, visit: (position: number) => void): void {
  const stride = Math.max(1, Math.ceil((high - low) / most))
  for (let first = low - (low % stride); first < high; first += stride) {
    const mixed = Math.imul(first, 0x9e3779b9)
    const position = first + ((Math.imul(mixed ^ (mixed >>> 15), 0x2c1b3c6d) >>> 12) % stride)
    if (position >= low && position < high) visit(position)
  }
}
