/** All lab rows: the scenarios' figures and the additional rows in sets/. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { figureRows } from './figure-rows.ts'
import { PAPERS } from './papers.ts'
import type { LabRow } from './row.ts'
import { keyOf } from './run-request.ts'
import { setRows } from './set-row.ts'
import { AMOEBA_ROWS } from './sets/amoeba.ts'
import { ANDREW_ROWS } from './sets/andrew.ts'
import { ETHERNET } from './sets/ethernet.ts'
import { RUN_SERVER_ROWS } from './sets/run-server.ts'
import { V_KERNEL } from './sets/v-kernel.ts'
import { V_PENALTY } from './sets/v-penalty.ts'
import { V_TRANSFERS } from './sets/v-transfers.ts'

/** A key for detecting duplicate rows. */
function subject({ id, measure }: LabRow): string {
  if (measure.of !== 'run') return id
  return `${keyOf({ ...measure.run, seed: 1 })} ${measure.metric}`
}

/** In the papers' order. */
export function labRows(documents: readonly ScenarioDocument[]): readonly LabRow[] {
  const sets = setRows(documents, [
    ...V_PENALTY,
    ...V_KERNEL,
    ...V_TRANSFERS,
    ...ETHERNET,
    ...AMOEBA_ROWS,
    ...ANDREW_ROWS,
    ...RUN_SERVER_ROWS,
  ])
  // A row in sets/ replaces a scenario's figure for the same run and metric.
  const said = new Set(sets.map(subject))
  const rows = [...figureRows(documents).filter((row) => !said.has(subject(row))), ...sets]
  return PAPERS.flatMap(({ id }) => rows.filter(({ paper }) => paper === id))
}
