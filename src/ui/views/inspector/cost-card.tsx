/** What each stage costs, and where the number comes from. */
import type { ReactElement } from 'react'
import { stageName } from '../../../analysis/wording/names.ts'
import { length } from '../../../analysis/wording/numbers.ts'
import { isCalibrated, provenanceLabel } from '../../../analysis/wording/provenance.ts'
import type { CostRow } from '../../../simulation/trace/setup.ts'

export function CostCard({ costs }: { readonly costs: readonly CostRow[] }): ReactElement | null {
  if (costs.length === 0) return null
  return (
    <details className="drawer costs">
      <summary>
        Cost model
        <small>{costs.length} stages, with their sources</small>
      </summary>
      <table className="measures">
        <thead>
          <tr>
            <th scope="col">stage</th>
            <th scope="col">owner</th>
            <td>time</td>
            <td>basis</td>
          </tr>
        </thead>
        <tbody>
          {costs.map((row) => (
            <tr key={`${row.preset} ${row.stage}`} title={row.source}>
              <th scope="row">{stageName(row.stage)}</th>
              <td className="cost-owner">{row.owner}</td>
              <td className="num">
                {length(row.nanos)}
                {row.nanosPerByte > 0 ? ` + ${length(row.nanosPerByte)} per byte` : ''}
              </td>
              <td>
                {provenanceLabel(row.tag)}
                {isCalibrated(row) ? ', fitted' : ''}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <ul className="sources">
        {[...new Set(costs.map(({ preset, source }) => `${preset}: ${source}`))].map((each) => (
          <li key={each}>{each}</li>
        ))}
      </ul>
    </details>
  )
}
