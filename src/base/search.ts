/** Binary search. */

/** The first position in [low, high) that fails `isBefore`, or `high`. Those that pass must come first. */
export function bisect(low: number, high: number, isBefore: (position: number) => boolean): number {
  while (low < high) {
    const middle = (low + high) >>> 1
    if (isBefore(middle)) low = middle + 1
    else high = middle
  }
  return low
}

/** How many leading elements satisfy `test`, which must hold for a prefix of the list. The first `from` are known to. */
export function countWhile<T>(list: readonly T[], test: (element: T) => boolean, from = 0): number {
  return bisect(from, list.length, (i) => test(list[i] as T))
}

/** How many of the first `length` numbers of an ascending list are below `limit`. */
export function countBelow(list: ArrayLike<number>, limit: number, length = list.length): number {
  return bisect(0, length, (i) => (list[i] as number) < limit)
}
