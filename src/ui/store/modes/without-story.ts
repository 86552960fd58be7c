/** The modes that have no story to return to: a challenge, a teacher's draft, and code by itself. Their faults stay. */

import { BEGIN } from '../../../analysis/cursors.ts'
import type { Store } from '../app-state.ts'
import { isByHandHere } from '../changes/by-hand.ts'
import { givenFaults, hasTyped } from '../changes/faults.ts'
import { pageExperiment, showResult } from '../playback/experiment-playback.ts'
import { endOf, jump } from '../playback/lesson-playback.ts'
import { draftOf } from '../scenario.ts'
import type { Behaviour } from './behaviour.ts'
import { changeRun } from './change-run.ts'
import { EXPERIMENT, undoExperiment, undoToBookmark } from './experiment.ts'
import { leaveLesson, openPartBeside } from './left-pages.ts'
import { experimentHere } from './mode.ts'
import { removeLastEntry } from './operations.ts'
import { SHELL } from './shell.ts'

const isAtEnd = (state: Store): boolean => state.cursor.time >= endOf(state).time

export const WITHOUT_STORY: Behaviour = {
  turn(store, { direction }) {
    const state = store.getState()
    if (pageExperiment(store, direction)) return
    // Neither a challenge nor a counterexample holds up a lecture.
    const isInLecture = state.lecture && !draftOf(state)
    if (isInLecture && direction > 0 && isAtEnd(state)) leaveLesson(store)
    else if (isInLecture && direction < 0 && state.cursor.time === 0) openPartBeside(state, -1)
    else jump(store, direction > 0 ? endOf(state) : BEGIN)
  },
  isAtEdge: (state, { direction }) => (direction > 0 ? isAtEnd(state) : state.cursor.time === 0),
  play: EXPERIMENT.play,
  // A challenge or a draft may be about typed commands, or about operations, each of which plays to its result.
  showAction(store, action) {
    const state = store.getState()
    if (hasTyped(state)) SHELL.showAction(store, action)
    else if (!isByHandHere(state)) EXPERIMENT.showAction(store, action)
    else if (!showResult(store, action.at)) jump(store, action.at)
  },
  undo(store) {
    const state = store.getState()
    if (hasTyped(state)) SHELL.undo(store)
    else if (experimentHere(state) && !isByHandHere(state)) undoExperiment(store)
    else if (!undoToBookmark(store)) removeLastEntry(store)
  },
  resume(store) {
    const state = store.getState()
    if (state.inputs)
      changeRun(store, { ...state.inputs, interventions: givenFaults(state) }, { notice: null })
  },
}
