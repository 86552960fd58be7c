/** What takes the story's place: a teacher's draft, or a challenge. */
import type { ReactElement } from 'react'
import { startOf } from '../../search/results/challenge.ts'
import { Button } from '../controls/button.tsx'
import { cardsOf } from '../loading/library.ts'
import { part } from '../loading/part.tsx'
import { useApp, useAppStore } from '../store/context.ts'
import { linkTo } from '../store/links/plain-links.ts'

export const Draft = part(() =>
  import('../annotate/draft-pane.tsx').then((module) => module.DraftPane),
)
export const Challenge = part(() =>
  import('../challenge/challenge-pane.tsx').then((module) => module.ChallengePane),
)
export const ChallengeGoal = part(() =>
  import('../challenge/challenge-pane.tsx').then((module) => module.ChallengeGoal),
)

export function ExerciseLinks(): ReactElement {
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

export function ChallengeButtons(): ReactElement | null {
  const { getState } = useAppStore()
  const document = useApp((s) => s.document)
  if (!document?.challenges) return null
  return (
    <div className="suggestions">
      {document.challenges.map((challenge) => (
        <Button
          key={challenge.id}
          look="line"
          onClick={(event) => {
            event.currentTarget.closest<HTMLElement>('.story')?.focus({ preventScroll: true })
            const { authored, annotation, base, lecture, openRun } = getState()
            const inputs = startOf(document, challenge)
            openRun({
              document,
              authored,
              annotation,
              base,
              lecture,
              inputs,
              challenge: challenge.id,
            })
          }}
        >
          Challenge, in a new run: {challenge.goal}
        </Button>
      ))}
    </div>
  )
}
