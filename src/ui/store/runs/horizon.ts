/** Moves a sandbox's horizon on ahead of the cursor. The longer run takes the place of the shorter without stopping the clock. */

import type { StoreApi } from 'zustand/vanilla'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import type { Parts } from '../../../base/parts.ts'
import { furthestHorizonNs } from '../../../scenario/document/horizon.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import type { AppState, RunView, Store } from '../app-state.ts'
import { clockOf, hasClock, isPaused } from '../playback/sandbox-clock.ts'
import { eventScale } from './event-scale.ts'
import { recentFrom } from './models.ts'
import { canGrow, longerRunWithOtherUsers } from './other-users-horizon.ts'
import { inSlices } from './slices.ts'
import { isReady } from './when-ready.ts'

/** The run is extended when less than this much of it is left to watch. */
const SECONDS_AHEAD = 20

/** An action brings the horizon to its instant, because a run goes on for a while after its last action anyway. */
export function withHorizonAt({ document }: AppState, inputs: RunInputs, ns: number): RunInputs {
  return document ? { ...inputs, horizonNs: Math.min(ns, furthestHorizonNs(document)) } : inputs
}

/** Doubles the time since the last action. Null while the run is long enough. */
function extended(state: AppState): RunInputs | null {
  const { inputs, cursor, rate } = state
  const clock = clockOf(state)
  if (clock?.model.setup.otherUsers)
    return longerRunWithOtherUsers(state, clock.stopNs, isPaused(state))
  if (!inputs || !clock?.goesOn || clock.limitNs <= clock.restNs) return null
  const left = clock.secondsAt(clock.restNs) - clock.secondsAt(cursor.time)
  // A paused link keeps its run until the user needs more of it.
  if (left > (isPaused(state) ? 0 : SECONDS_AHEAD * rate)) return null
  const end = clock.model.trace.simulatedNs
  const longer = withHorizonAt(state, inputs, 2 * end - (inputs.interventions.at(-1)?.time ?? 0))
  return (longer.horizonNs ?? 0) > end ? longer : null
}

/** Also computes what the first frame would ask of the model, because the picture is moving meanwhile. */
function* withClock(building: Parts<LessonModel>, state: AppState): Parts<LessonModel> {
  const model = yield* building
  yield
  model.work()
  yield
  clockOf(state)
  yield
  return model
}

export function extendHorizon(store: StoreApi<Store>): void {
  /** The inputs whose extension has been asked for. */
  let extending: RunInputs | null = null
  const show = async (shorter: RunInputs, run: RunView): Promise<void> => {
    const longer = { ...store.getState(), run }
    const model = await loadLessonModel({ ...run, since: recentFrom(longer) }, (building) =>
      inSlices(withClock(building, longer)),
    )
    const state = store.getState()
    if (state.inputs === shorter && hasClock(state))
      store.setState({ inputs: run.inputs, run, scale: eventScale(model) })
  }
  store.subscribe(() => {
    const state = store.getState()
    const { inputs, runs } = state
    if (extending !== inputs || !hasClock(state)) extending = null
    if (!inputs || extending || !hasClock(state) || !isReady(state) || state.held) return
    const longer = canGrow(state) ? extended(state) : null
    if (!longer) return
    extending = inputs
    runs.simulateAhead(longer, (run) => void show(inputs, run))
  })
}
