/** The page of a lesson that is on screen or that an opening asks for, and the move to a page. */

import type { StoreApi } from 'zustand/vanilla'
import { BEGIN, compareCursors } from '../../../analysis/cursors.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { activeSteps, stepIndex } from '../../../scenario/document/story/active-steps.ts'
import { type LessonPage, lessonInputs, pageIndex } from '../../../scenario/document/story/pages.ts'
import { isComposed, TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import type { AppState, Opening, Store } from '../app-state.ts'
import { isSameRun } from '../changes/values.ts'
import { leaveAnswer, showAnswer } from '../modes/answer.ts'
import { storyInputs } from '../modes/bookmark.ts'
import { answerHere, experimentHere, isAtTakeaway } from '../modes/mode.ts'
import { finishApproach } from '../playback/lesson-playback.ts'
import { hasStory } from '../scenario.ts'
import { showsPage } from './lecture-part.ts'
import { ownQuestionsHere } from './own-words.ts'
import { mainInputs, showStep, showTakeaway } from './step-runs.ts'
import { currentStep, stepOrder, storyOf } from './steps.ts'

/** Whether the run on screen is one of the lesson's own, or the answer to a question about one. */
export function isLessonRun(state: AppState): boolean {
  const { document, named } = state
  const inputs = storyInputs(state)
  if (!document || !inputs || experimentHere(state)) return false
  return isSameRun(document, inputs, lessonInputs(document, named))
}

/** Whoever copies the address of a lesson that has just opened means the lesson, and not an instant of its first motion. */
function cursorOfLink(state: AppState): Cursor {
  const { playing, approach, cursor } = state
  return playing && approach && approach.storyStep === stepOrder(state)[0] ? approach.to : cursor
}

/** The page at whose resting place the cursor stands, or to which a link or the first motion is on its way. */
export function restingPage(state: AppState): LessonPage | null {
  const { storySteps, awaitedPage } = state
  const cursor = cursorOfLink(state)
  const answer = answerHere(state)
  if (!isLessonRun(state) || storyOf(state).length === 0) return null
  if (awaitedPage) return awaitedPage
  if (isAtTakeaway(state)) return { step: TAKEAWAY }
  const index = currentStep({ ...state, cursor, approach: null })
  const step = answer?.storyStep ?? storyOf(state)[index]
  const rest = answer ? answer.to : storySteps[index]
  if (!step || !rest || compareCursors(cursor, rest) !== 0) return null
  const isOwnQuestion = ownQuestionsHere(state).some(({ id }) => id === step.ask)
  return {
    step: step.id,
    ...(step.ask && !isOwnQuestion && { question: step.ask }),
    ...(answer && { isAnswer: true }),
  }
}

/**
 * Null if the opening is at an instant. A composed lesson opens on its first page instead of on the start of the main run.
 * If a link to that start names a step that has been replaced, it opens the step that took its place.
 */
export function openedPage(opening: Opening): LessonPage | null {
  if (opening.page) return opening.page
  const { document, inputs, cursor = BEGIN, step, compare, selection, tab = 'diagram' } = opening
  const isReplaced = stepIndex(document, step) >= 0 && !document.story.some(({ id }) => id === step)
  const isAtStep = cursor.time === 0 && (!step || (isReplaced && !opening.answer))
  const isPlain = isAtStep && !compare && !selection && tab === 'diagram'
  const isDefault = isSameRun(document, inputs, defaultInputs(document))
  if (!(isPlain && isDefault && hasStory(opening) && isComposed(document))) return null
  const pages = [...activeSteps(document, opening.main?.parameters).map(({ id }) => id), TAKEAWAY]
  const name = step ?? pages.find((id) => showsPage(opening, id)) ?? pages[0]
  return name === undefined ? null : { step: name }
}

/** Once the run is ready, goes to a page's resting place as the user would, and then makes the move `after`. */
export function showPage(store: StoreApi<Store>, page: LessonPage, after: () => void): void {
  const state = store.getState()
  const { document } = state
  if (!document) return
  const index = pageIndex(document, page, mainInputs(state, document).parameters)
  const isTakeaway = page.step === TAKEAWAY
  const moves = [
    () => leaveAnswer(store),
    // A takeaway without a picture keeps that of the last step.
    ...(isTakeaway && document.takeaway?.picture ? [] : [() => showStep(store, index)]),
    ...(isTakeaway ? [() => showTakeaway(store)] : []),
    ...(page.isAnswer ? [() => showAnswer(store), () => finishApproach(store)] : []),
    after,
  ]
  store.setState(({ waiting }) => ({ waiting: [...moves, ...waiting] }))
}
