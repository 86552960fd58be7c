/** A plot defined by the scenario, or a card's curve of a scenario that the lab lacks. Each point links to its run. */

import { type MouseEvent, type ReactElement, useEffect, useMemo } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import { cached } from '../../../base/cached.ts'
import { type Chart, plotCharts } from '../../../many-runs/lab/chart.ts'
import { plotCsv } from '../../../many-runs/lab/chart-csv.ts'
import { type PlotPlan, planPlot, plotRequests } from '../../../many-runs/lab/plot-plan.ts'
import type { RunRequest } from '../../../many-runs/lab/run-request.ts'
import { sweepRequests } from '../../../many-runs/lab/sweep.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { fileStemOf } from '../../../scenario/document/file-names.ts'
import { orRefused } from '../../../scenario/document/refusal.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { Dialog } from '../../site/dialogs/dialog.tsx'
import type { Store } from '../../store/app-state.ts'
import { setParameters } from '../../store/changes/parameter-actions.ts'
import { differingValues } from '../../store/changes/values.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { ChartView } from './chart-view.tsx'
import { LabRuns, labRuns } from './lab-runs.ts'
import { RunBar } from './run-bar.tsx'
import { opensTab } from './run-link.tsx'
import { chartOfForm } from './sweep-plan.ts'
import { formIn } from './sweep-query.ts'
import { downloadCsv, useAutoRun, useProgress } from './use-lab.ts'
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
    () => orRefused(() => ({ ok: true as const, plan: planPlot(document, id, undefined, true) })),
    [document, id],
  )
  if (!planned.ok) return <RefusedPlot sentence={planned.sentence} />
  return <Plots plan={planned.plan} document={document} authored={authored} />
}

function RefusedPlot({ sentence }: { readonly sentence: string }): ReactElement {
  return (
    <Dialog title="Plot">
      <p role="alert">{sentence}</p>
    </Dialog>
  )
}

export function SweepDialog({ query }: { readonly query: string }): ReactElement | null {
  const document = useApp((s) => s.document)
  const planned = useMemo(
    () => document && chartOfForm(formIn(query, [document]), [document]),
    [document, query],
  )
  if (!document || !planned) return null
  if (!planned.ok) return <RefusedPlot sentence={planned.sentence} />
  return <OwnSweep chart={planned.chart} runs={ownRunsOf(document)} />
}

function OwnSweep({
  chart,
  runs,
}: {
  readonly chart: Chart
  readonly runs: LabRuns
}): ReactElement {
  const store = useAppStore()
  const { results } = useProgress(runs)
  const requests = useMemo(() => chart.lines.flatMap(sweepRequests), [chart])
  useAutoRun(requests, chart.documents, runs)
  useClosingByLink(store)
  return (
    <Dialog title={chart.title} wide>
      <RunBar label="Run the rest" requests={requests} documents={chart.documents} runs={runs} />
      <ChartView
        chart={chart}
        results={results}
        authored
        onSelect={(event, run) => showOnThisStep(store, event, run)}
      />
    </Dialog>
  )
}

/** Closes the dialog when a point's link is followed. */
function useClosingByLink(store: StoreApi<Store>): void {
  useEffect(() => {
    const leave = (): void => store.getState().show(null)
    addEventListener('hashchange', leave)
    return () => removeEventListener('hashchange', leave)
  }, [store])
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
  useClosingByLink(store)
  const save = (): void =>
    downloadCsv(`${fileStemOf(document)}-${plan.id}.csv`, plotCsv(document, plan, results))
  return (
    <Dialog title={plan.title} wide>
      {plan.note === '' ? null : <p>{plan.note}</p>}
      <p>Select a point to open its run.</p>
      <RunBar label="Run the rest" requests={requests} documents={documents} runs={runs}>
        <Button look="line" disabled={results.size === 0} onClick={save}>
          Download CSV
        </Button>
      </RunBar>
      {plotCharts(document, plan, results).map((chart) => (
        <section key={chart.metric.name} className="plot-part" aria-label={chart.metric.label}>
          <h3>{chart.metric.label}</h3>
          <ChartView
            chart={chart}
            results={results}
            offersCsv={false}
            authored={authored}
            onSelect={(event, run) => showOnThisStep(store, event, run)}
          />
        </section>
      ))}
    </Dialog>
  )
}

/** A point whose run differs from the step's only in its values keeps the reader's step. Any other opens its link. */
function showOnThisStep(store: StoreApi<Store>, event: MouseEvent, point: RunRequest): void {
  const { document, inputs, mode, show } = store.getState()
  if (!document || !inputs || mode.kind !== 'story' || opensTab(event)) return
  if (inputs.seed !== point.seed || inputs.interventions.length > 0 || point.interventions) return
  event.preventDefault()
  show(null)
  store.setState({ pane: 'story' })
  setParameters(
    store,
    differingValues(document, { ...inputs, parameters: point.parameters }, inputs),
  )
}
