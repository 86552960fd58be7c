/** Plays an experiment, pages through its steps, and leaves it. */

import type { StoreApi } from 'zustand/vanilla'
import { waitsAt } from '../../analysis/lesson/waiting.ts'
import { BEGIN, compareCursors } from '../../analysis/steps.ts'
import { readyNs } from '../../document/by-hand.ts'
import { isComposed, TAKEAWAY } from '../../document/pictures.ts'
import { isByHand } from '../../trace/calls.ts'
import type { Cursor } from '../../trace/cursor.ts'
import type { RecordIndex } from '../../trace/record.ts'
import { lessonModelOf } from '../picture/load-model.ts'
import type { Store } from './app-state.ts'
import { differingValues, isSameRun, withoutKeys, withValues } from './changes.ts'
import { experimentIndex, explanationHere, isRevealed } from './experiment.ts'
import {
  finishApproach,
  jump,
  playTo,
  prefersNoAnimation,
  readingSeconds,
} from './lesson-playback.ts'
import { NOTHING_SELECTED } from './on-screen.ts'
import { hasStory, isGivenFault, storyOf } from './predictions.ts'
import { showStep, showTakeaway } from './step-runs.ts'
import { afterRun } from './when-ready.ts'

/** `play` stops at the step; `play on` continues to the result, and pauses at each step for its text to be read. */
export type Motion = 'jump' | 'play' | 'play on'

export function showExperimentStep(store: StoreApi<Store>, index: number, motion: Motion): void {
  const state = store.getState()
  const { experiment, cursor } = state
  const steps = experiment?.explanation?.steps ?? []
  const step = steps[index]
  if (!experiment || !step) return
  const playsOn = motion === 'play on' && index < steps.length - 1
  if (playsOn && prefersNoAnimation()) return showExperimentStep(store, steps.length - 1, 'jump')
  const { to, first } = step.picture
  const from = first && compareCursors(cursor, first) < 0 ? first : cursor
  store.setState({
    experiment: { ...experiment, step: index, isRevealed: false },
    figure: null,
    topic: null,
  })
  if (motion === 'jump') return jump(store, to)
  if (!playsOn) return playTo(store, to, null, from)
  const next = {
    seconds: readingSeconds(step),
    move: () => showExperimentStep(store, index + 1, 'play on'),
  }
  playTo(store, to, null, from, next)
}

/**
 * Plays the experiment that has just been requested, from its first step at or after `from`. A presentation waits
 * there, so that the class can predict.
 */
export function playExperiment(store: StoreApi<Store>, from: Cursor | null): void {
  const { experiment, presenting } = store.getState()
  const steps = experiment?.explanation?.steps ?? []
  const isFirstChange = from === null || experiment?.earlier.length === 0
  const index = isFirstChange ? 0 : steps.findIndex(({ picture }) => picture.to.time >= from.time)
  const { picture } = steps.at(index) ?? {}
  if (!picture) return returnToPage(store, experiment?.page)
  store.setState({ cursor: from ?? picture.first ?? picture.to })
  showExperimentStep(store, index < 0 ? steps.length - 1 : index, presenting ? 'play' : 'play on')
}

/** Goes to an event of the experiment. A result that the user has seen stays, so that the list does not shrink under the pointer. */
export function showEvent(store: StoreApi<Store>, record: RecordIndex): void {
  const state = store.getState()
  const { experiment, run } = state
  if (!experiment || !run) return
  store.setState({ experiment: { ...experiment, isRevealed: isRevealed(state) }, menu: null })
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
  // A press that skips the animation must not also skip the text.
  if (direction > 0 && state.approach && compareCursors(state.cursor, step.picture.to) < 0) {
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
  const { experiment, run, document } = store.getState()
  const steps = experiment?.explanation?.steps
  const result = steps?.at(-1)?.picture.to
  if (!experiment || !steps || !result) return false
  const model = lessonModelOf(run)
  const time = run && model && isByHand(run.inputs.parameters) ? waitsAt(model, run.inputs) : null
  const ready = document && run ? readyNs(document, run.inputs) : 0
  const end = result.time < ready ? { time: ready, ordinal: -1 } : result
  const stop = time !== null && time < end.time ? { time, ordinal: -1 } : end
  const to = from && compareCursors(from, stop) > 0 ? from : stop
  const step = steps.findLastIndex(({ picture }) => compareCursors(picture.to, to) <= 0)
  store.setState({ experiment: { ...experiment, step }, figure: null, topic: null })
  playTo(store, to, null, from ?? to)
  return true
}

/** Shows a step, or the takeaway, once the requested run has arrived. */
export function returnToPage(store: StoreApi<Store>, id: string | undefined): void {
  afterRun(store, () => {
    const state = store.getState()
    const index = storyOf(state).findIndex((step) => step.id === id)
    if (!hasStory(state) || (state.experiment && state.experiment.explanation === null)) return
    if (id === TAKEAWAY) showTakeaway(store)
    else if (index >= 0 || isComposed(state.document)) showStep(store, Math.max(0, index))
  })
}

/** Removes the user's faults and tried values. Those that stay through the steps are kept. */
export function resumeStory(store: StoreApi<Store>): void {
  const { experiment, named, changes, change, inputs } = store.getState()
  if (!experiment) return
  const { baseline, page } = experiment
  const fault = inputs?.interventions.find((each) => !baseline.interventions.includes(each))
  store.setState({ experiment: null })
  change(named === null ? withValues(baseline, changes) : baseline)
  const cursor = fault ? { time: fault.time, ordinal: -1 } : BEGIN
  store.setState({ ...NOTHING_SELECTED, cursor, notice: null })
  returnToPage(store, page)
}

/** Takes back the latest change. */
export function undoExperiment(store: StoreApi<Store>): void {
  const { experiment, change, inputs, document } = store.getState()
  if (!experiment || !inputs || !document) return
  // A link or an edit of the list forgets the order of entry. One Undo must not then discard the whole list.
  const last = inputs.interventions.findLastIndex((each) => !isGivenFault(store.getState(), each))
  const shorter = { ...inputs, interventions: inputs.interventions.toSpliced(last, 1) }
  const isListed =
    isByHand(inputs.parameters) && last >= 0 && !isSameRun(document, shorter, experiment.baseline)
  const before = experiment.earlier.at(-1) ?? (isListed ? shorter : undefined)
  if (!before) {
    const tried = Object.keys(differingValues(document, inputs, experiment.baseline))
    dropChanges(store, tried)
    return resumeStory(store)
  }
  change(before)
  const earlier = experiment.earlier.slice(0, -1)
  store.setState(({ experiment: now }) => ({
    experiment: now && { ...now, earlier },
    notice: null,
  }))
  afterRun(store, () => showResult(store))
}

/** Takes values out of those that stay through the steps. The run on screen is not affected. */
export function dropChanges(store: StoreApi<Store>, keys: readonly string[]): void {
  store.setState(({ changes, main }) => {
    const dropped = keys.filter((key) => key in changes)
    if (dropped.length === 0) return {}
    return {
      changes: withoutKeys(changes, dropped),
      main: main && { ...main, parameters: withoutKeys(main.parameters, dropped) },
    }
  })
}
