/** The actions of the story: its steps, questions, faults and parameters. */

import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../analysis/steps.ts'
import { isComposed } from '../../document/pictures.ts'
import { stepWithoutStory } from './annotating.ts'
import type { AppActions } from './app-actions.ts'
import type { Answer, FindScenario, Store } from './app-state.ts'
import { editIntervention } from './by-hand.ts'
import { pageExperiment, resumeStory, undoExperiment } from './experiment-actions.ts'
import { keepingExperiment, LEFT_EXPERIMENT } from './left-experiment.ts'
import { leavePage, returnToLeftPage } from './left-pages.ts'
import { applySuggestion, injectFault, undoSession, withinRules } from './lesson-faults.ts'
import { endOf, finishApproach, jump, playTo } from './lesson-playback.ts'
import { isRunComplete, NOTHING_SELECTED } from './on-screen.ts'
import { setParameter } from './parameter-actions.ts'
import {
  adjacentStep,
  currentStep,
  draftOf,
  hasStory,
  hasTyped,
  isAnswerShown,
  isChangedHere,
  isOnlyCode,
  questionHere,
  sideOfStep,
  stepOrder,
  userFaults,
} from './predictions.ts'
import { endReplay, startReplay } from './replay.ts'
import type { Runs } from './runs.ts'
import { skipAhead } from './session-clock.ts'
import { showStep, showTakeaway, stepAhead } from './step-runs.ts'
import { typeAtCursor } from './typing.ts'
import { isWatching, showsMap } from './what-if.ts'
import { openMap, pageMap, returnFromMap, watchChoice } from './what-if-actions.ts'
import { afterThisMove, whenReady } from './when-ready.ts'

type LessonActions = Pick<
  AppActions,
  | 'storyStep'
  | 'choose'
  | 'guess'
  | 'reveal'
  | 'intervene'
  | 'removeIntervention'
  | 'setParameter'
  | 'setPane'
  | 'openMap'
  | 'watchChoice'
  | 'applySuggestion'
  | 'typeLine'
  | 'undo'
  | 'resume'
>

export function lessonActions(
  store: StoreApi<Store>,
  runs: Runs,
  find: FindScenario,
): LessonActions {
  const get = store.getState
  return {
    storyStep: (direction, isDirect = false) => stepStory(store, runs, find, direction, isDirect),
    choose: (choice) => answer(store, { choice }),
    guess: (guess) => answer(store, { guess }),
    reveal: () => whenReady(store, () => startReplay(store, runs)),
    intervene: (fault, replaced, first) =>
      withinRules(store, () => injectFault(store, fault, [], replaced, first))(fault),
    setParameter: (key, value) => setParameter(store, key, value),
    removeIntervention: (index) => editIntervention(store, index),
    setPane: (pane) => {
      finishApproach(store)
      if (get().pane === 'what-if') returnFromMap(store, get().mapOrigin)
      // The parameters to change are the story's, not those that a question fixed.
      if (pane === 'parameters') endReplay(store)
      store.setState({ pane, dialog: null, playing: false })
    },
    openMap: () => openMap(store),
    watchChoice: () => watchChoice(store),
    applySuggestion: (suggestion) => whenReady(store, () => applySuggestion(store, suggestion)),
    typeLine: (host, text, fault) => whenReady(store, () => typeAtCursor(store, host, text, fault)),
    undo: () =>
      isStoryExperiment(get())
        ? keepingExperiment(store, () => undoExperiment(store))
        : undoSession(store, true),
    resume: () => {
      const origin = isWatching(get()) ? get().watched?.home?.mapOrigin : null
      if (!isStoryExperiment(get())) return undoSession(store, false)
      keepingExperiment(store, () => (origin ? returnFromMap(store, origin) : resumeStory(store)))
    },
  }
}

const isStoryExperiment = (state: Store): boolean => state.experiment !== null && !hasTyped(state)

function stepStory(
  store: StoreApi<Store>,
  runs: Runs,
  find: FindScenario,
  direction: 1 | -1,
  isDirect: boolean,
): void {
  const get = store.getState
  if (showsMap(get())) return pageMap(store, direction)
  // Beyond either end of a watched fault is the map, so that a slide remote can go on through its list.
  if (isWatching(get()))
    return whenReady(store, () => {
      if (showsMap(get())) pageMap(store, direction)
      else if (!pageExperiment(store, direction)) openMap(store)
    })
  const returns = (): boolean => direction < 0 && !isDirect && returnToLeftPage(store, find)
  if (!hasStory(get()) || (isOnlyCode(get()) && get().experiment?.explanation !== null))
    return whenReady(store, () => returns() || stepOutsideStory(store, direction))
  // A slide remote cannot reach Dismiss. A notice stays if it alone offers an action.
  const { run, notice } = get()
  if (run && notice && (!notice.action || notice.sentence === LEFT_EXPERIMENT)) get().notify(null)
  // A press that skips the animation must not also skip the text.
  if (direction > 0 && !isDirect && isOnWayToStep(get())) return finishApproach(store)
  // Nor must it skip an answer whose motion was paused.
  const answerAt = get().replay?.to
  if (direction > 0 && !isDirect && answerAt && !isAnswerShown(get())) return jump(store, answerAt)
  whenReady(store, () => {
    store.setState({ ...NOTHING_SELECTED, pane: 'story' })
    if (returns() || pageExperiment(store, direction)) return
    if (!isDirect && holdsKeys(get(), direction))
      return store.setState({
        announcement: direction > 0 ? 'The end of your experiment.' : 'There is no earlier step.',
      })
    // Entries without an effect have no explanation, so the story goes on without them.
    keepingExperiment(store, () =>
      direction > 0
        ? next(store, runs)
        : back(store, isDirect ? undefined : () => returnToAnswer(store, runs)),
    )
  })
}

