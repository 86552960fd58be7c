/** The modes of a lesson's own pages. One button leads through its steps, questions, answers and takeaway. */

import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../../analysis/cursors.ts'
import { isComposed, TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import type { AppState, Store } from '../app-state.ts'
import { userFaults } from '../changes/faults.ts'
import {
  endPassingValues,
  movedSlider,
  pageToReturnTo,
  staysInAddedSteps,
} from '../changes/passing-values.ts'
import { endOf, finishApproach, jump, playTo } from '../playback/lesson-playback.ts'
import { playRun } from '../playback/run-playback.ts'
import { playStory } from '../playback/story-playback.ts'
import { afterRun, afterThisMove, whenReady } from '../runs/when-ready.ts'
import { isRound } from '../scenario.ts'
import { partBeside, partHere, showsPage } from '../story/lecture-part.ts'
import { awaitsChoice, isAnswerShown, questionHere } from '../story/questions.ts'
import {
  answersForSecondTry,
  isReviewing,
  missedQuestions,
  nextOpenQuestion,
} from '../story/review.ts'
import { showStep, showTakeaway, stepAhead } from '../story/step-runs.ts'
import { adjacentStep, currentStep, pageHere, sideOfStep, stepOrder } from '../story/steps.ts'
import { leaveAnswer, showAnswer } from './answer.ts'
import type { Behaviour, Turn } from './behaviour.ts'
import { inStory } from './bookmark.ts'
import { go } from './go.ts'
import { hasSuccessor, leaveLesson, openPartBeside, staysInLesson } from './left-pages.ts'
import { answerHere, isAtTakeaway, STORY } from './mode.ts'

/** The rules take the place of the history, which the next question or answer needs. */
export function closeRulesOfRound(store: StoreApi<Store>): void {
  const state = store.getState()
  if (isRound(state) && state.tab === 'rules') state.setTab('diagram')
}

/** A turn of the page shows its text, in place of a pane or the inspector. */
export function showText(store: StoreApi<Store>): void {
  store.setState({ selection: null, pane: 'story', listsSuggestions: false })
  closeRulesOfRound(store)
}

/** A press that skips an animation must not also skip its text. False if nothing is being played to a page. */
export function skipMotion(store: StoreApi<Store>): boolean {
  const state = store.getState()
  const answer = answerHere(state)
  const isOnWay = answer
    ? state.approach !== null
    : typeof state.approach?.storyStep === 'number' && sideOfStep(state) === 'before'
  if (isOnWay) finishApproach(store)
  else if (answer?.to && !isAnswerShown(state) && state.mode === answer) jump(store, answer.to)
  else return false
  return true
}

/** Whether the step on screen is the last page of a lecture's part, which leaves its takeaway out. */
export const endsPart = (state: AppState): boolean =>
  !showsPage(state, TAKEAWAY) && stepAhead(inStory(state)) === null

/** Whether Next leaves the part, and does not first reveal an answer. */
export const leavesPart = (state: AppState): boolean =>
  endsPart(state) && (answerHere(state) !== null || !questionHere(state))

/** The same once the step on screen has been played to its end. */
export function isLastPageOfPart(state: AppState): boolean {
  const end = sideOfStep(state) === 'before' && state.storySteps[currentStep(state)]
  return leavesPart(end ? { ...state, cursor: end } : state)
}

function showNextStep(store: StoreApi<Store>, find = stepAhead): void {
  const state = store.getState()
  const index = find(state)
  if (index !== null) showStep(store, index, 1)
  else if (!showsPage(state, TAKEAWAY)) leaveLesson(store)
  else if (userFaults(state).length > 0) playTo(store, endOf(state))
  else showTakeaway(store)
}

function next(store: StoreApi<Store>, { isHurried }: Turn): void {
  const { approach } = store.getState()
  finishApproach(store)
  const state = store.getState()
  if (!questionHere(state) || sideOfStep(state) === 'before') return showNextStep(store)
  // A press that skips the animation must not also give the answer away.
  if (!approach && !(isHurried && awaitsChoice(state))) showAnswer(store)
}

/** Next passed through the answer of a step's question, so Back does too. */
function returnToAnswer(store: StoreApi<Store>, { isDirect }: Turn): void {
  if (isDirect) return
  afterThisMove(store, () => {
    const state = store.getState()
    if (!state.answers[questionHere(state)?.id ?? '']?.revealed) return
    afterThisMove(store, () => finishApproach(store))
    showAnswer(store)
  })
}

function back(store: StoreApi<Store>, turn: Turn): void {
  finishApproach(store)
  const state = store.getState()
  const index = sideOfStep(state) === 'after' ? currentStep(state) : adjacentStep(state, -1)
  if (index !== null && index !== currentStep(state)) returnToAnswer(store, turn)
  if (index !== null) showStep(store, index, -1)
  else if (partBeside(state, -1)) openPartBeside(state, -1)
  // Next came here from the course's page before the lesson.
  else if (state.document && state.nextCoursePage !== null && !isRound(state))
    state.openCourse(state.document.id)
  else if (!isComposed(state.document)) jump(store, BEGIN)
}

/**
 * Ends the passing values. After those of Present, Back then stays on the page, and Next goes on from it, unless it is
 * another page that returns. After a step's slider, both go on. False if the turn is an ordinary one.
 */
function turnEndsValues(store: StoreApi<Store>, turn: Turn): boolean {
  const state = store.getState()
  if (!state.earlierValues || staysInAddedSteps(state, turn.direction)) return false
  const goesOn =
    (turn.direction > 0 || movedSlider(state) !== null) && pageToReturnTo(state) === pageHere(state)
  if (!endPassingValues(store)) return false
  if (goesOn)
    whenReady(store, () => {
      const now = store.getState()
      const page = isAtTakeaway(now) ? TAKEAWAY_PAGE : answerHere(now) ? ANSWER : STEPS
      page.turn(store, turn)
    })
  return true
}

/** Play leads into the next steps, so it ends those values too, unless it only plays the run on screen. */
function play(store: StoreApi<Store>): void {
  const state = store.getState()
  const goesOn = sideOfStep(state) !== 'after' && !state.other && !staysInAddedSteps(state, 1)
  if (goesOn && endPassingValues(store)) whenReady(store, () => play(store))
  else if (!playStory(store)) playRun(store)
}

/** An action always starts another mode, so a page has no fault of the user's to show or to take back. */
const PAGE: Omit<Behaviour, 'turn' | 'isAtEdge'> = {
  play,
  showAction: (store, { at }) => jump(store, at),
  undo: () => undefined,
  resume(store) {
    if (store.getState().earlierValues) afterRun(store, () => endPassingValues(store))
  },
}

export const STEPS: Behaviour = {
  ...PAGE,
  turn(store, turn) {
    showText(store)
    if (turnEndsValues(store, turn)) return
    if (turn.direction > 0) next(store, turn)
    else back(store, turn)
  },
  isAtEdge: (state, { direction }) =>
    !staysInLesson(state, direction) &&
    (direction > 0
      ? leavesPart(state)
      : adjacentStep(state, -1) === null &&
        (state.cursor.time === 0 || isComposed(state.document))),
}

export const ANSWER: Behaviour = {
  ...PAGE,
  turn(store, turn) {
    showText(store)
    if (turnEndsValues(store, turn)) return
    // The lecture ends with this answer.
    if (turn.direction > 0 && endsPart(store.getState()) && !hasSuccessor(store.getState())) return
    leaveAnswer(store)
    if (turn.direction > 0)
      showNextStep(store, isReviewing(store.getState()) ? nextOpenQuestion : stepAhead)
  },
  isAtEdge: (state, { direction }) => direction > 0 && endsPart(state) && !staysInLesson(state, 1),
}

function leaveTakeaway(store: StoreApi<Store>): void {
  const state = store.getState()
  const [missed] = missedQuestions(state)
  if (!missed) return leaveLesson(store)
  store.setState({ answers: answersForSecondTry(state) })
  showStep(store, missed.index)
}

export const TAKEAWAY_PAGE: Behaviour = {
  ...PAGE,
  turn(store, turn) {
    showText(store)
    if (turnEndsValues(store, turn)) return
    if (turn.direction > 0) return leaveTakeaway(store)
    const state = store.getState()
    const last = stepOrder(state).at(-1)
    if (last === undefined && partHere(state)) return void openPartBeside(state, -1)
    returnToAnswer(store, turn)
    // A takeaway without a picture stands on the lesson's last step, which a lecture may skip.
    if (state.document?.takeaway?.picture || partHere(state)) showStep(store, last ?? 0, -1)
    else go(store, { mode: STORY })
  },
  isAtEdge: (state, { direction }) =>
    direction > 0 && missedQuestions(state).length === 0 && !staysInLesson(state, 1),
}
