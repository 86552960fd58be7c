/** One reference value and its simulated result. */
import type { ReactElement } from 'react'
import { valueWords } from '../../../analysis/wording/numbers.ts'
import { provenanceLabel } from '../../../analysis/wording/provenance.ts'
import { runsOf } from '../../../many-runs/lab/measure.ts'
import {
  hasTolerance,
  isEnforced,
  type LabRow,
  type RowResult,
  resultOf,
} from '../../../many-runs/lab/row.ts'
import { keyOf, type RunResults } from '../../../many-runs/lab/run-request.ts'
import { formatTolerance } from '../../../many-runs/lab/table.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { Deviation } from './deviation.tsx'
import { formatMean, formatPercent, formatReference, formatSpread } from './format.ts'
import { RunLink } from './run-link.tsx'
import { ROLE } from './table-roles.ts'

interface Props {
  readonly row: LabRow
  readonly results: RunResults
  readonly documents: readonly ScenarioDocument[]
}

export function FigureRow({ row, results, documents }: Props): ReactElement {
  const result = resultOf(row, results)
  const { spread, judgement, sentence } = result
  return (
    <tr {...ROLE.row}>
      <th scope="row" {...ROLE.name}>
        <b>{row.figure}</b>
        <span className="row-place">
          {[row.scenarioTitle, row.network, row.clock]
            .filter((each) => each !== 'none')
            .join(' · ')}
        </span>
        <span className="row-source">
          {[`${row.source}.`, row.note, row.notEnforcedReason].filter(Boolean).join(' ')}
        </span>
      </th>
      <td {...ROLE.cell} data-head="Reference" className="num">
        {formatReference(row.expected, row.unit)}
        <small>{provenanceLabel(row.tag)}</small>
      </td>
      <td {...ROLE.cell} data-head="Simulated" className="num">
        {spread ? (
          <>
            {formatMean(spread, row.unit)}
            <small>{formatSpread(spread)}</small>
          </>
        ) : (
          <span className="quiet">{sentence ?? 'not run'}</span>
        )}
      </td>
      <td {...ROLE.cell} data-head="Difference" className="num">
        {judgement ? (
          <>
            <Deviation judgement={judgement} />
            <small>{judgement.percent === null ? '' : formatPercent(judgement.percent)}</small>
          </>
        ) : (
          <span className="quiet">–</span>
        )}
      </td>
      <td {...ROLE.cell} data-head="Tolerance">
        <Verdict result={result} row={row} />
        {hasTolerance(row) ? <small>{formatTolerance(row.expected)}</small> : null}
      </td>
      <td {...ROLE.cell} data-head="Run">
        <RunLinks row={row} results={results} documents={documents} />
      </td>
    </tr>
  )
}

function RunLinks({ row, results, documents }: Props): ReactElement[] {
  const [value] = resultOf(row, results).values
  const simulated = value === undefined ? '' : `Simulated: ${valueWords(value, row.unit)}. `
  return runsOf(row.measure).flatMap((config, i, { length }) => {
    const document = documents.find(({ id }) => id === config.scenario)
    const run = { ...config, seed: 1 }
    const which = length > 1 ? `run ${i + 1}` : 'the run'
    return document ? (
      <RunLink
        key={keyOf(run)}
        className="run-link"
        to={{ document, run, endNs: results.get(keyOf(run))?.endNs }}
        sentence={`This is ${which} of “${row.figure}”, with seed 1. ${simulated}Reference: ${formatReference(row.expected, row.unit)}.`}
      >
        {length > 1 ? `Open run ${i + 1}` : 'Open this run'}
        <span className="aside">: {row.figure}</span>
      </RunLink>
    ) : (
      []
    )
  })
}

function Verdict({
  result,
  row,
}: {
  readonly result: RowResult
  readonly row: LabRow
}): ReactElement {
  const { verdict, judgement } = result
  if (!hasTolerance(row)) return <span className="quiet">none stated</span>
  if (verdict === null)
    return <span className="quiet">{isEnforced(row) ? 'enforced' : 'for comparison'}</span>
  if (verdict === 'inside')
    return (
      <span className="verdict inside">
        <Sign d="M3 8.5l3.5 3.5L13 4.5" />
        met
      </span>
    )
  if (verdict === 'outside')
    return (
      <span className="verdict outside">
        <Sign d="M4 4l8 8M12 4l-8 8" />
        missed
      </span>
    )
  return (
    <span className="verdict">
      <Sign d="M3 8h10" />
      {judgement?.inside ? 'met' : 'missed'}
      <small>for comparison</small>
    </span>
  )
}

function Sign({ d }: { readonly d: string }): ReactElement {
  return (
    <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true" className="verdict-sign">
      <path d={d} />
    </svg>
  )
}
