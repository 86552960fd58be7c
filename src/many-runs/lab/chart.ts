/** One metric against one parameter. The lab's sweep, its published plots and a scenario's own plots are all charts. */
import type { MetricSpec, Parameter, ScenarioDocument } from '../../scenario/document/document.ts'
import { fileStemOf } from '../../scenario/document/file-names.ts'
import { type Values, valuesOf } from '../../scenario/document/parameters.ts'
import { boundPoints, type PlotPlan } from './plot-plan.ts'
import type { RunConfig, RunResults } from './run-request.ts'
import { type SeriesPlan, type SweepPlan, type SweepPoint, seriesOf } from './sweep.ts'

export interface ChartAxis {
  readonly label: string
  readonly unit: string
  /** Use a base-2 logarithmic scale. */
  readonly doubling?: boolean
  /** Absent if the axis is no single parameter, as in some published plots. */
  readonly parameter?: Parameter
}

export interface ChartLine extends SeriesPlan {
  /** Empty if the chart has one line, which its title describes. */
  readonly name: string
}

/** Values that are not simulated, such as a paper's measurements. */
export interface Reference {
  readonly name: string
  readonly source?: string
  /** A formula is drawn as a line, readings as marks of their own. */
  readonly kind: 'formula' | 'readings'
  readonly points: readonly { readonly x: number; readonly y: number }[]
}

export interface Chart {
  /** The scenarios of its runs. Only a published plot may have more than one. */
  readonly documents: readonly ScenarioDocument[]
  /** The name of its files, without an extension. */
  readonly fileStem: string
  readonly title: string
  readonly x: ChartAxis
  readonly metric: MetricSpec
  readonly seeds: readonly number[]
  readonly lines: readonly ChartLine[]
  readonly references: readonly Reference[]
}

/** A line with the points that have been simulated. */
export interface Series {
  readonly line: ChartLine
  readonly points: readonly SweepPoint[]
}

/** Each value comes once, and numbers are in order, however they were listed. */
export function chartSeries({ lines, x }: Chart, results: RunResults): readonly Series[] {
  return lines.map((line) => {
    const points = [...new Map(seriesOf(line, results).map((each) => [each.x, each])).values()]
    if (x.parameter?.kind !== 'choice') points.sort((a, b) => Number(a.x) - Number(b.x))
    return { line, points }
  })
}

export const documentOf = (
  { documents }: Pick<Chart, 'documents'>,
  run: RunConfig,
): ScenarioDocument => documents.find(({ id }) => id === run.scenario) as ScenarioDocument

/** The values that all these runs share, except that of the chart's own parameter. */
export function fixedValues(chart: Chart, runs: readonly RunConfig[]): Values {
  const { x } = chart
  const [first = {}, ...others] = runs.map((run) =>
    valuesOf(documentOf(chart, run), run.parameters),
  )
  return Object.fromEntries(
    Object.entries(first).filter(
      ([key, value]) => key !== x.parameter?.key && others.every((each) => each[key] === value),
    ),
  )
}

const axisOf = (parameter: Parameter): ChartAxis => ({
  label: parameter.label,
  unit: parameter.kind === 'number' ? parameter.unit : '',
  parameter,
})

/** `Load time versus frame loss`. A label such as “NFS cache” keeps its capital. */
const titleOf = (metric: MetricSpec, { label }: Parameter): string =>
  `${metric.label} versus ${label.replace(/^[A-Z](?=[a-z])/, (first) => first.toLowerCase())}`

export function sweepChart(
  document: ScenarioDocument,
  plan: SweepPlan,
  lines: readonly ChartLine[] = [{ ...plan, name: '' }],
): Chart {
  const { parameter, metric, seeds } = plan
  return {
    documents: [document],
    fileStem: `${fileStemOf(document)}-${parameter.key}-${metric.name}`,
    title: titleOf(metric, parameter),
    x: axisOf(parameter),
    metric,
    seeds,
    lines,
    references: [],
  }
}

/** Bounds end at twice the highest point, so that they do not flatten the plot. */
function boundsOf(plan: PlotPlan, lines: readonly ChartLine[], results: RunResults): Reference[] {
  const simulated = lines.flatMap((line) => seriesOf(line, results))
  const most = 2 * Math.max(0, ...simulated.map(({ spread }) => spread?.max ?? 0))
  const xs = (lines[0]?.values ?? []).filter((x) => typeof x === 'number')
  return plan.bounds.flatMap((bound) => {
    const points = boundPoints(bound, xs, plan.seeds[0] ?? 1, results).filter(({ y }) => y <= most)
    return points.length === 0 ? [] : [{ name: bound.name, kind: 'formula', points }]
  })
}

/** One chart for each metric of a scenario's plot. */
export function plotCharts(
  document: ScenarioDocument,
  plan: PlotPlan,
  results: RunResults,
): readonly Chart[] {
  return plan.metrics.map((_, i) => {
    const lines = plan.lines.map(({ name, sweeps }) => ({
      ...(sweeps[i] as SweepPlan),
      name: plan.axes.length === 0 && plan.bounds.length === 0 ? '' : name,
    }))
    const chart = sweepChart(document, lines[0] as SweepPlan, lines)
    return { ...chart, references: i === 0 ? boundsOf(plan, lines, results) : [] }
  })
}
