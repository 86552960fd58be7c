/** The steps that the user is told of. A lecture may have divided their lesson into parts, which must not show. */
import { isSameLesson } from '../../../sharing/links/lecture-pages.ts'
import type { AppState } from '../app-state.ts'
import { partHere } from './lecture-part.ts'
import { currentStep, stepOrder } from './steps.ts'

export interface LessonStep {
  /** Its index in the story. */
  readonly step: number
  /** The index of its part in the lecture, if there is one. */
  readonly part: number | undefined
}

export function lessonSteps(state: AppState): LessonStep[] {
  const [{ lecture }, here] = [state, partHere(state)]
  if (!lecture || !here) return stepOrder(state).map((step) => ({ step, part: lecture?.index }))
  return lecture.lessons.flatMap((each, index) =>
    isSameLesson(each, here)
      ? stepOrder({ ...state, lecture: { ...lecture, index } }).map((step) => ({
          step,
          part: index,
        }))
      : [],
  )
}

/** The number of the step on screen among them, from 1. It is 0 for a step that the lecture skips. */
export function stepNumber(state: AppState): number {
  const current = currentStep(state)
  const isHere = ({ step, part }: LessonStep): boolean =>
    step === current && part === state.lecture?.index
  return lessonSteps(state).findIndex(isHere) + 1
}
