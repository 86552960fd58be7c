/** The mode of a step's run with the user's faults or values: how it is paged, taken back and left. */

import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../../analysis/cursors.ts'
import type { Demonstration } from '../../../sharing/links/state.ts'
import type { AppState, Store } from '../app-state.ts'
import { demonstrate } from '../changes/demonstration.ts'
import { explanationHere } from '../changes/experiment.ts'
import { isChangedHere } from '../changes/faults.ts'
import { endPassingValues } from '../changes/passing-values.ts'
import { differingValues, withoutValues, withValues } from '../changes/values.ts'
import { unfoldedInStory } from '../pictures/history-fold.ts'
import {
  canPageExperiment,
  pageExperiment,
  playExperiment,
  playExplanation,
  playOperation,
  showResult,
} from '../playback/experiment-playback.ts'
import { jump } from '../playback/lesson-playback.ts'
import { playRun } from '../playback/run-playback.ts'
import { afterRun, whenReady } from '../runs/when-ready.ts'
import { isOnOwnPage } from '../story/lecture-part.ts'
import { returnToPage } from '../story/step-runs.ts'
import type { Behaviour, Turn } from './behaviour.ts'
import { type Bookmark, lastBookmark } from './bookmark.ts'
import { changeRun } from './change-run.ts'
import { reachEdge } from './edge.ts'
import { returnTo } from './go.ts'
import { leavePage } from './left-pages.ts'
import { demonstrationHere, experimentHere, STORY } from './mode.ts'
import { modeAfter } from './recognise.ts'
import { STEPS, showText } from './story.ts'

export const LEFT_EXPERIMENT = 'You have left your experiment.'

/** The experiment that the user left last. */
export const leftExperiment = (state: AppState): Bookmark | undefined =>
  lastBookmark(state, ({ mode }) => mode.kind === 'experiment')

export function returnToExperiment(store: StoreApi<Store>, bookmark: Bookmark): void {
  returnTo(store, bookmark, { pane: 'story', notice: null, listsSuggestions: false, waiting: [] })
}

export function offerReturn(store: StoreApi<Store>, bookmark: Bookmark): void {
  const action = {
    label: 'Back to your experiment',
    run: () => returnToExperiment(store, bookmark),
  }
  store.setState({ notice: { sentence: LEFT_EXPERIMENT, action } })
}

/** Calls `act`, and offers to return to the experiment if that has left it for the story. */
function offeringReturn(store: StoreApi<Store>, act: () => void): void {
  const isOwn = !demonstrationHere(store.getState())
  act()
  whenReady(store, () => {
    const state = store.getState()
    const bookmark = leftExperiment(state)
    if (isOwn && bookmark && !experimentHere(state)) offerReturn(store, bookmark)
  })
}

/** Removes the user's faults and tried values. Those that stay through the steps are kept, except for the `dropped` ones. */
export function resumeStory(store: StoreApi<Store>, dropped: readonly string[] = []): void {
  const state = store.getState()
  const experiment = experimentHere(state)
  if (!experiment) return
  const { baseline, page } = experiment
  const kept = withoutValues(state, dropped)
  const inputs = state.named === null ? withValues(baseline, kept.changes) : baseline
  const fault = state.inputs?.interventions.find((each) => !baseline.interventions.includes(each))
  changeRun(store, inputs, {
    ...kept,
    ...modeAfter({ ...state, ...kept, mode: STORY }, inputs),
    back: null,
    unfolded: unfoldedInStory(state),
    cursor: fault ? { time: fault.time, ordinal: -1 } : BEGIN,
    selection: null,
    notice: null,
  })
  returnToPage(store, page)
}

/** Returns to the run before the latest change, at its result. False if there is no bookmark, as after a link. */
export function undoToBookmark(store: StoreApi<Store>): boolean {
  const { back } = store.getState()
  if (!back) return false
  returnTo(store, back, { notice: null, waiting: [] })
  if (back.mode.kind !== 'map') afterRun(store, () => showResult(store))
  return true
}

/** Takes back the latest change. Without a bookmark, it takes back the whole experiment. */
export function undoExperiment(store: StoreApi<Store>): void {
  const state = store.getState()
  const { document, inputs } = state
  const baseline = experimentHere(state)?.baseline
  if (!document || !inputs || !baseline || undoToBookmark(store)) return
  resumeStory(store, Object.keys(differingValues(document, inputs, baseline)))
}

/** A key must not discard the user's changes. An experiment that is in a lecture's link must not hold the lecture up. */
export function holdsKeys(state: Store, { direction, isDirect }: Turn): boolean {
  const isLectured = state.lecture !== null && experimentHere(state)?.isLinked
  return !isDirect && (direction < 0 || !isLectured)
}

/** After the harm, Next plays the same faults with the rule in force. */
function nextDemonstration(state: AppState, { direction, isDirect }: Turn): Demonstration | null {
  const shown = demonstrationHere(state)
  return shown?.kind === 'without' && direction > 0 && !isDirect ? { ...shown, kind: 'with' } : null
}

export const EXPERIMENT: Behaviour = {
  turn(store, turn) {
    const state = store.getState()
    // If the run cannot be explained, the story stays on screen, and goes on without the changes.
    if (!isChangedHere(state)) return offeringReturn(store, () => STEPS.turn(store, turn))
    showText(store)
    if (pageExperiment(store, turn.direction)) return
    const next = nextDemonstration(state, turn)
    if (next) demonstrate(store, next)
    else if (holdsKeys(state, turn) || isOnOwnPage(state)) reachEdge(store, turn)
    else if (turn.direction > 0) leavePage(store, state.resume)
    else state.undo()
  },
  isAtEdge: (state, turn) =>
    isChangedHere(state)
      ? holdsKeys(state, turn) &&
        !canPageExperiment(state, turn.direction) &&
        !nextDemonstration(state, turn)
      : STEPS.isAtEdge(state, turn),
  play: (store) => playExplanation(store) || playRun(store),
  showAction(store, { at }) {
    if (!explanationHere(store.getState())) jump(store, at)
    else if (!playOperation(store, at)) playExperiment(store, at)
  },
  undo: (store) => offeringReturn(store, () => undoExperiment(store)),
  resume: (store) => offeringReturn(store, () => endPassingValues(store) || resumeStory(store)),
}
