/** One reference value and its simulated result. */
import type { ReactElement } from 'react'
import { provenanceLabel } from '../../analysis/wording/provenance.ts'
import type { ScenarioDocument } from '../../document/document.ts'
import { runsOf } from '../../lab/measure.ts'
import { hasTolerance, isEnforced, type LabRow, type RowResult, resultOf } from '../../lab/row.ts'
import type { RunResults } from '../../lab/run-request.ts'
import { formatTolerance } from '../../lab/table.ts'
import { Deviation } from './deviation.tsx'
import { formatMean, formatPercent, formatReference, formatSpread } from './format.ts'
import { ROLE } from './table-roles.ts'
import { runLink } from './use-lab.ts'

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
          {row.clock === 'none' ? row.network : `${row.network}, ${row.clock}`}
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
        {runsOf(row.measure).map((run, i, { length }) => (
          <a key={JSON.stringify(run)} className="run-link" href={runLink(run, 1, documents)}>
            {length > 1 ? `Open run ${i + 1}` : 'Open this run'}
            <span className="aside">: {row.figure}</span>
          </a>
        ))}
      </td>
    </tr>
  )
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
