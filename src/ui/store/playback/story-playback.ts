/** Play in a lesson goes from step to step, with each step's text beside its motion, and stops at a question. */

import type { StoreApi } from 'zustand/vanilla'
import { compareCursors } from '../../../analysis/cursors.ts'
import type { StoryStep } from '../../../scenario/document/document.ts'
import { isComposed, TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import type { Approach, AppState, Store } from '../app-state.ts'
import { explanationHere } from '../changes/experiment.ts'
import { userFaults } from '../changes/faults.ts'
import { answerStart, leaveAnswer } from '../modes/answer.ts'
import { answerHere, experimentHere, isAtTakeaway } from '../modes/mode.ts'
import { whenReady } from '../runs/when-ready.ts'
import { hasStory, showsCode } from '../scenario.ts'
import { showsPage } from '../story/lecture-part.ts'
import { isAnswerShown, questionHere } from '../story/questions.ts'
import { motionStart, showStep, showTakeaway, stepAhead } from '../story/step-runs.ts'
import { adjacentStep, currentStep, sideOfStep, stepOrder } from '../story/steps.ts'
import { playExperiment } from './experiment-playback.ts'
import { endOf, finishApproach, playTo, readingSeconds } from './lesson-playback.ts'

/** Whoever reads the code or compares runs wants to watch the run that is on screen. */
const followsStory = (state: AppState): boolean =>
  hasStory(state) &&
  state.stepsLocated &&
  !(isAtTakeaway(state) || experimentHere(state) || state.other || showsCode(state)) &&
  userFaults(state).length === 0

function playAhead(store: StoreApi<Store>): void {
  finishApproach(store)
  leaveAnswer(store)
  const state = store.getState()
  const index = stepAhead(state)
  if (index === null && !showsPage(state, TAKEAWAY)) return
  if (index === null)
    return isComposed(state.document) ? showTakeaway(store) : playTo(store, endOf(state))
  playStep(store, index)
}

function playStep(store: StoreApi<Store>, index: number): void {
  const after = (step: StoryStep): Approach['next'] =>
    step.ask
      ? { seconds: 0, move: () => finishApproach(store) }
      : { seconds: readingSeconds(step), move: () => playAhead(store) }
  showStep(store, index, 1, after)
}

/** A link opens a lesson at the end of its first step, so its user has not seen that step's motion yet. */
function isAfterOpeningMotion(state: AppState): boolean {
  const { cursor } = state
  const index = currentStep(state)
  const isAtFirst =
    !answerHere(state) && index === stepOrder(state)[0] && sideOfStep(state) === 'at'
  return isAtFirst && !questionHere(state) && motionStart(state, index, cursor).time < cursor.time
}

/** Once a lesson has opened on its first step, plays that as Next plays any other. */
export function playFirstStep(store: StoreApi<Store>): void {
  store.setState({ awaitsFirstMotion: false })
  whenReady(store, () => {
    const state = store.getState()
    if (hasMotion(state)) showStep(store, currentStep(state), 1)
  })
}

/** False if the story has nothing ahead of the cursor, so that the run itself is to be played. */
export function playStory(store: StoreApi<Store>): boolean {
  const state = store.getState()
  const answer = answerHere(state)
  const question = questionHere(state)
  const isAsking = question && !state.answers[question.id]?.revealed
  const side = sideOfStep(state)
  if (!followsStory(state) || side === 'after') return false
  if (answer && !isAnswerShown(state)) {
    if (answer.to) playTo(store, answer.to)
  } else if (!answer && side === 'at' && isAsking) state.reveal()
  else if (isAfterOpeningMotion(state)) playStep(store, currentStep(state))
  else if (!answer && stepAhead(state) === null) return false
  else playAhead(store)
  return true
}

/** A step without a range of its own plays from the step before it. */
function stepStart(state: AppState, index: number, to: Cursor): Cursor {
  const start = motionStart(state, index, to)
  return (start === to && state.storySteps[adjacentStep(state, -1, index) ?? -1]) || start
}

/** What remains of the page's motion, or all of it once it has ended. Null if no step or answer is on screen. */
export function pageMotion(state: AppState): Approach | null {
  if (!followsStory(state) || sideOfStep(state) === 'after') return null
  const [answer, question, index] = [answerHere(state), questionHere(state), currentStep(state)]
  const to = answer ? answer.to : state.storySteps[index]
  if (!to) return null
  const start = (): Cursor =>
    answer?.from && question
      ? answerStart(state, question, answer.from)
      : stepStart(state, index, to)
  const from = compareCursors(state.cursor, to) < 0 ? state.cursor : start()
  return { from, to, storyStep: answer ? null : index }
}

/** Plays this page and stays on it, because a phone's reader may have scrolled away from its motion. */
export function playPage(store: StoreApi<Store>): void {
  const motion = pageMotion(store.getState())
  const stay = { seconds: 0, move: () => finishApproach(store) }
  if (motion) playTo(store, motion.to, motion.storyStep, motion.from, stay)
  else store.getState().play(true)
}

/** Whether the step or answer on screen has anything to play. */
export function hasMotion(state: AppState): boolean {
  const motion = pageMotion(state)
  return motion !== null && compareCursors(motion.from, motion.to) < 0
}

/** Plays the step, answer or experiment on screen from its beginning, and stays on it. */
export function playAgain(store: StoreApi<Store>): void {
  if (explanationHere(store.getState())) playExperiment(store, null, 0)
  else if (hasMotion(store.getState())) playPage(store)
}
