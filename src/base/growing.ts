/**
 * A list of unsigned 32-bit numbers that grows at its end. A long run has millions of them: as typed columns they cost
 * the garbage collector nothing, where arrays and objects would have it walk through all of them.
 *
 * A long list is kept in pages, so that growing never copies more than one of them.
 */
import { bisect } from './search.ts'

const PAGE_BITS = 14
export const PAGE = 1 << PAGE_BITS
/** Most lists are short: their one page is as long as they need. */
const FIRST = 8

export class Growing {
  length = 0
  private readonly pages = [new Uint32Array(FIRST)]
  private room = FIRST
  /** Where the last search ended: a run that plays asks for nearly the same place again and again. */
  private found = 0

  at(index: number): number | undefined {
    return index >= 0 && index < this.length ? this.value(index) : undefined
  }

  /** Outside the list nothing is kept. */
  set(index: number, value: number): void {
    if (index >= 0 && index < this.length) this.pageOf(index)[index & (PAGE - 1)] = value
  }

  push(value: number): void {
    if (this.length === this.room) this.grow()
    this.set(this.length++, value)
  }

  append(values: Uint8Array | Uint32Array): void {
    const first = this.length
    this.extend(first + values.length, 0)
    for (let at = first; at < this.length;) {
      const from = at & (PAGE - 1)
      const part = values.subarray(at - first, at - first + PAGE - from)
      this.pageOf(at).set(part, from)
      at += part.length
    }
  }

  /** Appends the first `count` numbers of another list. */
  appendFrom(other: Growing, count: number): void {
    for (let at = 0; at < count; at += PAGE) this.append(other.pageOf(at).subarray(0, count - at))
  }

  /** As many as `length`, the new ones `value`. */
  extend(length: number, value: number): void {
    while (this.length < length) {
      if (this.length === this.room) this.grow()
      const from = this.length & (PAGE - 1)
      const count = Math.min(length, this.room) - this.length
      this.pageOf(this.length).fill(value, from, from + count)
      this.length += count
    }
  }

  /** How many are below `limit`, where they are in order. */
  countBelow(limit: number): number {
    const { length } = this
    let low = 0
    let high = length
    if (this.found <= length) {
      if (this.found === 0 || this.value(this.found - 1) < limit) low = this.found
      if (this.found < length && this.value(this.found) >= limit) high = this.found
    }
    this.found = bisect(low, high, (i) => this.value(i) < limit)
    return this.found
  }

  /** A copy of a stretch, as an array to go through. */
  listed(from: number, to: number): number[] {
    const list = new Array<number>(Math.max(0, to - from))
    for (let i = from; i < to; i++) list[i - from] = this.value(i)
    return list
  }

  reverse(): void {
    for (let low = 0, high = this.length - 1; low < high; low++, high--) {
      const value = this.value(low)
      this.set(low, this.value(high))
      this.set(high, value)
    }
  }

  private pageOf(index: number): Uint32Array {
    return this.pages[index >>> PAGE_BITS] as Uint32Array
  }

  private value(index: number): number {
    return this.pageOf(index)[index & (PAGE - 1)] as number
  }

  private grow(): void {
    if (this.room < PAGE) {
      const first = new Uint32Array(2 * this.room)
      first.set(this.pageOf(0))
      this.pages[0] = first
    } else this.pages.push(new Uint32Array(PAGE))
    this.room += Math.min(this.room, PAGE)
  }
}
