/** How far a session with other users is simulated. They never rest, so its run ends a little ahead of the cursor. */

import { NS_PER_SECOND } from '../../../base/time-units.ts'
import { withHorizonOf } from '../../../document/horizon.ts'
import { hasOtherUsers } from '../../../trace/other-users.ts'
import type { RunInputs } from '../../../trace/run-inputs.ts'
import type { AppState } from '../app-state.ts'
import { hasTyped } from '../changes/faults.ts'
import { AHEAD_NS } from './other-users-window.ts'

/** `inputs` take the place of the state's, at its cursor. A run that loses its other users also loses its horizon. */
export function withOtherUsersHorizon(state: AppState, inputs: RunInputs): RunInputs {
  if (!hasOtherUsers(inputs.parameters) || !hasTyped({ ...state, inputs })) {
    const hadOtherUsers = state.inputs && hasOtherUsers(state.inputs.parameters) && hasTyped(state)
    return hadOtherUsers ? withHorizonOf(inputs, state.document ?? undefined) : inputs
  }
  const presentNs = Math.max(state.cursor.time, ...inputs.interventions.map(({ time }) => time))
  const seconds = Math.ceil((presentNs + AHEAD_NS.afterAction) / NS_PER_SECOND)
  return { ...inputs, horizonNs: seconds * NS_PER_SECOND }
}

/** Null while the run is long enough. The clock can go no further than `stopNs` in it. */
export function longerRunWithOtherUsers(
  { run, inputs, cursor }: AppState,
  stopNs: number,
  isPaused: boolean,
): RunInputs | null {
  if (!inputs || run?.summary?.endReason !== 'time') return null
  // A paused link keeps its run until the user needs more of it.
  if (stopNs - cursor.time > (isPaused ? 0 : AHEAD_NS.margin)) return null
  return { ...inputs, horizonNs: run.summary.simulatedNs + AHEAD_NS.step }
}
