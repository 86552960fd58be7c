/** The place in the lesson, as a dot for each step, and the lesson's place in its lecture. */

import type { PropsWithChildren, ReactElement, ReactNode } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import { isInCourse, placeInPath } from '../../site/gallery/path.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { turnToPage } from '../../store/links/lecture.ts'
import { courseLink } from '../../store/links/plain-links.ts'
import { inStory } from '../../store/modes/bookmark.ts'
import { isAtTakeaway } from '../../store/modes/mode.ts'
import { isRound } from '../../store/scenario.ts'
import { lessonPlace } from '../../store/story/lecture-part.ts'
import { lessonSteps, stepNumber } from '../../store/story/lesson-steps.ts'
import { hasBegun, storyOf } from '../../store/story/steps.ts'
import { progressLabel } from './step.tsx'

function stepsReached(state: AppState): number {
  if (isAtTakeaway(state)) return lessonSteps(inStory(state)).length
  return hasBegun(state) ? stepNumber(inStory(state)) : 0
}

function showNumberedStep(store: StoreApi<Store>, number: number): void {
  const state = inStory(store.getState())
  const { step = -1, part = 0 } = lessonSteps(state)[number - 1] ?? {}
  const page = storyOf(state)[step]?.id
  if (page === undefined) return
  if (state.lecture) store.setState({ lecture: { ...state.lecture, index: part } })
  turnToPage(store, page)
}

export function Progress(): ReactElement {
  const store = useAppStore()
  const label = useApp(progressLabel)
  const length = useApp((s) => (label ? lessonSteps(inStory(s)).length : 0))
  const reached = useApp(stepsReached)
  const isPresented = useApp((s) => s.presenting)
  // On a phone and in Present, the number would take a line from the caption.
  const hasRoom = !useIsNarrow() && !isPresented
  const steps = Array.from({ length }, (_, i) => i + 1)
  return (
    <p className="step-count step-progress">
      <span className="step-dots" title={label} aria-hidden="true">
        {steps.map((step) => (
          // biome-ignore lint/a11y: the outline does the same by keyboard
          <i
            key={step}
            data-reached={step <= reached}
            onClick={() => showNumberedStep(store, step)}
          />
        ))}
      </span>
      <span className={hasRoom ? undefined : 'aside'}>{label}</span> <PlaceOnPhone />
    </p>
  )
}

/** A phone has no room for the place beside the title. */
export const PlaceOnPhone = (): ReactNode => (useIsNarrow() ? <LecturePlace /> : null)

/** `children` stand in for it if the lesson is in no lecture. */
export function LecturePlace({ children }: PropsWithChildren): ReactNode {
  const lecture = useApp((s) => s.lecture)
  const id = useApp((s) => (s.authored && !isRound(s) ? '' : (s.document?.id ?? '')))
  const listed = placeInPath(id)
  const path = lecture ? lessonPlace({ lecture }) : listed
  const href = useApp((s) => (s.nextCoursePage === null ? undefined : courseLink()))
  const Place = href ? 'a' : 'span'
  return path ? (
    <Place className="lecture-place" href={href}>
      Lesson {path.index + 1} of {!lecture && isInCourse(id) ? 'the course' : path.length}
      {lecture?.title ? ` in ${lecture.title}` : ''}
    </Place>
  ) : (
    children
  )
}
