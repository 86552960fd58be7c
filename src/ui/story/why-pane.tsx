/** The causes of the selection, of the failed invariant, or of the step's event. */
import type { ReactElement } from 'react'
import { EventList } from '../experiment/event-list.tsx'
import { useApp } from '../store/context.ts'
import { whyStep } from '../store/pictures/experiment-focus.ts'
import { Prose } from './prose.tsx'

export function WhyPane(): ReactElement {
  const step = useApp(whyStep)
  const isKnown = useApp((s) => s.whyAnswer !== undefined)
  if (!step)
    return <p className="told">{isKnown ? 'Nothing has happened here yet.' : 'Simulating…'}</p>
  const isListed = step.causes.some(
    ({ sentence }) => sentence.replaceAll('**', '') === `${step.title}.`,
  )
  return (
    <div aria-live="polite">
      {isListed ? null : <h3>{step.title}</h3>}
      <EventList label="Causes" lines={step.causes} countedUntil={Number.POSITIVE_INFINITY} />
      <Prose text={step.text} />
    </div>
  )
}
