/** Adds the user's faults and operations to the run, and applies the lesson's suggestions. */

import type { StoreApi } from 'zustand/vanilla'
import { budgetProblems, permits } from '../../../many-runs/search/results/challenge.ts'
import type { Suggestion } from '../../../scenario/document/document.ts'
import type { Values } from '../../../scenario/document/parameters.ts'
import { isCall } from '../../../simulation/trace/calls.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../app-state.ts'
import { goOnInside, stayingInside } from '../inside/entering.ts'
import { cursorOf, leaveAnswer } from '../modes/answer.ts'
import { behaviourOf } from '../modes/behaviours.ts'
import { changeRun } from '../modes/change-run.ts'
import { showsOperations } from '../modes/mode.ts'
import { playScene } from '../modes/shell.ts'
import { finishApproach } from '../playback/lesson-playback.ts'
import { withHorizonAt } from '../runs/horizon.ts'
import { challengeHere } from '../scenario.ts'
import { actionSentence, withAdded } from './added.ts'
import { finishEntry, isByHandHere, watchTargets } from './by-hand.ts'
import { hasTyped, userFaults } from './faults.ts'
import { tryParameters } from './parameter-actions.ts'
import { followMessages } from './session-faults.ts'
import { typeAtCursor } from './typing.ts'
import { withValues } from './values.ts'

export function injectFault(
  store: StoreApi<Store>,
  fault: Intervention,
  later: readonly Intervention[] = [],
  replaced?: Intervention,
  first?: Intervention,
  needs?: Values,
): void {
  finishEntry(store)
  const state = store.getState()
  const extended = withAdded(store, [...(first ? [first] : []), fault, ...later], replaced)
  if (!extended) return
  const inputs = needs ? withValues(extended, needs) : extended
  const byHand = isByHandHere(state)
  const shownNs = state.cursor.time
  const at = { time: byHand ? Math.max(shownNs, fault.time) : fault.time, ordinal: -1 }
  const [follow, reportTargets] = [followMessages(store), watchTargets(store)]
  const along: Partial<AppState> = {
    cursor: at,
    ...stayingInside(state),
    selection: null,
    dialog: null,
    pane: 'story',
    // In a typed session the list has the questions from which the user is working.
    listsSuggestions: state.listsSuggestions && state.mode.kind === 'shell',
    // A notice about an earlier entry, such as its refusal, would cover the new result.
    notice: null,
    announcement: actionSentence(state, fault),
    // Entries that were made in quick succession wait for their turn.
    ...(byHand && { waiting: state.waiting }),
    // One Undo takes back a fault and the correction of its instant.
    ...(replaced && !byHand && state.mode.kind !== 'watch' && { back: state.back }),
  }
  const hasHorizon = showsOperations(state)
  changeRun(store, hasHorizon ? withHorizonAt(state, inputs, at.time) : inputs, along, () =>
    follow(() => {
      if (!hasTyped(store.getState())) reportTargets()
      if (goOnInside(store, state, at.time)) return
      behaviourOf(store.getState()).showAction(store, { at, shownNs })
    }),
  )
}

/** A challenge counts faults, so another delay of the same message replaces the first, and does not add to it. */
export function revisedBy(
  state: AppState,
  { action, target }: Intervention,
): Intervention | undefined {
  if (action !== 'delay' || !challengeHere(state)) return undefined
  return userFaults(state).find((each) => each.action === action && each.target === target)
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

export function applySuggestion(store: StoreApi<Store>, suggestion: Suggestion): void {
  if (!hasTyped(store.getState())) finishApproach(store)
  leaveAnswer(store)
  store.setState({ pane: 'story', listsSuggestions: false })
  const state = store.getState()
  if ('set' in suggestion) return tryParameters(store, suggestion.set)
  if ('scene' in suggestion) return playScene(store, suggestion)
  const {
    label: _label,
    when: _when,
    notBefore: _step,
    at,
    restartMs,
    needs,
    ...fault
  } = suggestion
  const cursor = cursorOf(state, at) ?? state.cursor
  if (fault.text !== undefined && !isCall(fault))
    return typeAtCursor(store, fault.target, fault.text, undefined, cursor)
  const time = Math.round(cursor.time)
  const restart = {
    time: time + Math.round((restartMs ?? 0) * 1e6),
    action: 'reboot' as const,
    target: fault.target,
  }
  const later = restartMs === undefined ? [] : [restart]
  injectFault(store, { time, ...fault }, later, undefined, undefined, needs)
}
