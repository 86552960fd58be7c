/** Tells apart the changes of state that add a history entry, those that rewrite the address, and those that can wait. */

import type { AppState } from '../app-state.ts'
import { LINKED_FIELDS } from '../fields.ts'
import { experimentHere } from '../modes/mode.ts'
import { currentStep } from '../story/steps.ts'

/** Whether a longer run of the same actions has taken the place of the shorter. */
function isExtended({ inputs }: AppState, { inputs: shorter }: AppState): boolean {
  if (!inputs || !shorter || (inputs.horizonNs ?? 0) <= (shorter.horizonNs ?? 0)) return false
  return (['interventions', 'parameters', 'seed'] as const).every(
    (key) => inputs[key] === shorter[key],
  )
}

const changedFields = (state: AppState, before: AppState): (keyof AppState)[] =>
  LINKED_FIELDS.filter((key) => state[key] !== before[key])

export const hasLinkChanged = (state: AppState, before: AppState): boolean =>
  LINKED_FIELDS.some((key) => state[key] !== before[key])

/** Whether nothing has changed but the instant, or the length of the run. */
export function hasOnlyTimePassed(state: AppState, before: AppState): boolean {
  const ofTime = isExtended(state, before) ? ['cursor', 'inputs', 'run'] : ['cursor']
  return changedFields(state, before).every((key) => ofTime.includes(key))
}

const SUBJECTS = ['challenge', 'tab', 'figure', 'pane', 'code'] as const

/** Whether the page shows something else, rather than another instant or selection of the same thing. */
export function hasMoved(state: AppState, before: AppState): boolean {
  const modes = (its: AppState): string =>
    [its.mode.kind, Boolean(its.annotation), Boolean(its.comparison)].join()
  if (state.inputs !== before.inputs && !isExtended(state, before)) return true
  if (SUBJECTS.some((key) => state[key] !== before[key]) || modes(state) !== modes(before))
    return true
  // Playback passes steps by itself.
  if (before.playing && state.approach === before.approach) return false
  const experiment = experimentHere(state)
  if (experiment) return !before.playing && experiment.step !== experimentHere(before)?.step
  return state.storySteps === before.storySteps && currentStep(state) !== currentStep(before)
}
