/** Stable sorting. Browsers differ in how they sort, which would show in steps and errors. */
import { order } from './comparison.ts'
import { charge } from './limits.ts'
import type { Value } from './values.ts'

/** CPython sorts shorter lists by insertion alone. */
const SHORT = 64

/** Null if the order must be total, and a comparison leaves that in doubt. */
function mergeSort(places: number[], keys: Value[], mustBeTotal: boolean): number[] | null {
  if (places.length < 2) return places
  const left = mergeSort(places.slice(0, places.length >> 1), keys, mustBeTotal)
  const right = left && mergeSort(places.slice(places.length >> 1), keys, mustBeTotal)
  if (!left || !right) return null
  charge(places.length >> 2)
  const merged: number[] = []
  for (let i = 0, j = 0; i + j < places.length;) {
    const difference =
      i === left.length ? -1 : j === right.length ? 1 : order(keys[right[j]!]!, keys[left[i]!]!)
    if (mustBeTotal && Number.isNaN(difference)) return null
    merged.push(difference < 0 ? right[j++]! : left[i++]!)
  }
  return merged
}

/** Keeps the first ascending or descending run, and inserts the other items by binary search. */
function insertionSort(places: number[], keys: Value[]): number[] {
  const isBefore = (i: number, j: number): boolean =>
    order(keys[places[i]!]!, keys[places[j]!]!) < 0
  const descends = isBefore(1, 0)
  let done = 2
  while (done < places.length && isBefore(done, done - 1) === descends) done++
  if (descends) places.unshift(...places.splice(0, done).reverse())
  for (; done < places.length; done++) {
    charge(1)
    let low = 0
    for (let high = done; low < high;) {
      const middle = (low + high) >> 1
      if (isBefore(done, middle)) high = middle
      else low = middle + 1
    }
    places.splice(low, 0, ...places.splice(done, 1))
  }
  return places
}

/** Under a partial order, as of sets or vector clocks, the result depends on the method, so CPython 3.11's is used. */
export const sortPlaces = (places: number[], keys: Value[]): number[] =>
  mergeSort(places, keys, places.length < SHORT) ?? insertionSort(places, keys)
