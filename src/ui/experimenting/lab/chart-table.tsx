/** A chart's numbers: every run, each a link, and then the reference values. */

import { dequal } from 'dequal'
import { memo, type ReactElement } from 'react'
import { figure } from '../../../analysis/wording/numbers.ts'
import type { Chart, ChartLine, Series } from '../../../many-runs/lab/chart.ts'
import {
  hasOnlyTexts,
  shortfallWords,
  withUnit,
  xWords,
} from '../../../many-runs/lab/chart-words.ts'
import { unitOfMetric } from '../../../many-runs/lab/plot-plan.ts'
import { signOfRun } from '../../../many-runs/lab/run-result.ts'
import type { SweepPoint } from '../../../many-runs/lab/sweep.ts'
import { type Linking, PointLink } from './point-link.tsx'
import { placeWords, resultWords } from './point-words.ts'

interface Props extends Linking {
  readonly chart: Chart
  readonly series: readonly Series[]
}

function Head({ words }: { readonly words: readonly (string | false)[] }): ReactElement {
  return (
    <thead>
      <tr>
        {words
          .filter((word) => word !== false)
          .map((word) => (
            <th key={word} scope="col">
              {word}
            </th>
          ))}
      </tr>
    </thead>
  )
}

interface RowProps extends Linking {
  readonly chart: Chart
  readonly line: ChartLine
  readonly point: SweepPoint
  readonly hasFailures: boolean
  readonly hasMeans: boolean
}

function Row({ hasFailures, hasMeans, ...props }: RowProps): ReactElement {
  const { chart, line, point } = props
  const { x, spread, values, results } = point
  return (
    <tr>
      {line.name ? <td>{line.name}</td> : null}
      <th scope="row" className="num">
        {typeof x === 'number' ? figure(x) : xWords(chart.x, x)}
      </th>
      {hasMeans ? (
        <>
          <td className="num">{spread ? figure(spread.mean) : '–'}</td>
          <td className="num">{spread && spread.count > 1 ? figure(spread.sd) : '–'}</td>
        </>
      ) : null}
      {hasFailures ? <td className="point-failures">{shortfallWords(point)}</td> : null}
      {chart.seeds.map((seed, i) => {
        const sign = results[i] && signOfRun(results[i])
        const words = (sign ? `${sign} ` : '') + resultWords(chart.metric, values[i] ?? null, '')
        const label = `${words}: open the run of seed ${seed} for ${placeWords(chart, line, point)}`
        return (
          <td key={seed} className="num">
            <PointLink {...props} index={i} label={label}>
              {words}
            </PointLink>
          </td>
        )
      })}
    </tr>
  )
}

/** Results arrive several times a second, and making a finished row's links again would slow the runs down. */
const KeptRow = memo(Row, dequal)

export function ChartTable({ series, ...props }: Props): ReactElement {
  const { x, metric, seeds, references } = props.chart
  const across = withUnit(x.label, x.unit)
  const measured = withUnit(metric.label, unitOfMetric(metric))
  const hasFailures = series.some(({ points }) => points.some(shortfallWords))
  const hasMeans = seeds.length > 1 && !hasOnlyTexts(series)
  const head = [
    series.some(({ line }) => line.name) && 'Line',
    across,
    ...(hasMeans ? ['Mean', 'Standard deviation'] : []),
    hasFailures && 'Remarks',
    ...seeds.map((seed) => `Seed ${seed}`),
  ]
  return (
    <div className="points-place">
      <table className="points">
        <caption>{measured}</caption>
        <Head words={head} />
        <tbody>
          {series.flatMap(({ line, points }) =>
            points.map((point) => (
              <KeptRow
                key={`${line.name} ${point.x}`}
                {...props}
                {...{ line, point, hasFailures, hasMeans }}
              />
            )),
          )}
        </tbody>
      </table>
      {references.length > 0 ? (
        <table className="points">
          <caption>Reference values</caption>
          <Head words={['Line', across, measured]} />
          <tbody>
            {references.flatMap(({ name, points }) =>
              points.map((point) => (
                <tr key={`${name} ${point.x} ${point.y}`}>
                  <td>{name}</td>
                  <td className="num">{figure(point.x)}</td>
                  <td className="num">{figure(point.y)}</td>
                </tr>
              )),
            )}
          </tbody>
        </table>
      ) : null}
    </div>
  )
}
