/** Rows that a scenario's figure cannot express, such as a ratio of two runs. */
import { type Category, categoryOf } from '../../analysis/wording/provenance.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { Values } from '../../scenario/document/parameters.ts'
import type { Expected } from './expected.ts'
import { hardwareOf } from './figure-rows.ts'
import { isExact, type Measure } from './measure.ts'
import { paperOf } from './papers.ts'
import type { LabRow } from './row.ts'
import { plainRun, seedsUpTo } from './run-request.ts'

export interface SetRow {
  readonly id: string
  readonly figure: string
  readonly scenario: string
  readonly parameters: Values
  /** Parameters of a second run, to divide by (`over`) or subtract (`less`). */
  readonly over?: Values
  readonly less?: Values
  readonly metric: string
  readonly per?: string
  readonly times?: number
  readonly expected: Expected
  readonly unit: string
  readonly source: string
  readonly tag: string
  readonly category?: Category
  readonly calibrated?: boolean
  readonly seeds?: number
  readonly note?: string
  readonly notEnforcedReason?: string
}

/** Rows of scenarios that this build does not have, or that do not measure it, are left out. */
export function setRows(
  documents: readonly ScenarioDocument[],
  rows: readonly SetRow[],
): readonly LabRow[] {
  return rows.flatMap((row) => {
    const document = documents.find(
      ({ id, metrics }) => id === row.scenario && metrics.some(({ name }) => name === row.metric),
    )
    return document ? [complete(row, document)] : []
  })
}

function complete(row: SetRow, document: ScenarioDocument): LabRow {
  const { scenario: _, parameters, over, less, metric, per, times, calibrated, ...rest } = row
  const run = plainRun(document, parameters)
  const second = over ?? less
  const measure: Measure = second
    ? { of: over ? 'ratio' : 'difference', run, to: plainRun(document, second), metric }
    : { of: 'run', run, metric, ...(per ? { per } : {}), ...(times ? { times } : {}) }
  return {
    ...rest,
    paper: paperOf(row.source),
    category: categoryOf(isExact(row.expected) ? { ...row, tolerancePercent: 0 } : row),
    calibrated: calibrated ?? false,
    measure,
    seeds: seedsUpTo(row.seeds ?? 1),
    scenarioTitle: document.title,
    ...hardwareOf(document, run.parameters),
    note: row.note ?? '',
  }
}

/** A published measurement, enforced within 10 % unless `miss` gives the mechanism by which the model misses it. */
export function prediction(
  value: number,
  miss?: string,
): Pick<SetRow, 'expected' | 'tag' | 'notEnforcedReason'> {
  return {
    expected: { is: 'near', value, percent: 10 },
    tag: 'F',
    ...(miss === undefined ? {} : { notEnforcedReason: miss }),
  }
}
