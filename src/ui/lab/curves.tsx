/** The lab's opening view: simulated curves with their reference values. */
import { type ReactElement, useMemo } from 'react'
import { figure, valueWords } from '../../analysis/wording/numbers.ts'
import { CATEGORIES, provenanceLabel } from '../../analysis/wording/provenance.ts'
import type { ScenarioDocument } from '../../document/document.ts'
import { type Curve, curvePoints, curveRequests } from '../../lab/curve.ts'
import { labCurves } from '../../lab/curves.ts'
import type { RunResults } from '../../lab/run-request.ts'
import { formatMean, formatSpread } from './format.ts'
import { Plot, type PlotLine } from './plot.tsx'
import { RunBar } from './run-bar.tsx'
import { runLink, useAutoRun, useProgress } from './use-lab.ts'

interface Props {
  readonly documents: readonly ScenarioDocument[]
}

export function Curves({ documents }: Props): ReactElement {
  const curves = useMemo(() => labCurves(documents), [documents])
  const requests = useMemo(() => curves.flatMap(curveRequests), [curves])
  useAutoRun(requests, documents)
  const { results } = useProgress()
  return (
    <>
      <p className="lab-lead">
        Each point is simulated in your browser; select one to open its run. Bars show the range
        over seeds. Crosses, and dashed lines without markers, are reference values.
      </p>
      <RunBar label="Run the rest" requests={requests} documents={documents} />
      <div className="lab-plots">
        {curves.map((curve) => (
          <OneCurve key={curve.id} curve={curve} results={results} documents={documents} />
        ))}
      </div>
    </>
  )
}

function OneCurve({
  curve,
  results,
  documents,
}: Props & { readonly curve: Curve; readonly results: RunResults }): ReactElement {
  const lines: readonly PlotLine[] = curve.lines.map((line) => ({
    name: line.name,
    points: curvePoints(line, results).flatMap(({ x, spread, run }) =>
      spread
        ? [
            {
              x,
              spread,
              href: runLink(run, line.seeds[0] ?? 1, documents),
              label: `${line.name}, ${valueWords(x, curve.x.unit)}: ${formatMean(spread, curve.y.unit)}, ${formatSpread(spread)}. Open this run`,
            },
          ]
        : [],
    ),
  }))
  return (
    <section className="paper curve" aria-label={curve.title}>
      <header>
        <h2>{curve.title}</h2>
        <p>
          <span className="use">{CATEGORIES[curve.category].label}</span> {curve.about}
        </p>
      </header>
      <Plot
        title={`${curve.title}: ${curve.y.label} by ${curve.x.label.toLowerCase()}, ${lines.reduce((sum, { points }) => sum + points.length, 0)} points`}
        x={curve.x}
        y={curve.y}
        lines={lines}
        references={curve.published.map((each) => ({
          ...each,
          name: `${provenanceLabel(each.tag)}: ${each.name}`,
        }))}
      />
      <p className="row-source">
        Source: {[...new Set(curve.published.map(({ source }) => source))].join('; ')}.
      </p>
      <CurveTable curve={curve} lines={lines} />
    </section>
  )
}

function CurveTable({
  curve,
  lines,
}: {
  readonly curve: Curve
  readonly lines: readonly PlotLine[]
}): ReactElement | null {
  const xs = [...new Set(lines.flatMap(({ points }) => points.map(({ x }) => x)))]
  if (xs.length === 0) return null
  return (
    <details className="curve-numbers">
      <summary>Show as a table</summary>
      <table className="points">
        <thead>
          <tr>
            <th scope="col">
              {curve.x.label}
              {curve.x.unit === '' ? '' : `, ${curve.x.unit}`}
            </th>
            {lines.map(({ name }) => (
              <th key={name} scope="col">
                {curve.y.unit === '' ? name : `${name}, ${curve.y.unit}`}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {xs.map((x) => (
            <tr key={x}>
              <th scope="row" className="num">
                {typeof x === 'number' ? figure(x) : x}
              </th>
              {lines.map(({ name, points }) => {
                const point = points.find((each) => each.x === x)
                return (
                  <td key={name} className="num">
                    {point ? figure(point.spread.mean) : '–'}
                  </td>
                )
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  )
}
