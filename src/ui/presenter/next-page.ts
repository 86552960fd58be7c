/** Finds the next page by pressing Next in a copy of the store, so that it has the run and the words that the class will see. */

import { createStore, type StoreApi } from 'zustand/vanilla'
import { shallow } from 'zustand/vanilla/shallow'
import { lessonModelOf } from '../picture/load-model.ts'
import type { AppState, Store } from '../store/app-state.ts'
import { experimentIndex, explanationHere, isExplaining } from '../store/changes/experiment.ts'
import { initialState } from '../store/initial-state.ts'
import { behaviourOf } from '../store/modes/behaviours.ts'
import { isAtTakeaway, isOnPage, placeOf } from '../store/modes/mode.ts'
import { leavesPart } from '../store/modes/story.ts'
import { secondRunOf } from '../store/pictures/step-focus.ts'
import { showExperimentStep } from '../store/playback/experiment-playback.ts'
import { finishApproach } from '../store/playback/lesson-playback.ts'
import { isReady, whenReady } from '../store/runs/when-ready.ts'
import { createAppStore } from '../store/store.ts'
import { awaitsOtherRun, showStep } from '../store/story/step-runs.ts'
import { currentStep, pageHere, sideOfStep } from '../store/story/steps.ts'

/** The page is null while it is being simulated, and if there is none. */
export const nextPage = createStore<{ readonly page: AppState | null }>(() => ({ page: null }))

// One for all pages, because a store keeps its workers.
const copy = createAppStore(() => undefined)

export function hasNextPage(state: AppState): boolean {
  if (!state.document || state.screen !== 'scenario' || state.refused !== null) return false
  if (isOnPage(state)) return !isAtTakeaway(state) && !leavesPart(state)
  if (state.mode.kind === 'map') return false
  if (placeOf(state) === 'sandbox' && state.mode.kind !== 'account') return false
  return explanationHere(state)?.steps[experimentIndex(state) + 1] !== undefined
}

/** The next page changes only with these. */
function positionOf(state: AppState): readonly unknown[] {
  if (!hasNextPage(state)) return []
  const page = isOnPage(state) ? pageHere(state) : experimentIndex(state)
  return [
    state.document,
    state.lecture,
    state.inputs,
    state.changes,
    state.mode.kind,
    explanationHere(state),
    page,
  ]
}

const isSettled = (state: Store): boolean =>
  isReady(state) && state.waiting.length === 0 && !isExplaining(state) && !awaitsOtherRun(state)

function canBeDrawn(state: Store): boolean {
  const second = secondRunOf(state)
  return state.refused === null && (!second || lessonModelOf(second) !== null)
}

function turnCopyOf(state: AppState): void {
  const fields = Object.keys(initialState()) as (keyof AppState)[]
  // A result that is still on its way would reach only the original, so the copy asks for it again.
  const results = Object.entries(state.backgroundResults).filter(([, known]) => known)
  copy.setState({
    ...Object.fromEntries(fields.map((field) => [field, state[field]])),
    backgroundResults: Object.fromEntries(results),
  })
  finishApproach(copy)
  if (!isOnPage(state)) return showExperimentStep(copy, experimentIndex(state) + 1, 'jump')
  // In a step that was paused on its way, Next would only finish that step.
  if (state.mode.kind === 'story' && sideOfStep(copy.getState()) === 'before')
    showStep(copy, currentStep(state))
  whenReady(copy, () => behaviourOf(copy.getState()).turn(copy, { direction: 1, isDirect: false }))
  whenReady(copy, () => finishApproach(copy))
}

/** Keeps `nextPage` up to date. Returns the function that stops that, and frees the copy's runs. */
export function followNextPage(store: StoreApi<Store>): () => void {
  let position: readonly unknown[] = []
  let stage: 'due' | 'turned' | 'done' = 'done'
  const advance = (): void => {
    if (stage === 'due' && isSettled(store.getState())) {
      stage = 'turned'
      turnCopyOf(store.getState())
    }
    const page = copy.getState()
    if (stage !== 'turned' || !isSettled(page) || !canBeDrawn(page)) return
    stage = 'done'
    nextPage.setState({ page })
  }
  const restart = (at: readonly unknown[]): void => {
    position = at
    stage = at.length > 0 ? 'due' : 'done'
    copy.getState().runs.stop()
    nextPage.setState({ page: null })
  }
  const onChange = (): void => {
    const now = positionOf(store.getState())
    if (!shallow(now, position)) restart(now)
    // One move changes a store several times, and only its last state is a page.
    if (stage !== 'done') queueMicrotask(advance)
  }
  const stops = [store.subscribe(onChange), copy.subscribe(onChange)]
  onChange()
  return () => {
    for (const stop of stops) stop()
    restart([])
    copy.setState(initialState())
  }
}
