/** Places the user's operations and faults in time, and edits their list. */

import type { StoreApi } from 'zustand/vanilla'
import { targetEntity } from '../../../analysis/wording/describe-intervention.ts'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import { readyNs } from '../../../document/by-hand.ts'
import { ACTION_TABLE } from '../../../trace/actions.ts'
import { isByHand } from '../../../trace/calls.ts'
import { EntityType } from '../../../trace/entities.ts'
import { NONE } from '../../../trace/record.ts'
import { formatIntervention, type Intervention } from '../../../trace/run-inputs.ts'
import { lessonModelOf } from '../../picture/load-model.ts'
import type { AppState, RunView, Store } from '../app-state.ts'
import { experimentHere } from '../modes/mode.ts'
import { showResult } from '../playback/experiment-playback.ts'
import { finishApproach } from '../playback/lesson-playback.ts'
import { hasClock, showConsequences } from '../playback/sandbox-clock.ts'
import { afterRun } from '../runs/when-ready.ts'
import { returnToPage } from '../story/step-runs.ts'
import { pageHere } from '../story/steps.ts'
import { sortedByTime } from './added.ts'
import { hasTyped, userFaults } from './faults.ts'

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
  const { time } = (isByHandHere(state) && state.approach?.to) || state.cursor
  return Math.max(Math.round(time), readyTimeOf(state))
}

function struckMessage(run: RunView | null, fault: Intervention): string | undefined {
  const model = lessonModelOf(run)
  const frame = model ? targetEntity(model.trace, fault) : NONE
  if (!model || frame === NONE) return undefined
  const item = model.unfolded.all.find(
    ({ type, entity }) =>
      type === 'message' && model.trace.within(entity, EntityType.frame) === frame,
  )
  return (
    item &&
    `${item.label} to ${[...new Set(item.arrivals.map(({ to }) => to.name))].sort().join(', ')}`
  )
}

/** A fault names its message by number, so an earlier edit can make it strike another. Call the result after the new run. */
export function watchTargets(store: StoreApi<Store>): () => void {
  const state = store.getState()
  const before = new Map(userFaults(state).map((each) => [each, struckMessage(state.run, each)]))
  return () => {
    const now = store.getState()
    for (const fault of userFaults(now)) {
      const [old, struck] = [before.get(fault), struckMessage(now.run, fault)]
      if (old && struck && old !== struck)
        return now.notify({
          sentence: `Your fault at ${shortTime(fault.time)} now strikes ${struck} instead of ${old}.`,
        })
    }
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
  if (experimentHere(state) === null || hasTyped(state)) return
  afterRun(store, () => {
    if (hasClock(store.getState())) showConsequences(store)
    else if (!showResult(store)) returnToPage(store, page)
    reportTargets()
  })
}

/** Dragging an arrowhead again lengthens its entry in the list. */
export function delayFurther(state: Store, delay: Intervention): void {
  const earlier = userFaults(state).filter(
    (each) => formatIntervention(each) === formatIntervention(delay),
  )
  const total = [...earlier, delay].reduce((sum, { amount = 0 }) => sum + amount, 0)
  state.intervene(
    { ...delay, amount: Math.min(total, ACTION_TABLE.delay.amount?.max ?? total) },
    earlier[0],
  )
}
