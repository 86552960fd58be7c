/** The sandbox of operations: the lesson's system without its workload, which does what the user asks. */

import type { StoreApi } from 'zustand/vanilla'
import { type Intervention, isTyped } from '../../../trace/run-inputs.ts'
import type { AppState, Store } from '../app-state.ts'
import { isGivenFault } from '../changes/faults.ts'
import { withValues } from '../changes/values.ts'
import { showExperimentStep, showResult } from '../playback/experiment-playback.ts'
import { jump } from '../playback/lesson-playback.ts'
import { mainInputs } from '../story/step-runs.ts'
import { pageHere } from '../story/steps.ts'
import type { Behaviour, Turn } from './behaviour.ts'
import { changeRun } from './change-run.ts'
import { EXPERIMENT, resumeStory, undoToBookmark } from './experiment.ts'
import { updateMode } from './go.ts'
import { experimentHere, newExperiment } from './mode.ts'

export const offersOperations = ({ document }: AppState): boolean =>
  document?.switches.some((each) => each.key === 'byHand' && each.default === 'off') ?? false

/** Opens the main run without its workload. */
export function beginOperations(store: StoreApi<Store>, along: Partial<AppState>): void {
  const state = store.getState()
  const { document } = state
  if (!document) return
  const main = { ...mainInputs(state, document), interventions: [] }
  const experiment = newExperiment(main, pageHere(state))
  changeRun(
    store,
    withValues(main, { ...document.byHand?.values, byHand: 'on' }),
    { ...along, named: null, mode: { kind: 'operations', experiment, stays: false } },
    () => showResult(store),
  )
}

export const staysHere = ({ mode }: AppState): boolean => mode.kind === 'operations' && mode.stays

export function setStays(store: StoreApi<Store>, stays: boolean): void {
  updateMode(store, (mode) => (mode.kind === 'operations' ? { ...mode, stays } : mode))
}

/** Plays to the next wait, or from a wait to the result. */
export function playOn(store: StoreApi<Store>): void {
  const state = store.getState()
  setStays(store, false)
  showResult(store, state.cursor)
  const { approach, cursor } = store.getState()
  if ((approach?.to ?? cursor).time > state.cursor.time) return
  showExperimentStep(store, (experimentHere(state)?.explanation?.steps.length ?? 0) - 1, 'play')
}

/** A link forgets the order in which the entries were made, so Undo then removes the last in time. */
export function removeLastEntry(store: StoreApi<Store>): void {
  const state = store.getState()
  const { inputs } = state
  const last = inputs?.interventions.findLastIndex((each) => !isGivenFault(state, each)) ?? -1
  if (!inputs || last < 0) return
  const interventions = inputs.interventions.toSpliced(last, 1)
  const cursor = { time: inputs.interventions[last]?.time ?? 0, ordinal: -1 }
  changeRun(store, { ...inputs, interventions }, { back: null, cursor, notice: null }, () =>
    showResult(store),
  )
}

/** A scenario types its own commands until the user's first line, so an empty shell sandbox begins with an empty line. */
export const isOpeningLine = (line: Intervention): boolean =>
  isTyped(line) && line.time === 0 && line.text === ''

export const isEmptySandbox = ({ inputs }: AppState): boolean =>
  inputs?.interventions.every(isOpeningLine) ?? true

/** A program that pages back takes the user's actions back, and then reaches the lesson. False unless it has done that. */
export function leavesEmptySandbox(store: StoreApi<Store>, { direction, isDirect }: Turn): boolean {
  const state = store.getState()
  const leaves = direction < 0 && isDirect && !state.back && isEmptySandbox(state)
  if (leaves) state.resume()
  return leaves
}

export const OPERATIONS: Behaviour = {
  turn: (store, turn) => leavesEmptySandbox(store, turn) || EXPERIMENT.turn(store, turn),
  isAtEdge: EXPERIMENT.isAtEdge,
  play: EXPERIMENT.play,
  showAction(store, { at, shownNs }) {
    if (staysHere(store.getState())) jump(store, { time: shownNs, ordinal: -1 })
    else if (!showResult(store, at)) jump(store, at)
  },
  undo(store) {
    const stays = staysHere(store.getState())
    if (!undoToBookmark(store)) removeLastEntry(store)
    setStays(store, stays)
  },
  resume: (store) => resumeStory(store),
}
