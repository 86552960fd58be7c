/** The parameter sweep view. Its state lives in the URL. */
import { type ReactElement, useEffect, useMemo } from 'react'
import type { Chart } from '../../../many-runs/lab/chart.ts'
import { sweepRequests } from '../../../many-runs/lab/sweep.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { ChartView } from './chart-view.tsx'
import { labRuns } from './lab-runs.ts'
import { RunBar } from './run-bar.tsx'
import { SweepFields } from './sweep-fields.tsx'
import { chartOfForm } from './sweep-plan.ts'
import { formIn } from './sweep-query.ts'
import { useProgress } from './use-lab.ts'

/** A larger sweep waits for its button. */
const MOST_UNASKED_RUNS = 500
/** The cost of a run is not known beforehand, so a sweep that began by itself also stops after this long. */
const LONGEST_UNASKED_MS = 30_000
/** The user may still be typing. */
const QUIET_MS = 300

interface Props {
  readonly documents: readonly ScenarioDocument[]
  readonly query: string
}

export function Sweep({ documents, query }: Props): ReactElement {
  const form = useMemo(() => formIn(query, documents), [query, documents])
  const planned = useMemo(() => chartOfForm(form, documents), [form, documents])
  return (
    <>
      <p className="lab-lead">
        Vary one parameter and plot one metric. Select a point to open its run.
      </p>
      <SweepFields key={form.scenario} form={form} documents={documents} />
      {planned.ok ? (
        <Result chart={planned.chart} documents={documents} />
      ) : (
        <p className="refused" role="alert">
          {planned.sentence}
        </p>
      )}
    </>
  )
}

function Result({
  chart,
  documents,
}: {
  readonly chart: Chart
  readonly documents: readonly ScenarioDocument[]
}): ReactElement {
  const { results } = useProgress()
  const requests = useMemo(() => chart.lines.flatMap(sweepRequests), [chart])
  useEffect(() => {
    const timer = setTimeout(() => {
      if (requests.length <= MOST_UNASKED_RUNS && labRuns.snapshot().all === 0)
        labRuns.start(requests, documents, LONGEST_UNASKED_MS)
    }, QUIET_MS)
    return () => {
      clearTimeout(timer)
      labRuns.cancel()
    }
  }, [requests, documents])
  return (
    <>
      <RunBar label="Run this sweep" requests={requests} documents={documents} />
      <section className="paper curve" aria-label="Result">
        <header>
          <h2>{chart.title}</h2>
        </header>
        <ChartView chart={chart} results={results} showsTable />
      </section>
    </>
  )
}
