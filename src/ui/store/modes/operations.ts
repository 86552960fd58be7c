/** The sandbox of operations: the lesson's system without its workload, which does what the user asks. */

import type { StoreApi } from 'zustand/vanilla'
import { comesToRest, restAfter } from '../../../many-runs/text/results/instants.ts'
import { type Intervention, isOpeningLine } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../app-state.ts'
import { isGivenFault } from '../changes/faults.ts'
import { withValues } from '../changes/values.ts'
import { isProtocolTab } from '../pictures/protocol-tabs.ts'
import { showResult } from '../playback/experiment-playback.ts'
import { jump } from '../playback/lesson-playback.ts'
import {
  canAdvance,
  clockOf,
  goOnFrom,
  hasClock,
  isPaused,
  setPaused,
  showConsequences,
  skipToResult,
} from '../playback/sandbox-clock.ts'
import { mainInputs } from '../story/step-runs.ts'
import { pageHere } from '../story/steps.ts'
import type { Behaviour, Turn } from './behaviour.ts'
import { changeRun } from './change-run.ts'
import { reachEdge } from './edge.ts'
import { holdsKeys, resumeStory } from './experiment.ts'
import { returnTo } from './go.ts'
import { leaveOwnPage, leavePage } from './left-pages.ts'
import { newExperiment, operationsMode, sandboxAnswerHere } from './mode.ts'
import { isReplayed, replayTargetNs, stepReplay } from './replay.ts'
import { showText } from './story.ts'

/** Opens the main run without its workload. */
export function beginOperations(store: StoreApi<Store>, along: Partial<AppState>): void {
  const state = store.getState()
  const { document } = state
  if (!document) return
  const main = { ...mainInputs(state, document), interventions: [] }
  const mode = operationsMode(newExperiment(main, pageHere(state)), false)
  const inputs = withValues(main, { ...document.byHand?.values, byHand: 'on' })
  // Start again keeps the tab that the user has chosen, and the protocol is the same as in the lesson.
  const keepsTab = hasClock(state) || isProtocolTab(state.tab)
  const tab = keepsTab ? state.tab : (document.byHand?.history ?? 'diagram')
  changeRun(store, inputs, { ...along, named: null, mode, tab }, () => goOnFrom(store, 0))
}

/** The user's actions that lie ahead of the cursor. */
export const laterActions = ({ inputs, cursor }: AppState): readonly Intervention[] =>
  inputs?.interventions.filter(({ time }) => time > cursor.time) ?? []

export function removeLaterActions(store: StoreApi<Store>): void {
  const state = store.getState()
  const later = laterActions(state)
  const interventions = state.inputs?.interventions.filter((each) => !later.includes(each))
  if (interventions && later.length > 0) state.change({ interventions })
}

/** A link forgets the order in which the entries were made, so Undo then removes the last in time. */
export function removeLastEntry(store: StoreApi<Store>): void {
  const state = store.getState()
  const { inputs } = state
  const last = inputs?.interventions.findLastIndex((each) => !isGivenFault(state, each)) ?? -1
  if (!inputs || last < 0) return
  const interventions = inputs.interventions.toSpliced(last, 1)
  const cursor = { time: inputs.interventions[last]?.time ?? 0, ordinal: -1 }
  changeRun(store, { ...inputs, interventions }, { back: null, cursor, notice: null }, () => {
    if (!hasClock(store.getState())) showResult(store)
  })
}

export const isEmptySandbox = ({ inputs }: AppState): boolean =>
  inputs?.interventions.every(isOpeningLine) ?? true

/** A scenario's last action need not be its last edit, so Undo never guesses there. */
export const canUndo = (state: AppState): boolean =>
  state.back !== null || (!state.ownScenario && !isEmptySandbox(state))

/** A program that pages back takes the user's actions back, and then reaches the lesson. False unless it has done that. */
export function leavesEmptySandbox(store: StoreApi<Store>, { direction, isDirect }: Turn): boolean {
  const state = store.getState()
  const leaves = direction < 0 && isDirect && !state.back && isEmptySandbox(state)
  if (leaves) state.resume()
  return leaves
}

/** Goes back to the user's previous action, or to the beginning. */
function goBack(store: StoreApi<Store>, turn: Turn): void {
  const state = store.getState()
  const earlier = state.inputs?.interventions.findLast(({ time }) => time < state.cursor.time)
  const time = earlier?.time ?? clockOf(state)?.readyNs ?? 0
  // The presses that lead out of the sandbox must not leave it rewound.
  const seenNs = turn.isConfirmed && state.mode.kind === 'operations' ? state.mode.seenNs : 0
  jump(store, { time: Math.max(time, seenNs), ordinal: -1 })
  if (time >= state.cursor.time) reachEdge(store, turn)
}

/** For how long after the user's last result Next follows work that never ends, such as gossip or failing elections. */
const ENDLESS_WORK_SECONDS = 30

/** Whether Next has shown all that the user's actions cause, although the clock may go on for ever. */
function hasShownAll(state: AppState): boolean {
  const { run, cursor } = state
  const clock = clockOf(state)
  if (!run || !clock || !canAdvance(state) || cursor.time >= clock.settledNs) return true
  if (comesToRest(run, clock)) return false
  const { readyNs, secondsAt } = clock
  const lastNs = restAfter(run, clock, run.inputs.interventions.at(-1)?.time ?? readyNs)
  return secondsAt(cursor.time) >= secondsAt(lastNs) + ENDLESS_WORK_SECONDS
}

/** A key also shows the last repeats of a run that ends by itself. */
const isAtEnd = (state: AppState): boolean =>
  clockOf(state)?.goesOn ? hasShownAll(state) : !canAdvance(state)

/** Undo returns to the instant of the action, and leaves the clock running or paused. After an answer, the clock is as it was. */
function undoAction(store: StoreApi<Store>): void {
  const state = store.getState()
  const { back } = state
  if (!back) return removeLastEntry(store)
  const mode =
    back.mode.kind === 'operations' && !sandboxAnswerHere(state)
      ? { ...back.mode, isPaused: isPaused(state) }
      : back.mode
  returnTo(store, back, { mode, notice: null, waiting: [] })
}

export const OPERATIONS: Behaviour = {
  // A press on a slide remote must not discard the user's work, so Next only skips ahead.
  turn(store, turn) {
    const state = store.getState()
    if (leavesEmptySandbox(store, turn)) return
    showText(store)
    if (isReplayed(state)) return stepReplay(store, turn) ? undefined : reachEdge(store, turn)
    if (turn.direction < 0) return turn.isDirect ? state.undo() : goBack(store, turn)
    if (hasShownAll(state) && leaveOwnPage(store, 1)) return
    if (hasShownAll(state) && !holdsKeys(state, turn)) leavePage(store, state.resume)
    else if (isAtEnd(state)) reachEdge(store, turn)
    else skipToResult(store)
  },
  isAtEdge: (state, turn) =>
    isReplayed(state)
      ? replayTargetNs(state, turn.direction) === undefined
      : holdsKeys(state, turn) &&
        (turn.direction > 0 ? isAtEnd(state) : state.cursor.time <= (clockOf(state)?.readyNs ?? 0)),
  play: (store) => setPaused(store, false),
  showAction(store, { shownNs, at }) {
    // A fault of a message takes effect when that was sent, but the clock does not go back for it.
    goOnFrom(store, Math.max(shownNs, at.time))
    showConsequences(store)
  },
  undo: undoAction,
  resume: (store) => resumeStory(store),
}
