/** Stores instants in typed columns, in time order: the marks on a row or the ticks of the overview. */
import type { EntityId, RecordIndex } from '../../trace/record.ts'
import { countBelow } from '../../trace/search.ts'
import { copied } from './spans.ts'

export const PointKind = {
  request: 1,
  reply: 2,
  commit: 3,
  loss: 4,
  crash: 5,
  reboot: 6,
  collision: 7,
  duplicate: 8,
  ignored: 9,
  refused: 10,
  violation: 11,
  note: 12,
  slow: 13,
  orphan: 14,
} as const
export type PointKind = (typeof PointKind)[keyof typeof PointKind]

/** Allocates all columns in one buffer, as for spans. */
function roomFor(size: number) {
  const buffer = new ArrayBuffer(BYTES * size)
  return {
    time: new Float64Array(buffer, 0, size),
    record: new Uint32Array(buffer, 8 * size, size),
    entity: new Uint32Array(buffer, 12 * size, size),
    kind: new Uint8Array(buffer, 16 * size, size),
  }
}
const BYTES = 17
const FIRST = 16
const EMPTY = roomFor(0)

export class Points {
  count = 0
  time = EMPTY.time
  kind = EMPTY.kind
  record = EMPTY.record
  entity = EMPTY.entity
  /** The positions of the points of each kind, in order. */
  readonly kinds = new Map<PointKind, number[]>()

  push(time: number, kind: PointKind, record: RecordIndex, entity: EntityId): void {
    if (this.count === this.time.length) {
      const its = roomFor(Math.max(FIRST, this.count * 2))
      this.time = copied(its.time, this.time)
      this.kind = copied(its.kind, this.kind)
      this.record = copied(its.record, this.record)
      this.entity = copied(its.entity, this.entity)
    }
    const i = this.count++
    this.time[i] = time
    this.kind[i] = kind
    this.record[i] = record
    this.entity[i] = entity
    const own = this.kinds.get(kind)
    if (own) own.push(i)
    else this.kinds.set(kind, [i])
  }

  /** Returns the first position at or after `time`. */
  from(time: number): number {
    return countBelow(this.time, time, this.count)
  }
}