/**
 * Whether a key must not go beyond the user's changes, because it would discard them. Next only skips ahead in a typed
 * session. An experiment that is part of a lecture is in the lecture's link, and must not hold it up.
 */
export function holdsKeys(state: Store, direction: 1 | -1): boolean {
  if (!isChangedHere(state) || state.replay) return false
  return direction < 0 || !(hasTyped(state) || (state.lecture && state.experiment?.isLinked))
}

const isOnWayToStep = (state: Store): boolean =>
  state.replay
    ? state.approach !== null
    : typeof state.approach?.storyStep === 'number' && sideOfStep(state) === 'before'

const isAtEnd = (state: Store): boolean =>
  isRunComplete(state) && state.cursor.time >= endOf(state).time

export function openSuccessor({ lecture, successor, open, openLecture }: Store): void {
  if (lecture?.lessons[lecture.index + 1]) openLecture({ ...lecture, index: lecture.index + 1 })
  else if (successor !== null) open(successor)
}

function leaveLesson(store: StoreApi<Store>): void {
  const { lecture, successor } = store.getState()
  if (successor !== null || lecture?.lessons[lecture.index + 1]) leavePage(store, openSuccessor)
}

function answer(store: StoreApi<Store>, change: Partial<Answer>): void {
  const state = store.getState()
  const question = questionHere(state)
  if (!question || state.replay || (change.choice ?? 0) >= question.choices.length) return
  store.setState({
    answers: { ...state.answers, [question.id]: { choice: null, revealed: false, ...change } },
  })
}

/** A challenge or a counterexample has no story to return to, so its faults stay. Neither holds up a lecture. */
function stepOutsideStory(store: StoreApi<Store>, direction: 1 | -1): void {
  const state = store.getState()
  if (pageExperiment(store, direction)) return
  if (direction > 0 && state.lecture && !draftOf(state) && isAtEnd(state)) leaveLesson(store)
  else stepWithoutStory(store, direction)
}

/** One button leads through everything: steps, questions, answers and the takeaway. */
function next(store: StoreApi<Store>, runs: Runs): void {
  const { replay, approach, finished } = store.getState()
  if (finished) return leaveLesson(store)
  finishApproach(store)
  endReplay(store)
  const state = store.getState()
  // A press on a slide remote must not discard a typed session.
  if (isChangedHere(state) && hasTyped(state))
    return approach || state.experiment ? undefined : skipAhead(store)
  if (isChangedHere(state)) return leavePage(store, state.resume)
  if (!replay && questionHere(state) && sideOfStep(state) !== 'before') {
    // A press that skips the animation must not also give the answer away.
    if (!approach) startReplay(store, runs)
    return
  }
  const index = stepAhead(state)
  if (index !== null) showStep(store, index, 1)
  else if (userFaults(state).length > 0) playTo(store, endOf(state))
  else showTakeaway(store)
}

/** Next passed through the answer of a step's question, so Back does too. */
function returnToAnswer(store: StoreApi<Store>, runs: Runs): void {
  afterThisMove(store, () => {
    const state = store.getState()
    if (!state.answers[questionHere(state)?.id ?? '']?.revealed) return
    afterThisMove(store, () => finishApproach(store))
    startReplay(store, runs)
  })
}

function back(store: StoreApi<Store>, showAnswer?: () => void): void {
  if (store.getState().replay) return endReplay(store)
  const { finished, document } = store.getState()
  if (finished) showAnswer?.()
  if (finished && document?.takeaway?.picture)
    return showStep(store, stepOrder(store.getState()).at(-1) ?? 0, -1)
  if (finished) return store.setState({ finished: false })
  if (isChangedHere(store.getState())) return store.getState().undo()
  finishApproach(store)
  const state = store.getState()
  const index = sideOfStep(state) === 'after' ? currentStep(state) : adjacentStep(state, -1)
  if (index !== null && index !== currentStep(state)) showAnswer?.()
  if (index !== null) showStep(store, index, -1)
  else if (!isComposed(document)) jump(store, BEGIN)
}
