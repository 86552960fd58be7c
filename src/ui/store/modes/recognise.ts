/** Finds the mode of a run that the user has changed, or that a link holds. */

import { sessionBaseline } from '../../../explanation/session-baseline.ts'
import { withHorizonOf } from '../../../scenario/document/horizon.ts'
import { extendsRun, namedInputs, TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import { formatIntervention } from '../../../sharing/links/interventions.ts'
import { isByHand } from '../../../simulation/trace/calls.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Opening } from '../app-state.ts'
import { beforeValue } from '../changes/before.ts'
import { demonstrationInputs } from '../changes/demonstration-inputs.ts'
import { hasTyped } from '../changes/faults.ts'
import { baselineOf, differingValues, isSameRun, withoutKeys } from '../changes/values.ts'
import { draftOf, hasStory, isOnlyCode } from '../scenario.ts'
import { pageHere } from '../story/steps.ts'
import {
  accountMode,
  demonstrationBehind,
  type Experiment,
  experimentHere,
  isAtTakeaway,
  newExperiment,
  operationsMode,
  type RunMode,
  runModeOf,
  STORY,
  shellMode,
  watchMode,
  withPauseOf,
} from './mode.ts'

export const sessionExperiment = (inputs: RunInputs): Experiment =>
  newExperiment(sessionBaseline(inputs), undefined)

/** The mode in which `inputs` is shown with this experiment, or with none. */
export function modeWith(
  state: AppState,
  inputs: RunInputs,
  experiment: Experiment | null,
): RunMode {
  if (draftOf(state)) return { kind: 'draft' }
  if (state.challenge !== null) return { kind: 'challenge', experiment }
  if (hasTyped({ ...state, inputs })) return withPauseOf(runModeOf(state), shellMode(experiment))
  if (!experiment) return STORY
  // A teacher's lesson, or a rule's demonstration, may itself consist of operations.
  const hasGivenOperations =
    demonstrationBehind(experiment) || isByHand(experiment.baseline.parameters)
  if (!isByHand(inputs.parameters) || hasGivenOperations)
    return { kind: isOnlyCode(state) ? 'code' : 'experiment', experiment }
  // An action in the account returns to the sandbox, whose clock is as it was left.
  const mode = runModeOf((state.mode.kind === 'account' && state.back) || state)
  return operationsMode(experiment, mode.kind !== 'operations' || mode.isPaused)
}

/** The author's words hold only for the author's run. With any other, the experiment is an ordinary one. */
function withDemonstration(
  { document, inputs }: Pick<Opening, 'document' | 'inputs'>,
  experiment: Experiment,
  demonstration: Experiment['demonstration'],
): Experiment {
  const own = demonstration && demonstrationInputs(document, demonstration, inputs)
  if (!own) return experiment
  return isSameRun(document, own, inputs)
    ? { ...experiment, demonstration }
    : { ...experiment, changedDemonstration: demonstration }
}

/** The experiment that `inputs` would be. A typed session is explained only on request. */
function experimentFor(state: AppState, inputs: RunInputs): Experiment | null {
  const { document } = state
  if (!document || hasTyped({ ...state, inputs })) return null
  const experiment = experimentHere(state)
  const replaced =
    experiment && state.inputs ? differingValues(document, experiment.baseline, state.inputs) : {}
  const baseline = baselineOf({ ...state, document }, inputs, replaced)
  if (isSameRun(document, baseline, inputs) && !isOnlyCode(state)) return null
  const found = newExperiment(baseline, isAtTakeaway(state) ? TAKEAWAY : pageHere(state))
  return withDemonstration({ document, inputs }, found, demonstrationBehind(experiment))
}

/** The mode and the named run after a change to `inputs`. */
export function modeAfter(
  state: AppState,
  inputs: RunInputs,
): { readonly mode: RunMode; readonly named: string | null } {
  const { document } = state
  // Another seed, or the loss of a fault that the lesson placed, makes it another run.
  const isExtended = document && state.named !== null && extendsRun(document, inputs, state.named)
  const named = isExtended ? state.named : null
  const found = experimentFor({ ...state, named }, inputs)
  const experiment = found && named !== state.named ? { ...found, page: undefined } : found
  return { named, mode: modeWith({ ...state, named }, inputs, experiment) }
}

/** A link that names no step of an experiment shows one if its run is not that of its step. */
function linkedExperiment(state: AppState, opening: Opening): Experiment | null {
  const { document, inputs, main, experiment: number, step: page, isRevealed = false } = opening
  const found = experimentFor(state, inputs)
  const linked = {
    page,
    step: number === undefined ? null : number - 1,
    isLinked: !opening.isEdit,
    isRevealed,
  }
  if (number === undefined) return found && { ...found, ...linked }
  if (hasTyped(state)) return { ...sessionExperiment(inputs), ...linked }
  const parameters = withoutKeys(inputs.parameters, ['byHand'])
  const card = opening.viewpoint?.card
  const beforeCard = card ? beforeValue(state, card) : null
  const baseline =
    state.named === null
      ? withHorizonOf({ ...inputs, parameters, ...main, interventions: [] }, document)
      : (found?.baseline ?? beforeCard ?? namedInputs(document, state.named))
  return { ...newExperiment(baseline, page), ...linked }
}

/** `state` has the link's scenario and run already. */
export function linkedMode(state: AppState, opening: Opening): RunMode {
  const { inputs, watch } = opening
  const linked = linkedExperiment(state, opening)
  const demonstration = hasStory(opening) ? opening.demonstration : undefined
  const mode = modeWith(state, inputs, linked && withDemonstration(opening, linked, demonstration))
  // A link to an instant opens paused, and one that only leads into the sandbox starts it.
  const isEntrance = inputs.interventions.length === 0 && !opening.cursor?.time
  if (mode.kind === 'operations' && isEntrance) return { ...mode, isPaused: false }
  if (mode.kind === 'shell' && !mode.experiment)
    return { ...mode, isPaused: true, staysPaused: false }
  const experiment = mode.kind === 'challenge' ? null : experimentHere({ mode })
  const fault = inputs.interventions.find((each) => formatIntervention(each) === watch)
  if (experiment && fault) return watchMode(experiment, fault)
  return mode.kind === 'operations' && opening.showsAccount ? accountMode(mode.experiment) : mode
}
