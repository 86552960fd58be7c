/** The causes of the selection, of the failed invariant, or of the step's event. */
import type { ReactElement } from 'react'
import { type Cause, givesReason } from '../../../explanation/explanation.ts'
import { EventList } from '../../experimenting/experiment/event-list.tsx'
import { useApp } from '../../store/context.ts'
import { whyStep } from '../../store/pictures/experiment-focus.ts'
import { isAsking } from '../../store/story/questions.ts'
import { outside } from '../../store/story/steps.ts'
import { RunNote } from '../../views/inspector/compared-run-label.tsx'
import { Prose } from './prose.tsx'

/** Keeps what has happened. The rule behind it, or what a crash has erased, could answer an open question. */
const withoutReason = (cause: Cause): Cause =>
  cause.reason
    ? { ...cause, sentence: cause.sentence.replace(/(, because |\. Its? ).*/s, '.') }
    : cause

export function WhyPane(): ReactElement {
  const step = useApp(whyStep)
  const isKnown = useApp((s) => s.whyAnswer !== undefined)
  const hasReason = useApp((s) => givesReason(s.whyAnswer))
  // A level may show an instant before the event that has answered the question.
  const isWithheld = useApp((s) => isAsking(outside(s)))
  const bar = useApp((s) => s.selectedBar)
  const comparedRun = useApp((s) => s.selection?.comparedRun ?? 1)
  if (!step)
    return (
      <p className="told">{isKnown ? 'There is nothing to explain here yet.' : 'Simulating…'}</p>
    )
  if (isWithheld) {
    const past = step.causes.filter(({ atNs = 0 }) => atNs <= step.picture.to.time)
    return (
      <div aria-live="polite">
        <EventList label="Causes" lines={past.map(withoutReason)} countedUntil={0} />
        <p className="told">The reasons appear when the answer is revealed.</p>
      </div>
    )
  }
  const title = bar?.title ?? step.title
  const isListed = step.causes.some(({ sentence }) => sentence.replaceAll('**', '') === `${title}.`)
  return (
    <div aria-live="polite">
      {isListed ? null : <h3>{title}</h3>}
      <RunNote comparedRun={comparedRun} />
      <EventList label="Causes" lines={step.causes} countedUntil={Number.POSITIVE_INFINITY} />
      <Prose text={step.text} />
      {hasReason ? null : <p className="told">The run states no reason for this event.</p>}
    </div>
  )
}
