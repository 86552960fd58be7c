/** The scenario's main metrics; for two runs, those that differ first. */
import type { ReactElement } from 'react'
import { metricRows } from '../../../analysis/metrics-view.ts'
import { brief } from '../../../analysis/wording/numbers.ts'
import type { Metrics } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'

const MAX_ROWS = 4

const rounded = (metrics: Metrics): Metrics =>
  Object.fromEntries(
    Object.entries(metrics).map(([name, value]) => [
      name,
      typeof value === 'number' && !Number.isInteger(value) ? brief(value) : value,
    ]),
  )

export function Results(): ReactElement | null {
  const named = useApp((s) => s.document?.metrics)
  const metrics = useApp((s) => s.run?.summary?.metrics)
  const other = useApp((s) => s.other?.summary?.metrics)
  if (!metrics || !named) return null
  const rows = metricRows(rounded(metrics), named, other && rounded(other))
    .filter(({ name }) => named.length === 0 || named.some((each) => each.name === name))
    .sort((a, b) => Number(b.differs) - Number(a.differs))
    .slice(0, MAX_ROWS)
  return (
    <table className="measures run-results">
      <thead>
        <tr>
          <th scope="col">At the end</th>
          <th scope="col">{other ? 'Run 1' : 'This run'}</th>
          {other ? <th scope="col">Run 2</th> : null}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.name}>
            <th scope="row">{row.label}</th>
            <td className="num">{row.value}</td>
            {other ? <td className="num">{row.other}</td> : null}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
