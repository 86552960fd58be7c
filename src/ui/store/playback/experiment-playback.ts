/** Plays an explanation, and pages through its steps. */

import type { StoreApi } from 'zustand/vanilla'
import { compareCursors } from '../../../analysis/cursors.ts'
import { waitsAt } from '../../../analysis/lesson/waiting.ts'
import { readyNs } from '../../../scenario/document/by-hand.ts'
import { isByHand, isCall } from '../../../simulation/trace/calls.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { Store } from '../app-state.ts'
import { experimentIndex, explanationHere, isAtResult, isRevealed } from '../changes/experiment.ts'
import { userFaults } from '../changes/faults.ts'
import { resetFor } from '../fields.ts'
import { updateExperiment } from '../modes/go.ts'
import { experimentHere } from '../modes/mode.ts'
import { returnToPage } from '../story/step-runs.ts'
import {
  finishApproach,
  jump,
  playTo,
  prefersNoAnimation,
  readingSeconds,
} from './lesson-playback.ts'

/** `play` stops at the step; `play on` continues to the result, and pauses at each step for its text to be read. */
export type Motion = 'jump' | 'play' | 'play on'

export function showExperimentStep(store: StoreApi<Store>, index: number, motion: Motion): void {
  const state = store.getState()
  const { cursor } = state
  const experiment = experimentHere(state)
  const steps = experiment?.explanation?.steps ?? []
  const step = steps[index]
  if (!experiment || !step) return
  const playsOn = motion === 'play on' && index < steps.length - 1
  // A counterexample may have hundreds of folded steps, so playback passes over them.
  if (playsOn && step.causes[index]?.isFolded) {
    const listed = steps.findIndex(({ causes }, i) => i > index && !causes[i]?.isFolded)
    return showExperimentStep(store, listed, motion)
  }
  if (playsOn && prefersNoAnimation()) return showExperimentStep(store, steps.length - 1, 'jump')
  const { to, first } = step.picture
  const from = first && compareCursors(cursor, first) < 0 ? first : cursor
  updateExperiment(store, { step: index, isRevealed: false })
  store.setState(resetFor('page'))
  if (motion === 'jump') return jump(store, to)
  if (!playsOn) return playTo(store, to, null, from)
  const next = {
    seconds: readingSeconds(step),
    move: () => showExperimentStep(store, index + 1, 'play on'),
  }
  playTo(store, to, null, from, next)
}

/** Explain opens with the result. A class begins on the first page, so that it can predict. */
export function showOpeningPage(store: StoreApi<Store>): void {
  const state = store.getState()
  const count = explanationHere(state)?.steps.length ?? 0
  showExperimentStep(store, state.presenting ? 0 : count - 1, 'jump')
}

/** An experiment on top of an earlier one skips the steps before `from`, which the user has seen. */
function firstStep(state: Store, from: Cursor | null): number {
  const isOnTop = from && state.back && experimentHere(state.back)?.explanation
  const steps = experimentHere(state)?.explanation?.steps ?? []
  return isOnTop ? steps.findIndex(({ picture }) => picture.to.time >= from.time) : 0
}

/** Plays the experiment that has just been requested. A presentation waits at its first step, so that the class can predict. */
export function playExperiment(
  store: StoreApi<Store>,
  from: Cursor | null,
  index = firstStep(store.getState(), from),
): void {
  const state = store.getState()
  const experiment = experimentHere(state)
  const steps = experiment?.explanation?.steps ?? []
  const { picture } = steps.at(index) ?? {}
  if (!picture) return returnToPage(store, experiment?.page)
  store.setState({ cursor: from ?? picture.first ?? picture.to })
  const motion = state.presenting ? 'play' : 'play on'
  showExperimentStep(store, index < 0 ? steps.length - 1 : index, motion)
}

/**
 * An operation in a lesson's run plays only until it is done, because its timeouts must not pass before the user can
 * ask for the next. False if the latest action is none, or if no decision follows it.
 */
