/** A reference value, the runs that reproduce it, and their result. */
import type { Category } from '../../analysis/wording/provenance.ts'
import { type Expected, type Judgement, judge } from './expected.ts'
import { evaluateMeasure, isExact, type Measure, requestsOf } from './measure.ts'
import type { RunRequest, RunResults } from './run-request.ts'
import { type Spread, spreadOf } from './spread.ts'
import { canEnforce } from './tags.ts'

export interface LabRow {
  /** Stable: it appears in JSON and CSV output. */
  readonly id: string
  /** An id in PAPERS. */
  readonly paper: string
  /** What was measured, in words. */
  readonly figure: string
  readonly expected: Expected
  readonly unit: string
  readonly source: string
  /** Provenance code; see analysis/wording/provenance.ts. */
  readonly tag: string
  readonly category: Category
  /** Used to set the model's parameters: agreement proves nothing. */
  readonly calibrated: boolean
  readonly measure: Measure
  readonly seeds: readonly number[]
  readonly scenarioTitle: string
  readonly network: string
  readonly clock: string
  readonly note: string
  /** Why the tolerance is not enforced, whatever the tag allows. */
  readonly notEnforcedReason?: string
}

export interface RowResult {
  /** Null until all of its runs are there. */
  readonly spread: Spread | null
  /** Each seed's value, in the order of the seeds. */
  readonly values: readonly number[]
  readonly judgement: Judgement | null
  readonly verdict: Verdict | null
  /** Why there is no value. */
  readonly sentence: string | null
}
/** `shown` means that the tolerance is not enforced. */
export type Verdict = 'inside' | 'outside' | 'shown'

export const NO_TOLERANCE = 'No tolerance is stated.'

export function hasTolerance(row: LabRow): boolean {
  return row.notEnforcedReason !== NO_TOLERANCE
}

export function isEnforced(row: LabRow): boolean {
  return row.notEnforcedReason === undefined && canEnforce(row.tag, isExact(row.expected))
}

export function rowRequests(row: LabRow): readonly RunRequest[] {
  return requestsOf(row.measure, row.seeds)
}

const NOTHING: RowResult = {
  spread: null,
  values: [],
  judgement: null,
  verdict: null,
  sentence: null,
}

export function resultOf(row: LabRow, results: RunResults): RowResult {
  const values: number[] = []
  for (const seed of row.seeds) {
    const each = evaluateMeasure(row.measure, seed, results)
    if (each.state === 'unknown') return NOTHING
    // A failed run must fail an enforced row.
    if (each.state === 'failed')
      return { ...NOTHING, sentence: each.sentence, verdict: isEnforced(row) ? 'outside' : 'shown' }
    values.push(each.value)
  }
  const spread = spreadOf(values)
  if (!spread) return NOTHING
  const judgement = judge(row.expected, spread.mean)
  // An exact value must hold for every seed.
  const inside = isExact(row.expected)
    ? values.every((value) => judge(row.expected, value).inside)
    : judgement.inside
  const verdict = isEnforced(row) ? (inside ? 'inside' : 'outside') : 'shown'
  return { spread, values, judgement: { ...judgement, inside }, verdict, sentence: null }
}
