/** Faults and suggestions in the Lesson view. */

import type { StoreApi } from 'zustand/vanilla'
import type { Suggestion } from '../../document/document.ts'
import { LIMITS } from '../../document/limits.ts'
import { budgetProblems, permits } from '../../search/results/challenge.ts'
import { fitsLink } from '../../share/interventions.ts'
import { type Intervention, written } from '../../trace/run-inputs.ts'
import type { Store } from './app-state.ts'
import { finishEntry, isByHandHere, watchTargets } from './by-hand.ts'
import { announceFault, sortedByTime } from './compared-runs.ts'
import { playExperiment, showResult } from './experiment-actions.ts'
import { finishApproach, jump } from './lesson-playback.ts'
import { NOTHING_SELECTED } from './on-screen.ts'
import { tryParameters } from './parameter-actions.ts'
import { challengeHere, givenFaults, hasTyped, isGivenFault } from './predictions.ts'
import { cursorOf, endReplay } from './replay.ts'
import { playLive } from './session-clock.ts'
import { playScene, restoreReplaced } from './session-experiments.ts'
import { typeAtCursor } from './typing.ts'
import { afterRun } from './when-ready.ts'

export function injectFault(
  store: StoreApi<Store>,
  fault: Intervention,
  later: readonly Intervention[] = [],
  replaced?: Intervention,
  first?: Intervention,
): void {
  finishEntry(store)
  const { inputs, change, run, cursor: shown, waiting } = store.getState()
  const byHand = isByHandHere(store.getState())
  const cursor = { time: byHand ? Math.max(shown.time, fault.time) : fault.time, ordinal: -1 }
  const reportTargets = watchTargets(store)
  const kept = inputs?.interventions.filter(
    (each) => !replaced || written(each) !== written(replaced),
  )
  const interventions = sortedByTime([...(kept ?? []), ...(first ? [first] : []), fault, ...later])
  // The address would lose all of them.
  if (fitsLink(kept ?? []) && !fitsLink(interventions)) {
    store.setState({ menu: null })
    return store.getState().notify({
      sentence: `A link holds ${LIMITS.interventions} operations and faults. Remove one before you add another.`,
    })
  }
  // A notice about an earlier entry, such as its refusal, would cover the new result.
  store.setState({ notice: null })
  if (run) announceFault(store, run, fault)
  change({ interventions })
  store.setState({ ...NOTHING_SELECTED, cursor, dialog: null, pane: 'story' })
  // Entries that were made in quick succession wait for their turn.
  if (byHand) store.setState({ waiting })
  afterRun(store, () => {
    const state = store.getState()
    if (hasTyped(state)) return playLive(store)
    reportTargets()
    if (state.staysAfterChange) return jump(store, { time: shown.time, ordinal: -1 })
    if (byHand && showResult(store, cursor)) return
    // In a draft, the teacher's next step or fault belongs at this instant.
    if (state.experiment?.explanation) playExperiment(store, cursor)
    else jump(store, cursor)
  })
}

/** A challenge's menus leave out the faults that it forbids, but a click in the picture can still ask for one. */
export function withinRules(
  store: StoreApi<Store>,
  inject: (fault: Intervention) => void,
): (fault: Intervention) => void {
  return (fault) => {
    const state = store.getState()
    const challenge = challengeHere(state)
    if (!challenge || permits(challenge.budget, fault)) inject(fault)
    else state.notify({ sentence: budgetProblems(challenge, [fault])[0] ?? '' })
  }
}

/** Removes the faults and lines of a typed session, or only the last of them. */
export function undoSession(store: StoreApi<Store>, onlyLast: boolean): void {
  if (onlyLast && restoreReplaced(store)) return
  const state = store.getState()
  const own = state.inputs?.interventions.filter((fault) => !isGivenFault(state, fault)) ?? []
  const kept = own.slice(0, onlyLast ? -1 : 0)
  state.change({ interventions: sortedByTime([...givenFaults(state), ...kept]) })
  store.setState({ cursor: { time: own[kept.length]?.time ?? 0, ordinal: -1 }, notice: null })
}

export function applySuggestion(store: StoreApi<Store>, suggestion: Suggestion): void {
  if (!hasTyped(store.getState())) finishApproach(store)
  endReplay(store)
  store.setState({ pane: 'story' })
  const state = store.getState()
  if ('set' in suggestion) return tryParameters(store, suggestion.set)
  if ('scene' in suggestion) return playScene(store, suggestion)
  const { label: _label, when: _when, at, restartMs, ...fault } = suggestion
  if (fault.text !== undefined) return typeAtCursor(store, fault.target, fault.text)
  const time = Math.round((cursorOf(state, at) ?? state.cursor).time)
  const restart = {
    time: time + Math.round((restartMs ?? 0) * 1e6),
    action: 'reboot' as const,
    target: fault.target,
  }
  injectFault(store, { time, ...fault }, restartMs === undefined ? [] : [restart])
}
