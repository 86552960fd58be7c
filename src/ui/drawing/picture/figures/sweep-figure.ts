/** The first metric of a scenario's sweep, as a figure. */
import type { Figure, Plot } from '../../../../analysis/lesson/figure.ts'
import {
  boundPoints,
  type PlotPlan,
  plotSeries,
  unitOfMetric,
} from '../../../../many-runs/lab/plot-plan.ts'
import type { RunResults } from '../../../../many-runs/lab/run-request.ts'
import { detailsOf } from '../../../../many-runs/lab/sweep.ts'
import { seriesTone } from '../tones.ts'

/** Some labels state their own unit. */
const withUnit = (label: string, unit: string): string =>
  unit && !/[/)]| per second$/.test(label) ? `${label} (${unit})` : label

/** A choice is clear without the name of its parameter, unless it is only on or off. */
function lineName({ axes: [axis], lines }: PlotPlan, name: string): string {
  if (lines.length === 1) return ''
  const prefix = `${axis?.label} `
  const rest = name.slice(prefix.length)
  return axis?.kind === 'choice' && name.startsWith(prefix) && !/^(on|off|yes|no)(,|$)/i.test(rest)
    ? rest
    : name
}

/** Each point is the mean over the seeds. A sweep over choices gives bars. */
export function sweepFigure(plan: PlotPlan, results: RunResults): Figure {
  const { title, parameter, lines, seeds } = plan
  const metric = plan.metrics[0] as PlotPlan['metrics'][number]
  const unit = unitOfMetric(metric)
  const all = lines.map((line) => ({
    name: lineName(plan, line.name),
    points: plotSeries(line, 0, results),
  }))
  const points = all.flatMap((line) => line.points)
  const measured = points.filter(({ spread }) => spread)
  if (measured.length === 0) {
    const text = points.find(({ sentence }) => sentence)?.sentence ?? 'No run gave a result.'
    return { type: 'message', title, fields: [{ text, tone: 'loss' }] }
  }
  if (parameter.kind === 'choice') {
    const rows = all.flatMap(({ name, points }, i) =>
      points.flatMap(({ x, spread }) => {
        const choice = parameter.values.find(({ value }) => value === x)?.label ?? String(x)
        const label = name ? `${choice}, ${name}` : choice
        return spread ? [{ label, parts: [{ value: spread.mean, tone: seriesTone(i) }] }] : []
      }),
    )
    return { type: 'bars', title, unit, rows }
  }
  const series: Plot['series'] = all.map(({ name, points }) => ({
    label: name,
    dots: true,
    points: points.flatMap(({ x, spread }) => (spread ? [[Number(x), spread.mean] as const] : [])),
    // A lesson's plot has no error bars, but says if a mean lacks some of its seeds.
    ...(points.some((point) => detailsOf(point).hollow) && {
      details: points.flatMap((point) =>
        point.spread ? { ...detailsOf(point), range: [point.spread.mean, point.spread.mean] } : [],
      ),
    }),
  }))
  // A bound far above the results would flatten them.
  const most = 2 * Math.max(...measured.map(({ spread }) => spread?.mean ?? 0))
  const xs = (all[0]?.points ?? []).map(({ x }) => Number(x))
  const bounds = plan.bounds.map((bound) => ({
    label: bound.name,
    tone: 'pending' as const,
    points: boundPoints(bound, xs, seeds[0] ?? 1, results).flatMap(({ x, y }) =>
      y <= most ? [[x, y] as const] : [],
    ),
  }))
  return {
    type: 'plot',
    title,
    x: { label: withUnit(parameter.label, parameter.unit) },
    y: { label: withUnit(metric.label, unit) },
    series: [...series, ...bounds.filter(({ points }) => points.length > 0)],
  }
}
