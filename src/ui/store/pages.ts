/** The page of a lesson that is on screen or that an opening asks for, and the move to a page. */
import type { StoreApi } from 'zustand/vanilla'
import { BEGIN, compareCursors } from '../../analysis/steps.ts'
import { activeSteps, stepIndex } from '../../document/active-steps.ts'
import { defaultInputs } from '../../document/default-inputs.ts'
import { type LessonPage, lessonInputs, pageIndex } from '../../document/pages.ts'
import { isComposed, TAKEAWAY } from '../../document/pictures.ts'
import type { AppState, Opening, Store } from './app-state.ts'
import { isSameRun } from './changes.ts'
import { finishApproach } from './lesson-playback.ts'
import { currentStep, hasStory, storyOf } from './predictions.ts'
import { endReplay, startReplay } from './replay.ts'
import type { Runs } from './runs.ts'
import { mainInputs, showStep, showTakeaway } from './step-runs.ts'

/** Whether the run on screen is one of the lesson's own, or the answer to a question about one. */
export function isLessonRun(state: AppState): boolean {
  const { document, named, replay, experiment } = state
  const inputs = replay?.home.inputs ?? state.inputs
  if (!document || !inputs || experiment) return false
  return isSameRun(document, inputs, lessonInputs(document, named))
}

/** The page at whose resting place the cursor stands, or to which a link is on its way. */
export function restingPage(state: AppState): LessonPage | null {
  const { cursor, replay, finished, storySteps, awaitedPage } = state
  if (!isLessonRun(state) || storyOf(state).length === 0) return null
  if (awaitedPage) return awaitedPage
  if (finished) return { step: TAKEAWAY }
  const index = currentStep({ ...state, approach: null })
  const step = replay?.storyStep ?? storyOf(state)[index]
  const rest = replay ? replay.to : storySteps[index]
  if (!step || !rest || compareCursors(cursor, rest) !== 0) return null
  return {
    step: step.id,
    ...(step.ask && { question: step.ask }),
    ...(replay && { isAnswer: true }),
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
  const name = step ?? activeSteps(document, opening.main?.parameters)[0]?.id
  return name === undefined ? null : { step: name }
}

/** Once the run is ready, goes to a page's resting place as the user would, and then makes the move `after`. */
export function showPage(
  store: StoreApi<Store>,
  runs: Runs,
  page: LessonPage,
  after: () => void,
): void {
  const state = store.getState()
  const { document } = state
  if (!document) return
  const index = pageIndex(document, page, mainInputs(state, document).parameters)
  const isTakeaway = page.step === TAKEAWAY
  const moves = [
    () => endReplay(store),
    // A takeaway without a picture keeps that of the last step.
    ...(isTakeaway && document.takeaway?.picture ? [] : [() => showStep(store, index)]),
    ...(isTakeaway ? [() => showTakeaway(store)] : []),
    ...(page.isAnswer ? [() => startReplay(store, runs), () => finishApproach(store)] : []),
    after,
  ]
  store.setState(({ waiting }) => ({ waiting: [...moves, ...waiting] }))
}
