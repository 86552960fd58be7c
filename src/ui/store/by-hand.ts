/** Opens a lesson without its workload, and edits the list of the user's operations and faults. */

import type { StoreApi } from 'zustand/vanilla'
import { targetEntity } from '../../analysis/describe-intervention.ts'
import { moment } from '../../analysis/numbers.ts'
import { readyNs } from '../../document/by-hand.ts'
import { ACTION_TABLE } from '../../trace/actions.ts'
import { isByHand } from '../../trace/calls.ts'
import { EntityType } from '../../trace/entities.ts'
import { NONE } from '../../trace/record.ts'
import { type Intervention, written } from '../../trace/run-inputs.ts'
import { lessonModelOf } from '../picture/load-model.ts'
import type { AppState, RunView, Store } from './app-state.ts'
import { withValues } from './changes.ts'
import { sortedByTime } from './compared-runs.ts'
import { newExperiment } from './experiment.ts'
import { returnToPage, showExperimentStep, showResult } from './experiment-actions.ts'
import { keepingExperiment } from './left-experiment.ts'
import { finishApproach } from './lesson-playback.ts'
import { NOTHING_SELECTED } from './on-screen.ts'
import { hasTyped, pageHere, userFaults } from './predictions.ts'
import { endReplay } from './replay.ts'
import { mainInputs } from './step-runs.ts'
import { afterRun } from './when-ready.ts'

export const isByHandHere = ({ inputs, experiment }: AppState): boolean =>
  experiment !== null && isByHand(inputs?.parameters ?? {})

/** By hand, the next entry follows the result of the last, even while that is still being played. */
export function finishEntry(store: StoreApi<Store>): void {
  if (isByHandHere(store.getState())) finishApproach(store)
}

/** Plays to the next wait, or from a wait to the result. */
export function playOn(store: StoreApi<Store>): void {
  const { cursor, experiment } = store.getState()
  store.setState({ staysAfterChange: false })
  showResult(store, cursor)
  if (presentOf(store.getState()) > cursor.time) return
  showExperimentStep(store, (experiment?.explanation?.steps.length ?? 0) - 1, 'play')
}

/** Buttons and clicks place no entry before this time, because the system is still starting. A typed time can be earlier. */
export const readyTimeOf = ({ document, inputs, experiment }: AppState): number =>
  document && inputs && experiment ? readyNs(document, inputs) : 0

export function presentOf(state: AppState): number {
  const { time } = (isByHandHere(state) && state.approach?.to) || state.cursor
  return Math.max(Math.round(time), readyTimeOf(state))
}

export function tryByHand(store: StoreApi<Store>): void {
  keepingExperiment(store, () => beginByHand(store), true)
}

function beginByHand(store: StoreApi<Store>): void {
  endReplay(store)
  const state = store.getState()
  if (!state.document) return
  const main = { ...mainInputs(state, state.document), interventions: [] }
  const experiment = newExperiment(main, pageHere(state))
  store.setState({ ...NOTHING_SELECTED, named: null, other: null, finished: false, pane: 'story' })
  state.change(withValues(main, { ...state.document.byHand?.values, byHand: 'on' }))
  store.setState({ experiment })
  afterRun(store, () => showResult(store))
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
          sentence: `Your fault at ${moment(fault.time)} now strikes ${struck} instead of ${old}.`,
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
  if (state.experiment === null || hasTyped(state)) return
  afterRun(store, () => {
    if (!showResult(store)) returnToPage(store, page)
    reportTargets()
  })
}

/** Dragging an arrowhead again lengthens its entry in the list. */
export function delayFurther(state: Store, delay: Intervention): void {
  const earlier = userFaults(state).filter((each) => written(each) === written(delay))
  const total = [...earlier, delay].reduce((sum, { amount = 0 }) => sum + amount, 0)
  state.intervene(
    { ...delay, amount: Math.min(total, ACTION_TABLE.delay.amount?.max ?? total) },
    earlier[0],
  )
}