export function playOperation(store: StoreApi<Store>, at: Cursor): boolean {
  const state = store.getState()
  const model = lessonModelOf(state.run)
  const call = userFaults(state).findLast(({ time }) => time === at.time)
  const steps = explanationHere(state)?.steps ?? []
  if (!model || !call || !isCall(call)) return false
  const { trace } = model
  const operation = model
    .work()
    .operations.find(
      ({ host, start, isShared }) =>
        !isShared && trace.nameOf(host) === call.target && trace.time(start) >= call.time,
    )
  if (!operation || operation.end === NONE) return false
  const doneNs = trace.time(operation.end)
  const goesOn = steps.at(-1)?.causes.some((cause) => trace.time(cause.at) > doneNs) ?? false
  if (goesOn) playTo(store, { time: doneNs, ordinal: -1 }, null, at)
  return goesOn
}

/** Plays on to the result. False if there is no explanation, or the cursor is at its result. */
export function playExplanation(store: StoreApi<Store>): boolean {
  const state = store.getState()
  const isAhead = explanationHere(state) !== null && !isAtResult(state)
  if (isAhead) showExperimentStep(store, experimentIndex(state), 'play on')
  return isAhead
}

/** Goes to an event of the experiment. A result that the user has seen stays, so that the list does not shrink under the pointer. */
export function showEvent(store: StoreApi<Store>, record: RecordIndex): void {
  const state = store.getState()
  const { run } = state
  if (!experimentHere(state) || !run) return
  updateExperiment(store, { isRevealed: isRevealed(state) })
  store.setState({ menu: null })
  jump(store, { time: run.trace.time(record), ordinal: -1 })
}

/** The step to which Next or Back leads. A cursor beside its step first goes to that step. */
function adjacentIndex(state: Store, direction: 1 | -1): number {
  const here = experimentIndex(state)
  const to = explanationHere(state)?.steps[here]?.picture.to
  const offset = to ? compareCursors(state.approach?.to ?? state.cursor, to) : 0
  return offset * direction < 0 ? here : here + direction
}

export const canPageExperiment = (state: Store, direction: 1 | -1): boolean =>
  explanationHere(state)?.steps[adjacentIndex(state, direction)] !== undefined

/** False if there is no experiment on screen, or it has no further step in this direction. */
export function pageExperiment(store: StoreApi<Store>, direction: 1 | -1): boolean {
  const state = store.getState()
  const steps = explanationHere(state)?.steps ?? []
  const step = steps[experimentIndex(state)]
  if (!step) return false
  // A press that skips the animation must not also skip the text, or a class's chance to predict. A mere title stays in the list.
  const isWorthStop = step.kind === 'result' || step.text !== '' || state.presenting
  const isOnWay = state.approach && compareCursors(state.cursor, step.picture.to) < 0
  if (direction > 0 && isOnWay && isWorthStop) {
    finishApproach(store)
    return true
  }
  const index = adjacentIndex(state, direction)
  if (!steps[index]) return false
  finishApproach(store)
  showExperimentStep(store, index, direction > 0 ? 'play' : 'jump')
  return true
}

/**
 * Goes to the result, or by hand to where an operation starts to wait. With `from` it plays there, but never back.
 * False if the run has nothing to explain.
 */
export function showResult(store: StoreApi<Store>, from?: Cursor): boolean {
  const { run, document } = store.getState()
  const steps = experimentHere(store.getState())?.explanation?.steps
  const result = steps?.at(-1)?.picture.to
  if (!steps || !result) return false
  const model = lessonModelOf(run)
  const time = run && model && isByHand(run.inputs.parameters) ? waitsAt(model, run.inputs) : null
  const ready = document && run ? readyNs(document, run.inputs) : 0
  const end = result.time < ready ? { time: ready, ordinal: -1 } : result
  const stop = time !== null && time < end.time ? { time, ordinal: -1 } : end
  const to = from && compareCursors(from, stop) > 0 ? from : stop
  const step = steps.findLastIndex(({ picture }) => compareCursors(picture.to, to) <= 0)
  updateExperiment(store, { step })
  store.setState(resetFor('page'))
  playTo(store, to, null, from ?? to)
  return true
}
