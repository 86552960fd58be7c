/** A chart's data as CSV. Released columns keep their places, so a new column goes at the end. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { type Chart, type ChartLine, documentOf, fixedValues, plotCharts } from './chart.ts'
import { lineFaults, seedWords, shortfallWords } from './chart-words.ts'
import { type Cell, csv } from './csv.ts'
import { type PlotPlan, unitOfMetric } from './plot-plan.ts'
import type { RunResults } from './run-request.ts'
import { type SweepPoint, seriesOf } from './sweep.ts'
import { parameterWords } from './table.ts'

const SPREAD = ['mean', 'sd', 'min', 'max', 'runs']

const spreadCells = ({ spread }: SweepPoint): Cell[] =>
  spread
    ? [spread.mean, spread.sd, spread.min, spread.max, spread.count]
    : [null, null, null, null, 0]

const CONDITIONS = [
  ...['line', 'measure label', 'parameter label', 'parameter unit'],
  ...['scenario', 'revision', 'fixed values', 'added faults', 'seeds', 'checked', 'failures'],
]

const namingCells = ({ metric, x }: Chart, line: string): Cell[] => [
  line,
  metric.label,
  x.label,
  x.unit,
]

/** Each row describes itself, so that it can be pasted among those of another sweep. */
function conditionCells(chart: Chart, line: ChartLine, point: SweepPoint): Cell[] {
  const document = documentOf(chart, point.run)
  return [
    ...namingCells(chart, line.name),
    document.id,
    document.revision,
    parameterWords(fixedValues(chart, [point.run])),
    lineFaults(line) || 'none',
    seedWords(chart.seeds),
    line.checks,
    shortfallWords(point),
  ]
}

const seedHeads = (seeds: readonly number[]): string[] => seeds.map((seed) => `seed ${seed}`)

/** One row per point and line; `runs` counts the seeds with a numeric result. Reference values follow, with their source as the note. */
export function chartCsv(chart: Chart, results: RunResults): string {
  const { x, metric, seeds, lines, references } = chart
  const measure = [metric.name, unitOfMetric(metric)]
  const head = [
    ...[x.parameter?.key ?? x.label, ...SPREAD, 'note', ...seedHeads(seeds)],
    ...['measure', 'unit', 'of', ...CONDITIONS],
  ]
  const simulated = lines.flatMap((line) =>
    seriesOf(line, results).map((point): Cell[] => [
      ...[point.x, ...spreadCells(point), point.sentence, ...point.values],
      ...[...measure, seeds.length, ...conditionCells(chart, line, point)],
    ]),
  )
  const given = references.flatMap(({ name, source = null, points }) =>
    points.map((point): Cell[] => {
      const cells = [
        ...[point.x, point.y, null, null, null, null, source, ...seeds.map(() => null)],
        ...[...measure, null, ...namingCells(chart, name)],
      ]
      return head.map((_, i) => cells[i] ?? null)
    }),
  )
  return csv(head, [...simulated, ...given])
}

/** A scenario's plot, with one row per point, line and metric. */
export function plotCsv(document: ScenarioDocument, plan: PlotPlan, results: RunResults): string {
  const { parameter, axes, seeds } = plan
  const head = [
    ...['measure', 'unit', parameter.key, ...axes.map(({ key }) => key)],
    ...[...SPREAD, 'of', 'note', ...seedHeads(seeds), ...CONDITIONS],
  ]
  const rows = plotCharts(document, plan, results).flatMap((chart) =>
    chart.lines.flatMap((line, i) =>
      seriesOf(line, results).map((point): Cell[] => [
        ...[chart.metric.name, unitOfMetric(chart.metric), point.x, ...(plan.lines[i]?.at ?? [])],
        ...[...spreadCells(point), seeds.length, point.sentence, ...point.values],
        ...conditionCells(chart, line, point),
      ]),
    ),
  )
  return csv(head, rows)
}
