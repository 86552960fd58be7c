/** Places the user's operations and faults in time, and edits their list. */

import type { StoreApi } from 'zustand/vanilla'
import { readyNs } from '../../../scenario/document/by-hand.ts'
import { ACTION_TABLE } from '../../../simulation/trace/actions.ts'
import { isByHand } from '../../../simulation/trace/calls.ts'
import { type Intervention, interventionName } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../app-state.ts'
import { pointedNs } from '../editing-text.ts'
import { experimentHere } from '../modes/mode.ts'
import { showResult } from '../playback/experiment-playback.ts'
import { finishApproach } from '../playback/lesson-playback.ts'
import { hasClock, showConsequences } from '../playback/sandbox-clock.ts'
import { afterRun } from '../runs/when-ready.ts'
import { returnToPage } from '../story/step-runs.ts'
import { pageHere } from '../story/steps.ts'
import { sortedByTime } from './added.ts'
import { hasTyped, userFaults } from './faults.ts'
import { otherTargetNotice, struckMessage } from './struck-messages.ts'

export const isByHandHere = (state: AppState): boolean =>
  experimentHere(state) !== null && isByHand(state.inputs?.parameters ?? {})

/** In a challenge by hand, the next entry follows the result of the last, even while that is still being played. */
export function finishEntry(store: StoreApi<Store>): void {
  if (isByHandHere(store.getState())) finishApproach(store)
}

/** Buttons and clicks place no entry before this time, because the system is still starting. A typed time can be earlier. */
export const readyTimeOf = (state: AppState): number =>
  state.document && state.inputs && experimentHere(state)
    ? readyNs(state.document, state.inputs)
    : 0

export function presentOf(state: AppState): number {
  const time = (isByHandHere(state) ? state.approach?.to.time : undefined) ?? pointedNs(state)
  return Math.max(Math.round(time), readyTimeOf(state))
}

/** Call this before the run changes, and its result afterwards. That reports a fault which has lost its message. */
export function watchTargets(store: StoreApi<Store>): () => void {
  const state = store.getState()
  const before = new Map(userFaults(state).map((each) => [each, struckMessage(state.run, each)]))
  return () => {
    const { run, inputs, notify } = store.getState()
    const [notice] = (inputs?.interventions ?? []).flatMap(
      (fault) => otherTargetNotice(run, fault, before.get(fault)) ?? [],
    )
    if (notice) notify(notice)
  }
}

/** Without a replacement, the entry is removed. */
export function editIntervention(
  store: StoreApi<Store>,
  index: number,
  ...replacement: Intervention[]
): void {
  const state = store.getState()
  const page = pageHere(state)
  const reportTargets = watchTargets(store)
  const others = state.inputs?.interventions.toSpliced(index, 1) ?? []
  const isMoved = replacement[0]?.time !== state.inputs?.interventions[index]?.time
  // An entry that is moved to the instant of another follows it.
  const interventions = sortedByTime(
    others.toSpliced(isMoved ? others.length : index, 0, ...replacement),
  )
  state.notify(null)
  state.change({ interventions })
  if (hasTyped(state)) return
  if (experimentHere(state) === null) return afterRun(store, reportTargets)
  afterRun(store, () => {
    if (hasClock(store.getState())) showConsequences(store)
    else if (!showResult(store)) returnToPage(store, page)
    reportTargets()
  })
}

/** Dragging an arrowhead again lengthens its entry in the list. */
export function delayFurther(state: Store, delay: Intervention): void {
  const earlier = userFaults(state).filter(
    (each) => interventionName(each) === interventionName(delay),
  )
  const total = [...earlier, delay].reduce((sum, { amount = 0 }) => sum + amount, 0)
  state.intervene(
    { ...delay, amount: Math.min(total, ACTION_TABLE.delay.amount?.max ?? total) },
    earlier[0],
  )
}
