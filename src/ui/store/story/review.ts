/** The results of a round of practice, and the questions that its review asks again. */
import type { StoryStep } from '../../../scenario/document/document.ts'
import type { AppState } from '../app-state.ts'
import { isAtTakeaway } from '../modes/mode.ts'
import { isRound } from '../scenario.ts'

export interface QuestionResult {
  readonly id: string
  readonly index: number
  readonly title: string
  /** The text of the first answer, if one was chosen. */
  readonly chosen: string | undefined
  readonly isRight: boolean
  /** The first answer was not right, but the latest is. */
  readonly isCorrected: boolean
}

export const isAtReview = (state: AppState): boolean => isRound(state) && isAtTakeaway(state)

/** The review has no pictures, so two questions with one title and different answers would seem to contradict each other. */
function distinctTitle(story: readonly StoryStep[], index: number): string {
  const title = story[index]?.title ?? ''
  const alike = story.flatMap((step, i) => (step.title === title ? i : []))
  return alike.length > 1 ? `${title} (run ${alike.indexOf(index) + 1} of ${alike.length})` : title
}

export function resultsOf({
  document,
  answers,
}: Pick<AppState, 'document' | 'answers'>): QuestionResult[] {
  return (document?.predictions ?? []).map(({ id, choices }, index) => {
    const { first, choice, revealed = false } = answers[id] ?? {}
    const { text: chosen, correct: isRight = false } = choices[first ?? -1] ?? {}
    const isCorrected = !isRight && revealed && choices[choice ?? -1]?.correct === true
    return {
      id,
      index,
      title: distinctTitle(document?.story ?? [], index),
      chosen,
      isRight,
      isCorrected,
    }
  })
}

/** False if no answer was chosen, as when a class answers aloud. */
export const hasScore = (results: readonly QuestionResult[]): boolean =>
  results.some(({ chosen }) => chosen !== undefined)

/** What Next asks again from the review. In Present it asks nothing, because a remote could never get past it. */
export function missedQuestions(state: AppState): QuestionResult[] {
  const results = isAtReview(state) && !state.presenting ? resultsOf(state) : []
  return hasScore(results) ? results.filter((each) => !each.isRight && !each.isCorrected) : []
}

/** Whether every question has been tried, so that Next passes over those that are not asked again. */
export function isReviewing(state: AppState): boolean {
  const results = isRound(state) && !state.presenting ? resultsOf(state) : []
  return hasScore(results) && results.every(({ id }) => id in state.answers)
}

export const nextOpenQuestion = (state: AppState): number | null =>
  resultsOf(state).find(({ id, index }) => index > state.pinned && !state.answers[id]?.revealed)
    ?.index ?? null

/** The answers with the missed questions open again. */
export function answersForSecondTry(state: AppState): AppState['answers'] {
  const answers = { ...state.answers }
  for (const { id } of missedQuestions(state))
    answers[id] = { ...answers[id], choice: null, revealed: false }
  return answers
}
