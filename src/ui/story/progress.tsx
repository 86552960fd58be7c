/** The place in the lesson, as a dot for each step, and the lesson's place in its lecture. */

import type { ReactElement } from 'react'
import { placeInPath } from '../gallery/path.ts'
import type { AppState } from '../store/app-state.ts'
import { useApp } from '../store/context.ts'
import { courseLink } from '../store/links/plain-links.ts'
import { inStory } from '../store/modes/bookmark.ts'
import { isAtTakeaway } from '../store/modes/mode.ts'
import { isRound } from '../store/scenario.ts'
import { currentStep, hasBegun, stepOrder } from '../store/story/steps.ts'
import { progressLabel } from './step.tsx'

function stepsReached(state: AppState): number {
  const order = stepOrder(inStory(state))
  if (isAtTakeaway(state)) return order.length
  return hasBegun(state) ? order.indexOf(currentStep(inStory(state))) + 1 : 0
}

export function Progress(): ReactElement {
  const label = useApp(progressLabel)
  const length = useApp((s) => (label ? stepOrder(inStory(s)).length : 0))
  const reached = useApp(stepsReached)
  const steps = Array.from({ length }, (_, i) => i + 1)
  return (
    <p className="step-count step-progress">
      <span className="step-dots" title={label} aria-hidden="true">
        {steps.map((step) => (
          <i key={step} data-reached={step <= reached} />
        ))}
      </span>
      <span className="aside">{label}</span> <LecturePlace />
    </p>
  )
}

export function LecturePlace(): ReactElement | null {
  const lecture = useApp((s) => s.lecture)
  const listed = placeInPath(
    useApp((s) => (s.authored && !isRound(s) ? '' : (s.document?.id ?? ''))),
  )
  const path = lecture ? { index: lecture.index, length: lecture.lessons.length } : listed
  const href = useApp((s) => (s.nextCoursePage === null ? undefined : courseLink()))
  const Place = href ? 'a' : 'span'
  return path ? (
    <Place className="lecture-place" href={href}>
      Lesson {path.index + 1} of {path.length}
      {lecture?.title ? ` in ${lecture.title}` : ''}
    </Place>
  ) : null
}
