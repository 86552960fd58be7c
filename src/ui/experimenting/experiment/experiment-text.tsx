/** A step of an explanation in words. A result appears only when the picture has reached it. */

import type { ReactElement, ReactNode } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { actWords } from '../../../analysis/wording/describe-intervention.ts'
import { capital } from '../../../analysis/wording/names.ts'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import type { ComparisonRow, Explanation } from '../../../explanation/explanation.ts'
import { Prose } from '../../lesson/story/prose.tsx'
import { LessonLink } from '../../lesson/story/takeaway.tsx'
import type { AppState } from '../../store/app-state.ts'
import {
  experimentStep,
  explanationHere,
  isAtResult,
  isRevealed,
  passedViolationNs,
} from '../../store/changes/experiment.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { placeOf } from '../../store/modes/mode.ts'
import { countShownSoFar, shownLines } from '../../store/pictures/experiment-focus.ts'
import { showEvent } from '../../store/playback/experiment-playback.ts'
import { EventList } from './event-list.tsx'
import { Harms } from './harms.tsx'
import { AllEventsButton, PlainFold } from './plain-fold.tsx'
import './experiment.css'

/** What the user has just done, while its run is simulated. */
function pendingAction({ held, inputs }: AppState): string {
  const known = held?.inputs?.interventions
  const added = known && inputs?.interventions.find((each) => !known.includes(each))
  return added && held.run ? `${capital(actWords(held.run.trace, added), held.run.trace)}.` : ''
}

/** Keeps each time on one line with its unit. */
function unbroken(text: string): ReactNode[] {
  return text.split(/(\d[\d.,]* [mµn]?s\b)/).map((part, i) =>
    i % 2 ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a text have no identity
      <span key={i} className="unbroken">
        {part}
      </span>
    ) : (
      part
    ),
  )
}

interface Props {
  readonly explanation: Explanation
}

function Comparison({ explanation: { comparison: rows } }: Props): ReactElement | null {
  if (rows.length === 0) return null
  const [{ label, before, after, metric }] = rows as [ComparisonRow]
  if (before !== '' && !metric)
    return (
      <p className="told delay">
        {label} takes <b>{unbroken(after)}</b> instead of {unbroken(before)}.
      </p>
    )
  const compares = rows.some(({ before }) => before !== '')
  return (
    <table className="measures run-results comparison">
      <thead>
        <tr>
          <th scope="col">{compares ? 'At the end' : 'Operation'}</th>
          {compares ? <th scope="col">Before</th> : null}
          <th scope="col">{compares ? 'After' : 'Result'}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ label, before, after }) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            {compares ? <td>{unbroken(before)}</td> : null}
            <td>{before === after ? unbroken(after) : <b>{unbroken(after)}</b>}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

export function ExperimentText({ hasTable = true }: { readonly hasTable?: boolean }): ReactElement {
  const store = useAppStore()
  const explanation = useApp(explanationHere)
  const here = useApp(experimentStep)
  const isDecided = useApp(isRevealed)
  const lines = useApp(useShallow(shownLines))
  const happened = useApp(countShownSoFar)
  const passedNs = useApp(passedViolationNs)
  const refused = useApp((s) => s.refused)
  const pending = useApp(pendingAction)
  const countedUntil = useApp((s) => (isRevealed(s) && s.run?.trace.prefix(s.cursor)) || 0)
  // A result is read with its first causes, which the retries after them would push out of view. A sandbox goes on.
  const showsCauses = useApp((s) => isAtResult(s) && placeOf(s) !== 'sandbox')
  const isPredicting = useApp((s) => s.presenting && !s.playing && here?.kind === 'change')
  const step = isDecided ? explanation?.steps.at(-1) : here
  if (!explanation || !step)
    return (
      <>
        <h2>{refused ?? 'Simulating…'}</h2>
        {pending ? <Prose text={pending} /> : null}
      </>
    )
  const isAhead = step.kind === 'result' && !isDecided
  const { label, harms, unsettledNs, lesson } = isDecided
    ? explanation
    : ({} as Partial<Explanation>)
  return (
    <>
      {label ? <p className="verdict-label">{label}</p> : null}
      <h2>{isAhead ? 'How does it end?' : unbroken(step.title)}</h2>
      {isAhead ? null : <Prose text={step.text} />}
      {passedNs === undefined ? null : (
        <p className="run-end">
          This was so at {unbroken(shortTime(passedNs))}. The picture shows a later instant.
        </p>
      )}
      <Harms harms={harms} kind="violation" headline={step.title} />
      <PlainFold plain={isDecided ? explanation.plain : undefined}>
        {unsettledNs ? (
          <p className="run-end">
            This is still so when the run ends, at {shortTime(unsettledNs)}.
          </p>
        ) : null}
        {isDecided && hasTable ? <Comparison explanation={explanation} /> : null}
        <Harms harms={harms} kind="operation" headline={step.title} />
        <AllEventsButton />
        <EventList
          label="Events"
          lines={lines}
          happened={happened}
          countedUntil={countedUntil}
          isAtTop={showsCauses}
          onChoose={(record) => showEvent(store, record)}
        />
      </PlainFold>
      {isPredicting && !isDecided ? (
        <p className="told prediction-prompt">What will happen?</p>
      ) : null}
      <LessonLink lead="Explained in" id={lesson} />
    </>
  )
}
