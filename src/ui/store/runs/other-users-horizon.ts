/** How far a session with other users is simulated. They never rest, so its run ends a little ahead of the cursor. */

import { NS_PER_SECOND } from '../../../base/time-units.ts'
import { withHorizonOf } from '../../../scenario/document/horizon.ts'
import { hasOtherUsers } from '../../../simulation/trace/other-users.ts'
import type { Intervention, RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { AppState } from '../app-state.ts'
import { hasTyped } from '../changes/faults.ts'
import { isClocked, sandboxAnswerHere } from '../modes/mode.ts'
import { AHEAD_NS } from './other-users-window.ts'

const presentNs = ({ cursor }: AppState, { interventions }: RunInputs): number =>
  Math.max(cursor.time, ...interventions.map(({ time }) => time))

function withResult(state: AppState, inputs: RunInputs): RunInputs {
  const seconds = Math.ceil((presentNs(state, inputs) + AHEAD_NS.afterAction) / NS_PER_SECOND)
  return { ...inputs, horizonNs: seconds * NS_PER_SECOND }
}

/**
 * Whether the user has added an action, which the clock is going to play. Anything else needs the result: an edit reports
 * what has become of the faults, an open level is laid out up to its end, and an answer looks ahead for its next step.
 */
const isPlayedAtOnce = (state: AppState, { interventions }: RunInputs): boolean =>
  state.run?.setup.otherUsers !== undefined &&
  interventions.length > (state.inputs?.interventions.length ?? 0) &&
  isClocked(state.mode) &&
  state.inside === null &&
  sandboxAnswerHere(state) === undefined

/** `inputs` take the place of the state's, at its cursor. A run that loses its other users also loses its horizon. */
export function withOtherUsersHorizon(state: AppState, inputs: RunInputs): RunInputs {
  if (!hasOtherUsers(inputs.parameters) || !hasTyped({ ...state, inputs })) {
    const hadOtherUsers = state.inputs && hasOtherUsers(state.inputs.parameters) && hasTyped(state)
    return hadOtherUsers ? withHorizonOf(inputs, state.document ?? undefined) : inputs
  }
  return isPlayedAtOnce(state, inputs)
    ? { ...inputs, horizonNs: presentNs(state, inputs) + AHEAD_NS.atOnce }
    : withResult(state, inputs)
}

/** A link's own second run would not grow with this one. */
export const canGrow = ({ mode, refused, comparison }: AppState): boolean =>
  isClocked(mode) && refused === null && comparison?.kind !== 'linked'

/** Whether the run holds only the first moments after the last action, so that a longer one is on its way. */
export function awaitsResult(state: AppState): boolean {
  const { setup, summary, inputs } = state.run ?? {}
  if (!setup?.otherUsers || summary?.endReason !== 'time' || !canGrow(state)) return false
  const isBeyond = ({ time }: Intervention): boolean =>
    summary.simulatedNs < time + AHEAD_NS.afterAction
  return summary.simulatedNs === inputs?.horizonNs && inputs.interventions.some(isBeyond)
}

/** Null while the run is long enough. The clock can go no further than `stopNs` in it. */
export function longerRunWithOtherUsers(
  state: AppState,
  stopNs: number,
  isPaused: boolean,
): RunInputs | null {
  const { run, inputs, cursor } = state
  if (!inputs || run?.summary?.endReason !== 'time') return null
  if (awaitsResult(state)) return withResult(state, inputs)
  // A paused link keeps its run until the user needs more of it.
  if (stopNs - cursor.time > (isPaused ? 0 : AHEAD_NS.margin)) return null
  return { ...inputs, horizonNs: run.summary.simulatedNs + AHEAD_NS.step }
}
