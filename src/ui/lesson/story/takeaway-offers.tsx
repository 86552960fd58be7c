/** What a student can do after the takeaway: a slider's question, a challenge, practice, the Sandbox and exercises. */
import type { ReactElement } from 'react'
import { startOf } from '../../../many-runs/search/results/challenge.ts'
import type { Challenge } from '../../../scenario/document/schema/challenge-schema.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { cardsOf } from '../../site/loading/library.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { linkTo } from '../../store/links/plain-links.ts'
import { placesHere } from '../../store/modes/places.ts'
import { showAnsweringCurve } from '../../store/story/notes.ts'
import { PracticeButton } from './practice-button.tsx'

export function TakeawayOffers(): ReactElement {
  const { visit } = useAppStore().getState()
  // A teacher or an embed's host decides what matters most, so all their challenges look alike.
  const readsAlone = useApp((s) => !(s.authored || s.embed || s.presenting))
  const hasSandbox = useApp((s) => placesHere(s).includes('sandbox'))
  const challenges = useApp((s) => s.document?.challenges) ?? []
  const shown = readsAlone ? challenges.slice(0, 1) : challenges
  return (
    <>
      <div className="suggestions takeaway-offers">
        <SliderQuestion />
        {shown.map((each) => (
          <ChallengeButton key={each.id} challenge={each} isProminent={readsAlone} />
        ))}
        <PracticeButton />
        {readsAlone && hasSandbox ? (
          <Button look="line" onClick={movingFocus(() => visit('sandbox'))}>
            Open the Sandbox
          </Button>
        ) : null}
      </div>
      <ExerciseLinks />
      {challenges.length > shown.length ? (
        <details className="more-challenges">
          <summary>More challenges</summary>
          <div className="suggestions">
            {challenges.slice(shown.length).map((each) => (
              <ChallengeButton key={each.id} challenge={each} />
            ))}
          </div>
        </details>
      ) : null}
    </>
  )
}

function SliderQuestion(): ReactElement | null {
  const store = useAppStore()
  const question = useApp((s) => s.document?.takeaway?.slider?.question)
  return question ? (
    <Button
      look="line"
      className="slider-question"
      onClick={movingFocus(() => showAnsweringCurve(store))}
    >
      Find out: {question}
    </Button>
  ) : null
}

function ChallengeButton({
  challenge,
  isProminent = false,
}: {
  readonly challenge: Challenge
  readonly isProminent?: boolean
}): ReactElement {
  const { getState } = useAppStore()
  const open = (): void => {
    const { document, authored, annotation, base, lecture, openRun } = getState()
    if (!document) return
    const inputs = startOf(document, challenge)
    openRun({ document, authored, annotation, base, lecture, inputs, challenge: challenge.id })
  }
  return (
    <Button
      look="line"
      className="challenge-button"
      data-prominent={isProminent}
      onClick={movingFocus(open)}
    >
      {isProminent ? <b>Try a challenge, in a new run</b> : 'Challenge, in a new run:'}{' '}
      {challenge.goal}
    </Button>
  )
}

function ExerciseLinks(): ReactElement {
  const id = useApp((s) => (s.authored ? null : s.document?.id))
  return (
    <>
      {cardsOf(id ? [id] : [])[0]?.exercises?.map((exercise) => (
        <a key={exercise.id} className="btn line exercise-link" href={linkTo(exercise)}>
          Exercise: {exercise.title}
        </a>
      ))}
    </>
  )
}
