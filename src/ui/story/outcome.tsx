/** How a run with the user's changes ends. It replaces the story, which was written for another run. */
import { type ReactElement, useMemo } from 'react'
import { isTrue } from '../../analysis/facts.ts'
import { hasFailed, invariantsAt } from '../../analysis/invariants.ts'
import { valuesOf } from '../../document/parameters.ts'
import { useApp } from '../store/context.ts'
import { endedWords } from '../transport/end-reason.ts'
import { Changes } from './changes.tsx'
import { failuresOf } from './failures.ts'
import { Prose } from './prose.tsx'
import { Results } from './results.tsx'
import { LessonLink } from './takeaway.tsx'

export function Outcome(): ReactElement {
  const document = useApp((s) => s.document)
  const run = useApp((s) => s.run)
  const comparing = useApp((s) => s.other !== null)
  const isNew = useApp((s) => s.trial !== null || s.apart !== null)
  const outcome = useMemo(() => {
    if (!document || !run?.summary) return undefined
    const finished = {
      trace: run.trace,
      metrics: run.summary.metrics,
      parameters: valuesOf(document, run.inputs.parameters),
    }
    return document.outcomes?.find(({ when }) => when.every((fact) => isTrue(fact, finished)))
  }, [document, run])
  if (!run?.summary) return <h2>Simulating…</h2>
  const failed = invariantsAt(run, run.trace.length).filter(hasFailed)
  return (
    <>
      <h2>{outcome?.title ?? 'How this run ends'}</h2>
      <Prose
        text={
          outcome?.text ??
          `${endedWords(run.summary)}.${failed.length === 0 ? ' No invariant is violated.' : ''}`
        }
      />
      {failuresOf(failed).map(({ heading, reason }) => (
        <p key={heading} className="told">
          <b>{heading}</b> {reason}
        </p>
      ))}
      <LessonLink lead="Explained in" id={outcome?.lesson} />
      {comparing ? null : isNew ? <Changes /> : outcome ? null : <Results />}
    </>
  )
}
