/** A case study: what happened, and buttons for its failing run and its repair. */
import type { ReactElement } from 'react'
import { namedInputs } from '../../../scenario/document/story/pictures.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { showExperimentStep } from '../../store/playback/experiment-playback.ts'
import { afterRun } from '../../store/runs/when-ready.ts'
import { showOutcome } from './use-check.ts'
import '../../lesson/challenge/challenge.css'

export function CaseStudyPane(): ReactElement | null {
  const store = useAppStore()
  const document = useApp((s) => s.document)
  const hasFaults = useApp((s) => (s.inputs?.interventions.length ?? 0) > 0)
  if (!document?.caseStudy) return null
  const { caseStudy, from, runs = [] } = document
  const play = (id: string): void => {
    const inputs = namedInputs(document, id)
    store.getState().change(inputs)
    const isFirst = id === runs[0]?.id
    afterRun(store, () => (isFirst ? showExperimentStep(store, 0, 'play on') : showOutcome(store)))
  }
  return (
    <section className="challenge-verdict exercise case-study-pane" aria-label="Case study">
      {/* During a run, the code and its explanation need the room. */}
      <details open={!hasFaults}>
        <summary>What happened</summary>
        <p>{caseStudy.account}</p>
        <details>
          <summary>Sources, and what the model omits</summary>
          <p>{from}</p>
          <p>{caseStudy.omissions}</p>
        </details>
      </details>
      <div>
        {runs.map(({ id, title }, i) => (
          <Button key={id} look={i === 0 && !hasFaults ? 'solid' : 'line'} onClick={() => play(id)}>
            {title}
          </Button>
        ))}
      </div>
    </section>
  )
}
