/** The result at one value of a chart, in words. */
import { authoredWords } from '../../../analysis/metrics-view.ts'
import { figure, valueWords } from '../../../analysis/wording/numbers.ts'
import { inWords } from '../../../explanation/table.ts'
import type { Chart, ChartLine } from '../../../many-runs/lab/chart.ts'
import { shortfallWords, xWords } from '../../../many-runs/lab/chart-words.ts'
import { unitOfMetric } from '../../../many-runs/lab/plot-plan.ts'
import type { SweepPoint } from '../../../many-runs/lab/sweep.ts'
import type { MetricSpec } from '../../../scenario/document/document.ts'
import { formatSpread } from './format.ts'

type Result = SweepPoint['values'][number]

export function resultWords(metric: MetricSpec, result: Result, unit: string): string {
  if (result === null) return 'no result'
  return typeof result === 'string'
    ? (authoredWords(metric, result) ?? inWords(result))
    : valueWords(result, unit)
}

/** The mean, or how often each word came: `committed × 7, aborted × 3`. */
export function pointWords(metric: MetricSpec, { spread, values }: SweepPoint): string {
  const unit = unitOfMetric(metric)
  const tallies = [...new Set(values.filter((each) => typeof each === 'string'))].map((word) => {
    const times = values.filter((each) => each === word).length
    return resultWords(metric, word, unit) + (values.length > 1 ? ` × ${figure(times)}` : '')
  })
  return [...(spread ? [valueWords(spread.mean, unit)] : []), ...tallies].join(', ') || 'no result'
}

/** `SUN, 10 MHz, Transfer unit 4 KB` */
export const placeWords = ({ x }: Chart, { name }: ChartLine, point: SweepPoint): string =>
  `${name && `${name}, `}${x.label} ${xWords(x, point.x)}`

/** The name of a point's link. */
export function pointLabel(chart: Chart, line: ChartLine, point: SweepPoint): string {
  const spread = point.spread ? `, ${formatSpread(point.spread)}` : ''
  const result = `${placeWords(chart, line, point)}: ${pointWords(chart.metric, point)}${spread}`
  return [result, shortfallWords(point), 'Open this run'].filter(Boolean).join('. ')
}
