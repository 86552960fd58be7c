/** Two runs: what differs, and from when. */
import { type ReactElement, useMemo } from 'react'
import { blockRows } from '../../../analysis/disks/differing.ts'
import { type MetricRow, metricRows } from '../../../analysis/metrics-view.ts'
import { moment } from '../../../analysis/wording/numbers.ts'
import { Glyph } from '../../drawing/theme/glyphs.tsx'
import { useApp, useAppStore, useSettledCursor } from '../../store/context.ts'
import { cursorIn } from '../../store/pictures/other-cursor.ts'
import { differenceNs } from '../../store/runs/comparison.ts'

export function Differences(): ReactElement | null {
  const store = useAppStore()
  const run = useApp((s) => s.run)
  const other = useApp((s) => s.other)
  const named = useApp((s) => s.document?.metrics)
  const cursor = useSettledCursor()
  const ns = useMemo(
    () => (run?.summary && other?.summary ? differenceNs(run, other) : undefined),
    [run, other],
  )
  if (!run?.summary || !other?.summary)
    return <p className="inspect-note">Simulating the other run…</p>
  const one = { ...run, prefix: run.trace.prefix(cursor) }
  const two = { ...other, prefix: other.trace.prefix(cursorIn(store.getState(), other, cursor)) }
  const blocks = blockRows(one, two).filter(({ differs }) => differs)
  const rows = metricRows(run.summary.metrics, named ?? [], other.summary.metrics)
  const isOwn = ({ name }: MetricRow) => named?.some((each) => each.name === name)
  const own = rows.filter((row) => isOwn(row) || row.differs)
  return (
    <>
      <p className="inspect-note">
        {ns !== undefined ? (
          <button
            type="button"
            className="badge plain"
            onClick={() => store.getState().toDifference()}
          >
            <Glyph name="e-diff" size={12} />
            first at {moment(ns)}
          </button>
        ) : (
          'The two runs are identical.'
        )}
      </p>
      <table className="measures cmp">
        <thead>
          <tr>
            <th scope="col">
              <span className="aside">measure</span>
            </th>
            <th scope="col">
              <span className="aside">run </span>1
            </th>
            <th scope="col">
              <span className="aside">run </span>2
            </th>
          </tr>
        </thead>
        <tbody>
          {blocks.map((row) => (
            <tr key={row.label} className="diff">
              <th scope="row">
                <Glyph name="e-diff" size={9} />
                {row.label}
              </th>
              <td className="num">{row.one}</td>
              <td className="num">{row.two}</td>
            </tr>
          ))}
          {own.map((row) => (
            <Measure key={row.name} row={row} />
          ))}
        </tbody>
      </table>
    </>
  )
}

function Measure({ row }: { readonly row: MetricRow }): ReactElement {
  return (
    <tr className={row.differs ? 'diff' : ''}>
      <th scope="row">
        {row.differs ? <Glyph name="e-diff" size={9} /> : null}
        {row.label}
      </th>
      <td className="num">{row.value}</td>
      <td className="num">{row.other}</td>
    </tr>
  )
}
