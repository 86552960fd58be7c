/** The lab's table as data: what the headless command prints and the page downloads. */
import { type Category, isRecalled } from '../../analysis/wording/provenance.ts'
import type { Expected } from './expected.ts'
import { runsOf } from './measure.ts'
import { PAPERS } from './papers.ts'
import { isEnforced, type LabRow, type RowResult, resultOf } from './row.ts'
import type { RunResults } from './run-request.ts'
import { formatCertainty } from './tags.ts'

export interface TableRow {
  readonly id: string
  readonly paper: string
  readonly figure: string
  readonly published: number | { readonly from: number; readonly to: number }
  /** Words: `within 3 %`, `exact`, `more than`. */
  readonly tolerance: string
  readonly unit: string
  readonly source: string
  readonly tag: string
  readonly certainty: string
  readonly category: Category
  readonly recalled: boolean
  readonly use: 'calibrated' | 'predicted'
  readonly gated: boolean
  readonly network: string
  readonly clock: string
  readonly runs: readonly {
    readonly scenario: string
    readonly switches: Readonly<Record<string, unknown>>
  }[]
  readonly seeds: readonly number[]
  readonly metric: string
  readonly simulated: RowResult['spread']
  readonly values: readonly number[]
  readonly deviationPercent: number | null
  readonly withinTolerance: boolean | null
  readonly verdict: RowResult['verdict']
  /** Why there is no value, or why a row is shown only. */
  readonly note: string
}

export function tableRow(row: LabRow, results: RunResults): TableRow {
  const { spread, values, judgement, verdict, sentence } = resultOf(row, results)
  const { expected, measure } = row
  return {
    id: row.id,
    paper: PAPERS.find(({ id }) => id === row.paper)?.title ?? row.paper,
    figure: row.figure,
    published:
      expected.is === 'between' ? { from: expected.from, to: expected.to } : expected.value,
    tolerance: formatTolerance(expected),
    unit: row.unit,
    source: row.source,
    tag: row.tag,
    certainty: formatCertainty(row.tag),
    category: row.category,
    recalled: isRecalled(row.tag),
    use: row.calibrated ? 'calibrated' : 'predicted',
    gated: isEnforced(row),
    network: row.network,
    clock: row.clock,
    runs: runsOf(measure).map(({ scenario, parameters }) => ({ scenario, switches: parameters })),
    seeds: row.seeds,
    metric: measure.metric,
    simulated: spread,
    values,
    deviationPercent: judgement?.percent ?? null,
    withinTolerance: judgement?.inside ?? null,
    verdict,
    note: [sentence, row.notEnforcedReason, row.note].filter(Boolean).join(' '),
  }
}

export function formatTolerance(expected: Expected): string {
  switch (expected.is) {
    case 'near':
      return `within ${Number(expected.percent.toPrecision(3))} %`
    case 'close':
      return `within ±${expected.by}`
    case 'between':
      return expected.by === 0 ? 'in the band' : `in the band, ±${expected.by}`
    case 'exactly':
      return 'exact'
    case 'more-than':
      return 'more than'
  }
}

export function parameterWords(parameters: Readonly<Record<string, unknown>>): string {
  return Object.entries(parameters)
    .map(([key, value]) => `${key}=${value}`)
    .join(' ')
}
