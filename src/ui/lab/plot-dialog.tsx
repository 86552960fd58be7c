/** A plot defined by the scenario; each point links to its run. */

import { type MouseEvent, type ReactElement, useEffect, useMemo } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import { valueWords } from '../../analysis/wording/numbers.ts'
import { cached } from '../../base/cached.ts'
import type { MetricSpec, ScenarioDocument } from '../../document/document.ts'
import { orRefused } from '../../document/refusal.ts'
import {
  boundPoints,
  type PlotLinePlan,
  type PlotPlan,
  planPlot,
  plotCsv,
  plotRequests,
  plotSeries,
  unitOfMetric,
} from '../../lab/plot-plan.ts'
import type { RunRequest, RunResults } from '../../lab/run-request.ts'
import type { SweepPoint } from '../../lab/sweep.ts'
import { Button } from '../controls/button.tsx'
import { Dialog } from '../dialogs/dialog.tsx'
import type { Store } from '../store/app-state.ts'
import { setParameters } from '../store/changes/parameter-actions.ts'
import { differingValues } from '../store/changes/values.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { formatCell, formatMean, formatSpread } from './format.ts'
import { LabRuns, labRuns } from './lab-runs.ts'
import { Plot, type PlotLine, type PlotPoint, type PlotReference } from './plot.tsx'
import { RunBar } from './run-bar.tsx'
import { authoredLink, download, runLink, useAutoRun, useProgress } from './use-lab.ts'
import './plot-dialog.css'

export function PlotDialog({ id }: { readonly id: string }): ReactElement | null {
  const document = useApp((s) => s.document)
  if (!document) return null
  return <PlotOf key={id} document={document} id={id} />
}

/** A user's document gets its own cache, because its id may not be unique. */
const ownRunsOf = cached((_: ScenarioDocument) => new LabRuns())
function runsFor(document: ScenarioDocument, authored: boolean): LabRuns {
  return authored ? ownRunsOf(document) : labRuns
}

function PlotOf({
  document,
  id,
}: {
  readonly document: ScenarioDocument
  readonly id: string
}): ReactElement {
  const authored = useApp((s) => s.authored)
  const planned = useMemo(
    () => orRefused(() => ({ ok: true as const, plan: planPlot(document, id) })),
    [document, id],
  )
  if (!planned.ok)
    return (
      <Dialog title="Plot">
        <p role="alert">{planned.sentence}</p>
      </Dialog>
    )
  return <Plots plan={planned.plan} document={document} authored={authored} />
}

interface PlotsProps {
  readonly plan: PlotPlan
  readonly document: ScenarioDocument
  readonly authored: boolean
}

function Plots({ plan, document, authored }: PlotsProps): ReactElement {
  const store = useAppStore()
  const runs = runsFor(document, authored)
  const { results } = useProgress(runs)
  const requests = useMemo(() => plotRequests(plan), [plan])
  const documents = useMemo(() => [document], [document])
  useAutoRun(requests, documents, runs)
  useEffect(() => {
    // Close the dialog when a point's link is followed.
    const leave = (): void => store.getState().show(null)
    addEventListener('hashchange', leave)
    return () => removeEventListener('hashchange', leave)
  }, [store])
  const link = (point: SweepPoint, seed: number): string =>
    authored ? authoredLink(point.run, seed, document) : runLink(point.run, seed, documents)
  const save = (): void => download(`${plan.scenario}-${plan.id}.csv`, plotCsv(plan, results))
  return (
    <Dialog title={plan.title} wide>
      {plan.note === '' ? null : <p>{plan.note}</p>}
      <p>
        {plan.seeds.length === 1
          ? 'Select a point to open its run. '
          : `Each point is the mean of ${plan.seeds.length} runs and opens the first; its bar shows their range. A point is hollow if some runs gave no result. `}
        The scenario sets all other parameters.
      </p>
      <RunBar label="Run the rest" requests={requests} documents={documents} runs={runs}>
        <Button look="line" disabled={results.size === 0} onClick={save}>
          Download CSV
        </Button>
      </RunBar>
      {plan.metrics.map((metric, i) => (
        <MetricPlot
          key={metric.name}
          plan={plan}
          metric={metric}
          series={plan.lines.map((line) => plotSeries(line, i, results))}
          link={link}
          bounds={i === 0 ? boundsOf(plan, results) : []}
        />
      ))}
    </Dialog>
  )
}

interface MetricPlotProps {
  readonly plan: PlotPlan
  readonly metric: MetricSpec
  /** One series per line. */
  readonly series: readonly (readonly SweepPoint[])[]
  readonly link: (point: SweepPoint, seed: number) => string
  readonly bounds: readonly PlotReference[]
}

