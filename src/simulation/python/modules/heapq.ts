/** `heapq`. It moves items as CPython does, so that a heap prints the same. */

import { asInt } from '../arithmetic.ts'
import { functions, options } from '../calls.ts'
import { order } from '../comparison.ts'
import { sortValues } from '../container-methods.ts'
import { fail, raise } from '../errors.ts'
import { charge, checkSize, checkWritable } from '../limits.ts'
import { aType, type Builtin, List, type Value } from '../values.ts'

function heapOf(value: Value | undefined): Value[] {
  if (!(value instanceof List) || value.constructor !== List)
    raise('TypeError', `A heap is a list, not ${aType(value ?? null)}.`)
  checkWritable(value)
  return value.items
}

function isBefore(heap: Value[], i: number, j: number): boolean {
  const { length } = heap
  charge(1)
  const result = order(heap[i]!, heap[j]!) < 0
  return heap.length === length ? result : fail('The heap changed while its items were compared.')
}

function swap(heap: Value[], i: number, j: number): void {
  ;[heap[i], heap[j]] = [heap[j]!, heap[i]!]
}

function rise(heap: Value[], from: number, top: number): null {
  for (let at = from; at > top && isBefore(heap, at, (at - 1) >> 1); at = (at - 1) >> 1)
    swap(heap, at, (at - 1) >> 1)
  return null
}

function sink(heap: Value[], top: number): void {
  let at = top
  for (let child = 2 * at + 1; child < heap.length; child = 2 * at + 1) {
    if (child + 1 < heap.length && !isBefore(heap, child, child + 1)) child++
    swap(heap, at, child)
    at = child
  }
  rise(heap, at, top)
}

function heappush([list, item]: Value[]): null {
  const heap = heapOf(list)
  checkSize(heap.push(item!))
  return rise(heap, heap.length - 1, 0)
}

function heappop([list]: Value[]): Value {
  const heap = heapOf(list)
  if (heap.length === 0) raise('IndexError', 'It is not possible to pop from an empty heap.')
  swap(heap, 0, heap.length - 1)
  const first = heap.pop()!
  sink(heap, 0)
  return first
}

function heapify([list]: Value[]): null {
  const heap = heapOf(list)
  charge(heap.length >> 1)
  for (let i = (heap.length >> 1) - 1; i >= 0; i--) sink(heap, i)
  return null
}

const extremes =
  (name: string, reverse: boolean): Builtin['call'] =>
  ([count, items, given = null], keywords) => {
    const [key = given] = options(name, keywords, 'key')
    const all = sortValues(name, items!, { names: ['key', 'reverse'], values: [key, reverse] })
    return new List(all.slice(0, Math.max(0, asInt(count, `The count of ${name}()`))))
  }

export const HEAPQ = functions({
  nlargest: [2, 3, extremes('nlargest', true)],
  nsmallest: [2, 3, extremes('nsmallest', false)],
  heappush: [2, 2, heappush],
  heappop: [1, 1, heappop],
  heapify: [1, 1, heapify],
})
