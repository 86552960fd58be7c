/** A value computed per seed from one or two runs. */
import type { Expected } from './expected.ts'
import {
  keyOf,
  type RunConfig,
  type RunRequest,
  type RunResults,
  withSeeds,
} from './run-request.ts'
import { errorOf } from './run-result.ts'

export type Measure =
  /** A metric of one run; `per` divides by another metric of it, `times` multiplies. */
  | {
      readonly of: 'run'
      readonly run: RunConfig
      readonly metric: string
      readonly per?: string
      readonly times?: number
    }
  /** The ratio or difference of a metric between two runs. */
  | {
      readonly of: 'ratio' | 'difference'
      readonly run: RunConfig
      readonly to: RunConfig
      readonly metric: string
    }

/** The primary run comes first. */
export function runsOf(measure: Measure): readonly RunConfig[] {
  return measure.of === 'run' ? [measure.run] : [measure.run, measure.to]
}

export function requestsOf(measure: Measure, seeds: readonly number[]): readonly RunRequest[] {
  return runsOf(measure).flatMap((run) => withSeeds(run, seeds))
}

export type Measured =
  | { readonly state: 'measured'; readonly value: number }
  /** Not run yet. */
  | { readonly state: 'unknown' }
  | { readonly state: 'failed'; readonly sentence: string }

export function evaluateMeasure(measure: Measure, seed: number, results: RunResults): Measured {
  const values: number[] = []
  for (const run of runsOf(measure)) {
    const result = results.get(keyOf({ ...run, seed }))
    if (!result) return { state: 'unknown' }
    const sentence = errorOf(result)
    if (sentence !== null) return { state: 'failed', sentence }
    const value = valueIn(measure, result.metrics)
    if (value === null)
      return { state: 'failed', sentence: `This run has no numeric value for ${measure.metric}.` }
    values.push(value)
  }
  const [one = 0, other = 1] = values
  if (measure.of === 'run') return { state: 'measured', value: one }
  if (measure.of === 'difference') return { state: 'measured', value: one - other }
  if (other === 0) return { state: 'failed', sentence: 'The second run of the ratio gave 0.' }
  return { state: 'measured', value: one / other }
}

function valueIn(
  measure: Measure,
  metrics: Readonly<Record<string, number | string | null>>,
): number | null {
  const value = metrics[measure.metric]
  if (typeof value !== 'number') return null
  if (measure.of !== 'run') return value
  const { per, times = 1 } = measure
  if (per === undefined) return value * times
  const by = metrics[per]
  return typeof by === 'number' && by !== 0 ? (value / by) * times : null
}

export function isExact(expected: Expected | null): boolean {
  return expected?.is === 'exactly' || expected?.is === 'more-than'
}
