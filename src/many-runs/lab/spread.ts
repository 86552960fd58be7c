import { sum } from '../../base/arithmetic.ts'

/** Summary statistics over seeds. */
export interface Spread {
  readonly mean: number
  /** Standard deviation of the sample; 0 for one seed. */
  readonly sd: number
  readonly min: number
  readonly max: number
  readonly count: number
}

export function spreadOf(values: readonly number[]): Spread | null {
  const count = values.length
  if (count === 0) return null
  // Avoids rounding error when all values are equal.
  const equal = values.every((value) => value === values[0])
  const mean = equal ? (values[0] as number) : sum(values) / count
  const squares = values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0)
  return {
    mean,
    sd: count < 2 ? 0 : Math.sqrt(squares / (count - 1)),
    min: Math.min(...values),
    max: Math.max(...values),
    count,
  }
}
