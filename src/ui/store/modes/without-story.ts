/** The modes that have no story to return to: a challenge, a teacher's draft, and code by itself. Their faults stay. */

import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../../analysis/steps.ts'
import type { Store } from '../app-state.ts'
import { isByHandHere } from '../changes/by-hand.ts'
import { givenFaults, hasTyped } from '../changes/faults.ts'
import { pageExperiment } from '../playback/experiment-playback.ts'
import { endOf, jump } from '../playback/lesson-playback.ts'
import { draftOf } from '../scenario.ts'
import type { Behaviour } from './behaviour.ts'
import { changeRun } from './change-run.ts'
import { EXPERIMENT, undoExperiment } from './experiment.ts'
import { leaveLesson } from './left-pages.ts'
import { experimentHere } from './mode.ts'
import { OPERATIONS } from './operations.ts'
import { SHELL } from './shell.ts'

/** Goes to the adjacent step of a draft, or else to an end of the run. */
function moveAlong(store: StoreApi<Store>, direction: 1 | -1): void {
  const state = store.getState()
  const [next] = (draftOf(state)?.steps ?? [])
    .map(({ time }, index) => ({ time, index, ahead: (time - state.cursor.time) * direction }))
    .filter(({ ahead }) => ahead > 0)
    .sort((a, b) => a.ahead - b.ahead)
  if (next) jump(store, { time: next.time, ordinal: -1 }, next.index)
  else jump(store, direction > 0 ? endOf(state) : BEGIN)
}

const isAtEnd = (state: Store): boolean => state.cursor.time >= endOf(state).time

/** A challenge or a draft may be about typed commands or operations, which then play as they do in the sandbox. */
const likeRun = (state: Store): Behaviour =>
  hasTyped(state) ? SHELL : isByHandHere(state) ? OPERATIONS : EXPERIMENT

export const WITHOUT_STORY: Behaviour = {
  turn(store, { direction }) {
    const state = store.getState()
    if (pageExperiment(store, direction)) return
    // Neither a challenge nor a counterexample holds up a lecture.
    if (direction > 0 && state.lecture && !draftOf(state) && isAtEnd(state)) leaveLesson(store)
    else moveAlong(store, direction)
  },
  isAtEdge: (state, { direction }) => (direction > 0 ? isAtEnd(state) : state.cursor.time === 0),
  play: EXPERIMENT.play,
  showAction: (store, action) => likeRun(store.getState()).showAction(store, action),
  undo(store) {
    const state = store.getState()
    if (likeRun(state) === EXPERIMENT && experimentHere(state)) undoExperiment(store)
    else (hasTyped(state) ? SHELL : OPERATIONS).undo(store)
  },
  resume(store) {
    const state = store.getState()
    if (state.inputs)
      changeRun(store, { ...state.inputs, interventions: givenFaults(state) }, { notice: null })
  },
}
