/**
 * Finds where two runs diverge. Records are compared in order, and entities by name, because ids differ between
 * runs. An intervention's effects count as differences, but its own record does not, nor does a check's
 * `exercised` record.
 */

import { columnField } from '../../simulation/trace/columns.ts'
import type { RecordField } from '../../simulation/trace/declaration.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'

export interface FirstDifference {
  readonly time: number
  /** The first record that the other run lacks, or NONE if this run has already ended. */
  readonly first: RecordIndex
  readonly second: RecordIndex
}

class Comparison {
  private readonly one: Trace
  private readonly two: Trace
  /** Caches the pairs of entities already found to be the same. */
  private readonly same = new Map<number, number>()

  constructor(one: Trace, two: Trace) {
    this.one = one
    this.two = two
  }

  equal(i: RecordIndex, j: RecordIndex): boolean {
    const { one, two } = this
    const kind = one.kind(i)
    if (kind !== two.kind(j) || one.time(i) !== two.time(j)) return false
    if (!this.sameEntity(one.entity(i), two.entity(j))) return false
    return (
      this.sameValue(columnField(kind, 'a'), one.a(i), two.a(j)) &&
      this.sameValue(columnField(kind, 'b'), one.b(i), two.b(j))
    )
  }

  private sameValue({ type }: RecordField, p: number, q: number): boolean {
    if (p < 0 || q < 0) return p === q
    if (type === 'entity') return this.sameEntity(p, q)
    return type === 'text' ? this.one.string(p) === this.two.string(q) : p === q
  }

  private sameEntity(p: number, q: number): boolean {
    if (this.same.get(p) === q) return true
    if (this.one.nameOf(p) !== this.two.nameOf(q)) return false
    this.same.set(p, q)
    return true
  }
}

function skip(trace: Trace, at: RecordIndex): RecordIndex {
  let i = at
  while (
    i < trace.length &&
    (trace.kind(i) === Kind.intervention || trace.kind(i) === Kind.exercised)
  )
    i++
  return i
}

/** `complete` means that both runs have ended, so a difference in length counts too. */
export function firstDifference(one: Trace, two: Trace, complete: boolean): FirstDifference | null {
  const comparison = new Comparison(one, two)
  let i = skip(one, 0)
  let j = skip(two, 0)
  while (i < one.length && j < two.length) {
    if (!comparison.equal(i, j))
      return { time: Math.min(one.time(i), two.time(j)), first: i, second: j }
    i = skip(one, i + 1)
    j = skip(two, j + 1)
  }
  if (!complete || (i >= one.length && j >= two.length)) return null
  const time = i < one.length ? one.time(i) : two.time(j)
  return { time, first: i < one.length ? i : NONE, second: j < two.length ? j : NONE }
}