function boundsOf(plan: PlotPlan, results: RunResults): readonly PlotReference[] {
  const xs = (plan.lines[0]?.sweeps[0]?.values ?? []).filter((x) => typeof x === 'number')
  return plan.bounds.flatMap((bound) => {
    const points = boundPoints(bound, xs, plan.seeds[0] ?? 1, results)
    const kind = 'formula' as const
    return points.length === 0 ? [] : [{ name: bound.name, kind, points }]
  })
}

/** A point whose run differs from the step's only in its values keeps the reader's step. Any other opens its link. */
function showOnThisStep(store: StoreApi<Store>, event: MouseEvent, point: RunRequest): void {
  const { document, inputs, mode, show } = store.getState()
  const opensTab = event.ctrlKey || event.metaKey || event.shiftKey
  if (!document || !inputs || mode.kind !== 'story' || opensTab) return
  if (inputs.seed !== point.seed || inputs.interventions.length > 0) return
  event.preventDefault()
  show(null)
  store.setState({ pane: 'story' })
  setParameters(
    store,
    differingValues(document, { ...inputs, parameters: point.parameters }, inputs),
  )
}

function MetricPlot({ plan, metric, series, link, bounds }: MetricPlotProps): ReactElement {
  const { parameter, seeds, lines } = plan
  const store = useAppStore()
  const unit = unitOfMetric(metric)
  const xUnit = parameter.kind === 'number' ? parameter.unit : ''
  const pointOf = (line: PlotLinePlan, point: SweepPoint): PlotPoint | null => {
    const { x, spread } = point
    if (!spread) return null
    // Link to a seed that produced a value.
    const seed = seeds[point.values.findIndex((value) => typeof value === 'number')] ?? 1
    const at = `${line.name}, ${parameter.label.toLowerCase()} ${valueWords(x as number | string, xUnit)}`
    return {
      x: typeof x === 'number' ? x : String(x),
      spread,
      href: link(point, seed),
      onClick: (event) => showOnThisStep(store, event, { ...point.run, seed }),
      label: `${at}: ${formatMean(spread, unit)}, ${formatSpread(spread)}${ofAll(spread.count, seeds)}. Open this run`,
      partial: spread.count < seeds.length,
    }
  }
  const drawn: readonly PlotLine[] = lines.map((line, i) => ({
    name: line.name,
    points: (series[i] ?? []).flatMap((point) => pointOf(line, point) ?? []),
  }))
  const points = drawn.reduce((sum, line) => sum + line.points.length, 0)
  return (
    <section className="plot-part" aria-label={metric.label}>
      <h3>{metric.label}</h3>
      {points === 0 ? (
        <p className="nothing">No results yet.</p>
      ) : (
        <>
          <Plot
            title={`${metric.label} by ${parameter.label.toLowerCase()}, ${points} points`}
            x={{ label: parameter.label, unit: xUnit }}
            y={{ label: metric.label, unit }}
            lines={drawn}
            references={clipped(bounds, drawn)}
          />
          <Table plan={plan} metric={metric} series={series} />
        </>
      )}
    </section>
  )
}

/** Clips bounds at twice the highest point, so that they do not flatten the plot. */
function clipped(
  bounds: readonly PlotReference[],
  lines: readonly PlotLine[],
): readonly PlotReference[] {
  const most = 2 * Math.max(0, ...lines.flatMap(({ points }) => points.map((p) => p.spread.max)))
  return bounds.map((bound) => ({ ...bound, points: bound.points.filter(({ y }) => y <= most) }))
}

const ofAll = (count: number, seeds: readonly number[]): string =>
  count === seeds.length ? '' : `, ${seeds.length - count} of ${seeds.length} without a result`

function Table({ plan, metric, series }: Omit<MetricPlotProps, 'link' | 'bounds'>): ReactElement {
  const { parameter, lines, seeds } = plan
  const xs = (plan.lines[0]?.sweeps[0]?.values ?? []).map(String)
  return (
    <details className="curve-numbers">
      <summary>Show as a table</summary>
      <div className="points-place">
        <table className="points">
          <caption className="aside">{metric.label}</caption>
          <thead>
            <tr>
              <th scope="col">{parameter.label}</th>
              {lines.map(({ name }) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {xs.map((x) => (
              <tr key={x}>
                <th scope="row" className="num">
                  {x}
                </th>
                {lines.map(({ name }, i) => (
                  <td key={name} className="num">
                    {formatCell(
                      (series[i] ?? []).find((point) => String(point.x) === x),
                      seeds.length,
                    )}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </details>
  )
}
