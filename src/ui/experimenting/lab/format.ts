/** Number formatting for the lab. */

import { figure, rangeWords, valueWords } from '../../../analysis/wording/numbers.ts'
import type { Expected } from '../../../many-runs/lab/expected.ts'
import type { Spread } from '../../../many-runs/lab/spread.ts'

export function formatReference(expected: Expected, unit: string): string {
  switch (expected.is) {
    case 'between':
      return rangeWords(expected.from, expected.to, unit)
    case 'more-than':
      return `more than ${valueWords(expected.value, unit)}`
    default:
      return valueWords(expected.value, unit)
  }
}

export function formatMean({ mean }: Spread, unit: string): string {
  return valueWords(mean, unit)
}

/** For example `2.51 to 2.58 over 5 seeds`. */
export function formatSpread({ min, max, count }: Spread): string {
  if (count === 1) return 'one seed'
  return min === max
    ? `the same for ${count} seeds`
    : `${figure(min)} to ${figure(max)} over ${count} seeds`
}

export function formatPercent(percent: number): string {
  const size = Math.abs(percent)
  if (size < 0.005) return 'equal'
  return `${percent < 0 ? '−' : '+'}${figure(Number(size.toFixed(size < 1 ? 2 : 1)))} %`
}
