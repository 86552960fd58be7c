/** The lab's opening view: simulated curves with their reference values. */
import { type ReactElement, useMemo } from 'react'
import { CATEGORIES } from '../../../analysis/wording/provenance.ts'
import { labCurves } from '../../../many-runs/lab/curves.ts'
import { sweepRequests } from '../../../many-runs/lab/sweep.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { ChartView } from './chart-view.tsx'
import { RunBar } from './run-bar.tsx'
import { useAutoRun, useProgress } from './use-lab.ts'

interface Props {
  readonly documents: readonly ScenarioDocument[]
}

export function Curves({ documents }: Props): ReactElement {
  const curves = useMemo(() => labCurves(documents), [documents])
  const requests = useMemo(
    () => curves.flatMap(({ lines }) => lines.flatMap(sweepRequests)),
    [curves],
  )
  useAutoRun(requests, documents)
  const { results } = useProgress()
  return (
    <>
      <p className="lab-lead">
        Each point is simulated in your browser; select one to open its run. Crosses, and dashed
        lines without markers, are reference values.
      </p>
      <RunBar label="Run the rest" requests={requests} documents={documents} />
      <div className="lab-plots">
        {curves.map((curve) => (
          <section key={curve.id} className="paper curve" aria-label={curve.title}>
            <header>
              <h2>{curve.title}</h2>
              <p>
                <span className="use">{CATEGORIES[curve.category].label}</span> {curve.about}
              </p>
            </header>
            <ChartView chart={curve} results={results} />
          </section>
        ))}
      </div>
    </>
  )
}
