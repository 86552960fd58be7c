/** A plot of simulated points with reference lines. */
import type { Category } from '../analysis/wording/provenance.ts'
import { evaluateMeasure, type Measure, requestsOf, runsOf } from './measure.ts'
import type { RunConfig, RunRequest, RunResults } from './run-request.ts'
import { type Spread, spreadOf } from './spread.ts'

export interface Curve {
  readonly id: string
  readonly title: string
  readonly about: string
  readonly category: Category
  readonly x: Axis
  readonly y: Axis
  readonly lines: readonly CurveLine[]
  readonly published: readonly PublishedLine[]
}
export interface Axis {
  readonly label: string
  readonly unit: string
  /** Use a base-2 logarithmic scale. */
  readonly doubling?: boolean
}
export interface CurveLine {
  readonly name: string
  readonly seeds: readonly number[]
  readonly points: readonly { readonly x: number; readonly measure: Measure }[]
}
export interface PublishedLine {
  readonly name: string
  readonly source: string
  readonly tag: string
  /** A formula is drawn as a line, readings as marks of their own. */
  readonly kind: 'formula' | 'readings'
  readonly points: readonly { readonly x: number; readonly y: number }[]
}

export interface CurvePoint {
  readonly x: number
  readonly run: RunConfig
  readonly spread: Spread | null
  readonly sentence: string | null
}

export function curveRequests({ lines }: Curve): readonly RunRequest[] {
  return lines.flatMap(({ points, seeds }) =>
    points.flatMap(({ measure }) => requestsOf(measure, seeds)),
  )
}

/** Omits points with pending runs. */
export function curvePoints(
  { points, seeds }: CurveLine,
  results: RunResults,
): readonly CurvePoint[] {
  return points.flatMap(({ x, measure }) => {
    const values = seeds.map((seed) => evaluateMeasure(measure, seed, results))
    if (values.some(({ state }) => state === 'unknown')) return []
    const failed = values.find((value) => value.state === 'failed')
    const numbers = values.flatMap((value) => (value.state === 'measured' ? [value.value] : []))
    return [
      {
        x,
        run: runsOf(measure)[0] as RunConfig,
        spread: failed ? null : spreadOf(numbers),
        sentence: failed?.state === 'failed' ? failed.sentence : null,
      },
    ]
  })
}
