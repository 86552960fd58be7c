/** The store's actions whose meaning depends on the mode. */

import type { StoreApi } from 'zustand/vanilla'
import type { AppActions } from '../app-actions.ts'
import type { Answer, Store } from '../app-state.ts'
import { editIntervention } from '../changes/by-hand.ts'
import { applySuggestion, injectFault, revisedBy, withinRules } from '../changes/interventions.ts'
import { setParameter } from '../changes/parameter-actions.ts'
import { undoForRedo } from '../changes/redo.ts'
import { typeAtCursor } from '../changes/typing.ts'
import { announcingUndo } from '../changes/undone.ts'
import { leaveTo } from '../inside/entering.ts'
import { finishApproach } from '../playback/lesson-playback.ts'
import { followsClock, isRunning, setPaused } from '../playback/sandbox-clock.ts'
import { whenReady } from '../runs/when-ready.ts'
import { codeCoversPage, codeHidesPage } from '../scenario.ts'
import { isAsking, questionHere } from '../story/questions.ts'
import { leaveAnswer, showAnswer } from './answer.ts'
import type { Turn } from './behaviour.ts'
import { behaviourOf } from './behaviours.ts'
import { changeRun } from './change-run.ts'
import { offersToLeave } from './edge.ts'
import { LEFT_EXPERIMENT } from './experiment.ts'
import { returnToLeftPage } from './left-pages.ts'
import { closeMap, watchChoice } from './map.ts'
import { answerHere } from './mode.ts'
import { resume, visit } from './places.ts'
import { closeRulesOfRound, skipMotion } from './story.ts'

type ModeActions = Pick<AppActions, 'storyStep' | 'play' | 'undo' | 'resume' | 'visit'> &
  Pick<AppActions, 'choose' | 'guess' | 'reveal' | 'watchChoice' | 'setPane' | 'listSuggestions'> &
  Pick<AppActions, 'change' | 'intervene' | 'removeIntervention' | 'setParameter'> &
  Pick<AppActions, 'applySuggestion' | 'typeLine' | 'openCard'>

export function modeActions(store: StoreApi<Store>): ModeActions {
  const get = store.getState
  /** For a move that starts from the page or the present, and not from the instant inside a level. */
  const fromOutside = (move: () => void): void =>
    whenReady(store, () => {
      leaveTo(store, null)
      move()
    })
  return {
    storyStep: (direction, isDirect = false, isHurried = false) =>
      turnPage(store, {
        direction,
        isDirect,
        isHurried,
        isConfirmed: offersToLeave(get(), direction),
      }),
    play: (on = !isRunning(get())) => (on ? behaviourOf(get()).play(store) : pause(store)),
    undo: () =>
      announcingUndo(store, () => undoForRedo(store, () => behaviourOf(get()).undo(store))),
    resume: () => resume(store),
    // The Sandbox keeps its open level while the user visits the Lesson.
    visit: (place) =>
      place === 'lesson'
        ? whenReady(store, () => visit(store, place))
        : fromOutside(() => visit(store, place)),
    choose: (choice) => showHiddenQuestion(store) || answer(store, { choice }),
    guess: (guess) => answer(store, { guess }),
    reveal: () =>
      showHiddenQuestion(store) ||
      fromOutside(() => {
        closeRulesOfRound(store)
        showAnswer(store)
      }),
    watchChoice: () => watchChoice(store),
    setPane: (pane) => {
      // These three speak of what the level shows.
      if (pane !== 'story' && pane !== 'events' && pane !== 'why') leaveTo(store, null)
      finishApproach(store)
      closeMap(store)
      // The parameters to change are the story's, not those that a question fixed.
      if (pane === 'parameters') leaveAnswer(store)
      store.setState({ pane, dialog: null, playing: false, listsSuggestions: false })
    },
    openCard: (card) => {
      get().setPane('parameters')
      store.setState({ card })
    },
    listSuggestions: (listsSuggestions) => {
      if (listsSuggestions) leaveTo(store, null)
      // A command goes on while the user reads the list.
      if (get().mode.kind !== 'shell' || get().pane !== 'story') get().setPane('story')
      store.setState({ listsSuggestions, selection: null })
    },
    change: (changes) => {
      const { inputs } = get()
      if (inputs) changeRun(store, { ...inputs, ...changes })
    },
    intervene: (fault, replaced, first) =>
      withinRules(store, () =>
        injectFault(store, fault, [], replaced ?? revisedBy(store.getState(), fault), first),
      )(fault),
    removeIntervention: (index) => editIntervention(store, index),
    setParameter: (key, value) => setParameter(store, key, value),
    applySuggestion: (suggestion) => fromOutside(() => applySuggestion(store, suggestion)),
    typeLine: (host, text, fault) => whenReady(store, () => typeAtCursor(store, host, text, fault)),
  }
}

function pause(store: StoreApi<Store>): void {
  if (followsClock(store.getState())) setPaused(store, true, true)
  else store.setState({ playing: false, approach: null })
}

/** Closes the code if it hides an open question, so that nobody answers one unseen. Returns whether it did. */
function showHiddenQuestion(store: StoreApi<Store>): boolean {
  const state = store.getState()
  const isHidden = codeHidesPage(state) && isAsking(state) && !answerHere(state)
  if (isHidden) store.setState({ code: false })
  return isHidden
}

function turnPage(store: StoreApi<Store>, turn: Turn): void {
  const { run, notice, notify, enlargement, enlarge } = store.getState()
  if (enlargement) enlarge(null)
  // A slide remote cannot reach Dismiss. A notice stays if it alone offers an action.
  if (run && notice && (!notice.action || notice.sentence === LEFT_EXPERIMENT)) notify(null)
  // The class must not miss a caption or a question, so this press only brings the text back.
  if (!turn.isDirect && codeCoversPage(store.getState())) return store.setState({ code: false })
  if (turn.direction > 0 && !turn.isDirect && showHiddenQuestion(store)) return
  const isOnLesson = !turn.isDirect && store.getState().inside === null
  if (turn.direction > 0 && isOnLesson && skipMotion(store)) return
  // A press that waits for a run belongs to the mode in which its turn comes.
  whenReady(store, () => {
    if (turn.direction < 0 && isOnLesson && returnToLeftPage(store)) return
    behaviourOf(store.getState()).turn(store, turn)
  })
}

function answer(store: StoreApi<Store>, change: Partial<Answer>): void {
  const state = store.getState()
  const question = questionHere(state)
  if (
    !question ||
    answerHere(state) ||
    state.inside ||
    (change.choice ?? 0) >= question.choices.length
  )
    return
  const given = {
    choice: null,
    revealed: false,
    first: state.answers[question.id]?.first,
    ...change,
  }
  store.setState({ answers: { ...state.answers, [question.id]: given } })
}
