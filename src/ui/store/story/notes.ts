/** The note of the step on screen, and the way to the run that answers a student's question. */

import type { StoreApi } from 'zustand/vanilla'
import type { StoryStep, StudentQuestion } from '../../../scenario/document/document.ts'
import type { AppState, Store } from '../app-state.ts'
import { applySuggestion } from '../changes/interventions.ts'
import { undoChanges } from '../changes/parameter-actions.ts'
import { isAtTakeaway, isOnPage } from '../modes/mode.ts'
import { resume } from '../modes/places.ts'
import { showText } from '../modes/story.ts'
import { whenReady } from '../runs/when-ready.ts'
import { showPage } from './pages.ts'
import { stepHere } from './steps.ts'

/** The step on screen, if it has a note. */
export function stepWithNote(state: AppState): StoryStep | undefined {
  const step = isOnPage(state) && !isAtTakeaway(state) ? stepHere(state) : undefined
  return step?.note === undefined ? undefined : step
}

/** A move that changes the run drops the moves that wait, so each is queued only after the one before it. */
function inTurn(store: StoreApi<Store>, [move, ...later]: readonly (() => void)[]): void {
  if (!move) return
  whenReady(store, () => {
    move()
    inTurn(store, later)
  })
}

/** Shows the step with the lesson's own values, or plays its suggestion from there. */
export function showAnsweringRun(
  store: StoreApi<Store>,
  { step, suggestion }: StudentQuestion,
): void {
  const asked = store.getState().document?.story.find(({ id }) => id === step)
  if (!asked) return
  const page = { step: asked.id, ...(asked.ask && !suggestion && { isAnswer: true as const }) }
  openWithOwnValues(store, page, () => suggestion && applySuggestion(store, suggestion))
}

/** Opens the card whose curve answers the takeaway's question. */
export function showAnsweringCurve(store: StoreApi<Store>): void {
  const { document, openCard } = store.getState()
  const slider = document?.takeaway?.slider
  if (slider) openWithOwnValues(store, { step: slider.step }, () => openCard(slider.switch))
}

/** The card repeats the takeaway's question at its step, until another parameter changes the premises. */
export function sliderQuestionHere(state: AppState, key: string): string | undefined {
  const slider = state.document?.takeaway?.slider
  const isHere = slider?.switch === key && isOnPage(state) && stepHere(state)?.id === slider.step
  return isHere && Object.keys(state.changes).every((each) => each === key)
    ? slider.question
    : undefined
}

function openWithOwnValues(
  store: StoreApi<Store>,
  page: Parameters<typeof showPage>[1],
  then: () => void,
): void {
  inTurn(store, [
    () => resume(store),
    () => Object.keys(store.getState().changes).length > 0 && undoChanges(store),
    () => showPage(store, page, () => showText(store)),
    then,
  ])
}
