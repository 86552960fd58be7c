/** The arithmetic that every layer shares. It gives the same results in every browser, so simulations may use it. */

export const sum = (values: readonly number[]): number =>
  values.reduce((total, each) => total + each, 0)

export const mean = (values: readonly number[]): number => sum(values) / values.length

/** If the limits cross, the lower one wins. */
export const clamp = (value: number, low: number, high: number): number =>
  Math.max(low, Math.min(high, value))

/** The distinct values, from the smallest. */
export const distinctAscending = (values: Iterable<number>): number[] =>
  [...new Set(values)].sort((a, b) => a - b)
