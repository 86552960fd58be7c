/** Finds the next page by pressing Next in a copy of the store, so that it has the run and the words that the class will see. */

import { createStore, type StoreApi } from 'zustand/vanilla'
import { shallow } from 'zustand/vanilla/shallow'
import type { LecturePart } from '../../../sharing/links/lecture.ts'
import { adjacentPart, linkOfPart } from '../../../sharing/links/lecture-pages.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { findScenario } from '../../site/loading/library.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { experimentIndex, explanationHere, isExplaining } from '../../store/changes/experiment.ts'
import { initialState } from '../../store/initial-state.ts'
import { readLink } from '../../store/links/link.ts'
import { behaviourOf } from '../../store/modes/behaviours.ts'
import { isAtTakeaway, isOnPage, placeOf } from '../../store/modes/mode.ts'
import { isLastPageOfPart } from '../../store/modes/story.ts'
import { secondRunOf } from '../../store/pictures/step-focus.ts'
import { showExperimentStep } from '../../store/playback/experiment-playback.ts'
import { finishApproach } from '../../store/playback/lesson-playback.ts'
import { isReady, whenReady } from '../../store/runs/when-ready.ts'
import { createAppStore } from '../../store/store.ts'
import { isOnOwnPage, isOwnPage, partBeside } from '../../store/story/lecture-part.ts'
import { awaitsOtherRun, showStep } from '../../store/story/step-runs.ts'
import { currentStep, pageHere, sideOfStep } from '../../store/story/steps.ts'

interface NextPage {
  /** Null while it is being simulated, and if there is none. */
  readonly page: AppState | null
  /** Whether its link cannot be opened, or its run is refused. */
  readonly hasFailed: boolean
}

export const nextPage = createStore<NextPage>(() => ({ page: null, hasFailed: false }))

// One for all pages, because a store keeps its workers.
const copy = createAppStore(findScenario)

function hasNextPageInPart(state: AppState): boolean {
  if (isOnPage(state)) return !isAtTakeaway(state) && !isLastPageOfPart(state)
  if (state.mode.kind === 'map') return false
  if (placeOf(state) === 'sandbox' && state.mode.kind !== 'account') return false
  return explanationHere(state)?.steps[experimentIndex(state) + 1] !== undefined
}

/** The lecture's part that Next opens. An own page has no picture here, because it may be a map or a running Sandbox. */
function partAhead(state: AppState): LecturePart | undefined {
  const isLeft = isOnPage(state) || (isOnOwnPage(state) && state.mode.kind !== 'map')
  const part = isLeft && !hasNextPageInPart(state) ? partBeside(state, 1) : undefined
  return isOwnPage(part) ? undefined : part
}

export function hasNextPage(state: AppState): boolean {
  if (!state.document || state.screen !== 'scenario' || state.refused !== null) return false
  return hasNextPageInPart(state) || partAhead(state) !== undefined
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
  return !second || lessonModelOf(second) !== null
}

function copyFrom(state: AppState): void {
  const fields = Object.keys(initialState()) as (keyof AppState)[]
  // A result that is still on its way would reach only the original, so the copy asks for it again.
  const results = Object.entries(state.backgroundResults).filter(([, known]) => known)
  copy.setState({
    ...Object.fromEntries(fields.map((field) => [field, state[field]])),
    backgroundResults: Object.fromEntries(results),
  })
  finishApproach(copy)
}

function turnCopyOf(state: AppState): void {
  copyFrom(state)
  if (!isOnPage(state)) return showExperimentStep(copy, experimentIndex(state) + 1, 'jump')
  // In a step that was paused on its way, Next would only finish that step.
  if (state.mode.kind === 'story' && sideOfStep(copy.getState()) === 'before')
    showStep(copy, currentStep(state))
  whenReady(copy, () => behaviourOf(copy.getState()).turn(copy, { direction: 1, isDirect: false }))
  whenReady(copy, () => finishApproach(copy))
}

/** False if the part cannot be opened. The copy stays as it is if the page has moved on while the part's lesson was loading. */
async function openInCopy(
  state: AppState,
  part: LecturePart,
  isWanted: () => boolean,
): Promise<boolean> {
  const read = await readLink(linkOfPart(part), findScenario)
  if (!read.ok || !state.lecture || !isWanted()) return false
  copyFrom(state)
  await copy.getState().openLecture({ ...state.lecture, index: adjacentPart(state.lecture, 1) })
  whenReady(copy, () => finishApproach(copy))
  return true
}

/** Keeps `nextPage` up to date. Returns the function that stops that, and frees the copy's runs. */
export function followNextPage(store: StoreApi<Store>): () => void {
  let position: readonly unknown[] = []
  let stage: 'due' | 'loading' | 'turned' | 'done' = 'done'
  const finish = (page: AppState | null): void => {
    stage = 'done'
    nextPage.setState({ page, hasFailed: page === null })
  }
  const turn = async (state: AppState): Promise<void> => {
    const [part, from] = [partAhead(state), position]
    stage = part ? 'loading' : 'turned'
    if (!part) return turnCopyOf(state)
    const isOpen = await openInCopy(state, part, () => position === from)
    if (position !== from) return
    if (!isOpen) return finish(null)
    stage = 'turned'
    advance()
  }
  const advance = (): void => {
    if (stage === 'due' && isSettled(store.getState())) void turn(store.getState())
    if (stage !== 'turned') return
    const page = copy.getState()
    if (page.refused !== null) finish(null)
    else if (isSettled(page) && canBeDrawn(page)) finish(page)
  }
  const restart = (at: readonly unknown[]): void => {
    position = at
    stage = at.length > 0 ? 'due' : 'done'
    copy.getState().runs.stop()
    nextPage.setState({ page: null, hasFailed: false })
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
