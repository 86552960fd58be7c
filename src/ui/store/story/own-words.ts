/** A lecturer's words on the pages of the part that is on screen. Changing them starts no run. */

import { dequal } from 'dequal'
import { cached } from '../../../base/cached.ts'
import type {
  Prediction,
  ScenarioDocument,
  StoryStep,
} from '../../../scenario/document/document.ts'
import { changedParameters, type Values } from '../../../scenario/document/parameters.ts'
import type { LecturePart, PageWords } from '../../../sharing/links/lecture.ts'
import { ownQuestion, rewordedStep, wordsOf } from '../../../sharing/links/lecture-words.ts'
import type { AppState, Caption } from '../app-state.ts'
import { decodedPart, type InLecture, partHere } from './lecture-part.ts'

/** The store compares steps and questions by identity, so a step must be the same object in the stories of all values. */
const rewordedStories = cached((part: LecturePart) =>
  cached((document: ScenarioDocument) => {
    const reworded = cached((step: StoryStep) => rewordedStep(document, part, step))
    return cached((story: readonly StoryStep[]) => story.map(reworded))
  }),
)
const questionsOf = cached(({ words = [] }: LecturePart) =>
  words.flatMap((each) => ownQuestion(each) ?? []),
)

export function withOwnWords(state: InLecture, story: readonly StoryStep[]): readonly StoryStep[] {
  const part = partHere(state)
  return part?.words && state.document ? rewordedStories(part)(state.document)(story) : story
}

export function ownQuestionsHere(state: InLecture): readonly Prediction[] {
  const part = partHere(state)
  return part ? questionsOf(part) : []
}

export const ownWordsOn = (state: InLecture, page: string | undefined): PageWords | undefined =>
  wordsOf(partHere(state), page)

/** Whether the lesson has the values that the lecture gives it, for which the lecturer's words were written. */
export function hasValuesOfPart(state: AppState): boolean {
  const { document, named, main, inputs, changes } = state
  const part = partHere(state)
  const link = part && decodedPart(part)
  if (!link || !document) return false
  const valuesWith = (parameters: Values | undefined, kept: Values = {}): unknown => [
    changedParameters(document, { ...parameters, ...kept }),
    kept,
  ]
  return dequal(
    valuesWith((named === null ? inputs : main)?.parameters, changes),
    valuesWith((link.main ?? link.inputs).parameters, link.changes),
  )
}

type Generated = Pick<Caption, 'title' | 'text'>

/** With the lecture's own values, generated words replace only the library's. */
export function keepingOwnWords(
  state: AppState,
  step: StoryStep,
  { title, text }: Generated,
): Generated {
  const words = hasValuesOfPart(state) ? ownWordsOn(state, step.id) : undefined
  return { title: words?.title ? undefined : title, text: words?.passages ? undefined : text }
}
