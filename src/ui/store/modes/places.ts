/** Moves between the Lesson, the Sandbox and “What if?”. Each is found as it was left. */

import type { StoreApi } from 'zustand/vanilla'
import { hasSandbox } from '../../../scenario/document/by-hand.ts'
import type { AppState, Store } from '../app-state.ts'
import { offersMap } from '../changes/what-if.ts'
import { resetFor } from '../fields.ts'
import { isSameScenario, newScenario } from '../own-scenario.ts'
import { finishApproach } from '../playback/lesson-playback.ts'
import { afterRun, whenReady } from '../runs/when-ready.ts'
import { hasStory, isRound } from '../scenario.ts'
import { behaviourOf } from './behaviours.ts'
import { type Bookmark, bookmarkOf, lastBookmark } from './bookmark.ts'
import { undoBookmark } from './change-run.ts'
import { returnTo } from './go.ts'
import { openMap } from './map.ts'
import { type Place, placeOf, sandboxAnswerHere, shellMode } from './mode.ts'
import { beginOperations, isEmptySandbox } from './operations.ts'
import { actionsOf, replay } from './replay.ts'
import { beginShell, offersShell } from './shell.ts'

const ARRIVAL = resetFor('place')

/** The places that a scenario has. A challenge, a draft or a round of practice has only its own. */
export function placesHere(state: AppState): Place[] {
  const { document } = state
  if (!document || !hasStory(state) || isRound(state)) return ['lesson']
  return [
    'lesson',
    ...(hasSandbox(document) ? (['sandbox'] as const) : []),
    ...(document.exercise ? [] : (['map'] as const)),
  ]
}

export const mayVisit = (state: AppState, place: Place): boolean =>
  placesHere(state).includes(place) &&
  (place !== 'map' || placeOf(state) === 'map' || offersMap(state))

function beginSandbox(store: StoreApi<Store>, back: AppState['back']): void {
  const state = store.getState()
  // An author begins another scenario, and keeps the first. A student stays in the one that they were given.
  const ownScenario = state.ownScenario?.id ? newScenario() : state.ownScenario
  const along = { ...ARRIVAL, ...resetFor('sandbox'), back, ownScenario, waiting: state.waiting }
  if (offersShell(state)) beginShell(store, along)
  else beginOperations(store, along)
}

/** Whether the only picture at hand is still the lesson's. A line that is typed in the Lesson continues that picture. */
export function isOpeningSandbox(state: AppState): boolean {
  const { held, mode, awaitsSandbox } = state
  const isOtherRun = mode.kind === 'operations' || (mode.kind === 'shell' && isEmptySandbox(state))
  return awaitsSandbox || (isOtherRun && held !== null && placeOf(held) === 'lesson')
}

/** The scenario on screen as it was opened, which is as far as Undo leads in it. */
export function firstVersion(state: AppState): Bookmark {
  let first = bookmarkOf(state)
  while (first.back && isSameScenario(first.back.ownScenario, state.ownScenario)) first = first.back
  return first
}

/** Somebody else's scenario as its link has brought it. Null if that has no actions. */
export function givenScenario(state: AppState): Bookmark | null {
  const first = state.ownScenario && !state.ownScenario.id ? firstVersion(state) : null
  return first && actionsOf(first).length > 0 ? first : null
}

function replayGiven(store: StoreApi<Store>, given: Bookmark): void {
  const state = store.getState()
  const back = given.inputs === state.inputs ? state.back : undoBookmark(state)
  const mode = given.mode.kind === 'operations' ? given.mode : shellMode(null)
  returnTo(store, given, { ...ARRIVAL, ...resetFor('sandbox'), mode, back })
  afterRun(store, () => replay(store))
}

/** Empties the sandbox, but leaves a student the actions that they were given. Undo brings its contents back. */
export function startAgain(store: StoreApi<Store>): void {
  // An answer's values are not the user's, so it is their own session that starts again.
  const { back } = store.getState()
  if (back && sandboxAnswerHere(store.getState())) returnTo(store, back)
  const given = givenScenario(store.getState())
  if (given) return replayGiven(store, given)
  const isKept = store.getState().ownScenario?.id !== undefined
  beginSandbox(store, undoBookmark(store.getState()))
  const sentence = 'This is a new scenario. The last one is in the gallery, and Undo returns to it.'
  store.setState(
    isKept
      ? { notice: { sentence, isBrief: true } }
      : { announcement: 'The Sandbox starts again.' },
  )
}

/** Returns to a fault that was being watched, if its map was opened from the run that is on screen again. */
function returnToWatched(store: StoreApi<Store>): boolean {
  const state = store.getState()
  const last = lastBookmark(state, (each) => placeOf(each) === 'map')
  const map = last?.mode.kind === 'watch' && placeOf(state) !== 'map' ? last.back : null
  if (!last || !map || map.back?.inputs !== state.inputs) return false
  returnTo(store, last, { ...ARRIVAL, back: { ...map, back: bookmarkOf(state) } })
  return true
}

/** The run is ready. */
export function visit(store: StoreApi<Store>, place: Place): void {
  if (!mayVisit(store.getState(), place)) return
  if (place === 'map') return returnToWatched(store) ? undefined : openMap(store)
  const { mode, back } = store.getState()
  // After a link to a watched fault, the mapped run has no bookmark until the map has been shown.
  if (mode.kind === 'watch' && !back) {
    openMap(store)
    return whenReady(store, () => visit(store, place))
  }
  if (placeOf(store.getState()) === place) return store.setState(ARRIVAL)
  finishApproach(store)
  const state = store.getState()
  const bookmark = lastBookmark(state, (each) => placeOf(each) === place)
  if (bookmark) return returnTo(store, bookmark, ARRIVAL)
  if (place === 'sandbox') return beginSandbox(store, null)
  store.setState(ARRIVAL)
  behaviourOf(state).resume(store)
}

/** Shows the lesson's own run, where the user left it. */
export function resume(store: StoreApi<Store>): void {
  const state = store.getState()
  const bookmark = lastBookmark(state, (each) => placeOf(each) === 'lesson')
  if (bookmark && placeOf(state) !== 'lesson') returnTo(store, bookmark, ARRIVAL)
  behaviourOf(store.getState()).resume(store)
}
