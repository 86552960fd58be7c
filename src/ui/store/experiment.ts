/** Which experiment a run is, and which of its steps is on screen. src/ui/experiment/explaining.ts explains it. */
import { compareCursors } from '../../analysis/steps.ts'
import type { ScenarioDocument } from '../../document/document.ts'
import { extendsRun, namedInputs, runKey, TAKEAWAY } from '../../document/pictures.ts'
import type { Explanation, ExplanationStep } from '../../experiment/explanation.ts'
import { sessionBaseline } from '../../experiment/session-baseline.ts'
import { isByHand } from '../../trace/calls.ts'
import type { RunInputs } from '../../trace/run-inputs.ts'
import type { AppState, Experiment, Opening } from './app-state.ts'
import { baselineOf, differingValues, isSameRun, isVaried } from './changes.ts'
import { draftOf, hasTyped, isChangedHere, isOnlyCode, pageHere, stepHere } from './predictions.ts'

export const newExperiment = (baseline: RunInputs, page: string | undefined): Experiment => ({
  baseline,
  page,
  step: null,
  earlier: [],
  omissions: [],
})

export const sessionExperiment = (inputs: RunInputs): Experiment =>
  newExperiment(sessionBaseline(inputs), undefined)

/** The experiment that `inputs` would be. Code without a story is always one, because it may fail without a fault. */
function experimentOf(state: AppState, inputs: RunInputs): Experiment | null {
  const { document, experiment } = state
  if (!document || draftOf(state) || hasTyped({ ...state, inputs })) return null
  const replaced =
    experiment && state.inputs ? differingValues(document, experiment.baseline, state.inputs) : {}
  const baseline = baselineOf({ ...state, document }, inputs, replaced)
  if (isSameRun(document, baseline, inputs) && !isOnlyCode(state)) return null
  return newExperiment(baseline, state.finished ? TAKEAWAY : pageHere(state))
}

/** Keeps the runs that a step or the experiment may show again, and lets go of the others. */
function keptRuns(
  state: AppState,
  document: ScenarioDocument,
  baseline?: RunInputs,
): AppState['prepared'] {
  const { run, prepared } = state
  const named = (document.runs ?? []).map(({ id }) => namedInputs(document, id))
  const keys = [...named, ...(baseline ? [baseline] : [])].map((each) => runKey(document, each))
  const known = run?.summary
    ? [...prepared, [runKey(document, run.inputs), run] as const]
    : [...prepared]
  return new Map(known.filter(([key]) => keys.includes(key)))
}

/** What changes with a request for `inputs`. */
export function stateAfter(state: AppState, inputs: RunInputs): Partial<AppState> {
  const { document, experiment: before } = state
  if (!document || !state.inputs) return {}
  // Another seed, or the loss of a fault that the lesson placed, makes it another run.
  const named =
    state.named !== null && extendsRun(document, inputs, state.named) ? state.named : null
  const found = experimentOf({ ...state, named }, inputs)
  const adds = before && inputs.interventions.length > state.inputs.interventions.length
  const isEdit =
    before && isByHand(inputs.parameters) && inputs.parameters === state.inputs.parameters
  const isOnTop = (adds || isEdit) && !isSameRun(document, before.baseline, state.inputs)
  const experiment = found && {
    ...found,
    page: named === state.named ? found.page : undefined,
    earlier: isOnTop ? [...before.earlier, state.inputs] : [],
  }
  return { named, experiment, prepared: keptRuns(state, document, experiment?.baseline) }
}

/** A link that names no step of an experiment shows one if its run is not that of its step. */
export function openedExperiment(state: AppState, opening: Opening): Experiment | null {
  const { document, inputs, main, experiment: number, step: page } = opening
  const found = experimentOf(state, inputs)
  const linked = { page, step: number === undefined ? null : number - 1, isLinked: !opening.isEdit }
  if (number === undefined || draftOf(state)) return found && { ...found, ...linked }
  if (hasTyped(state)) return { ...sessionExperiment(inputs), ...linked }
  const baseline =
    state.named === null
      ? { ...inputs, ...main, interventions: [] }
      : (found?.baseline ?? namedInputs(document, state.named))
  return { ...newExperiment(baseline, page), ...linked }
}

/** Null while the run is being explained, and where the story is shown instead. */
export const explanationHere = (state: AppState): Explanation | null =>
  (state.run?.inputs === state.inputs && isChangedHere(state) && state.experiment?.explanation) ||
  null

/** The step that the picture is at, or is on its way to. */
export function experimentIndex(state: AppState): number {
  const { experiment, cursor, approach } = state
  const steps = experiment?.explanation?.steps ?? []
  const index = experiment?.step ?? -1
  const chosen = steps[index]
  if (chosen && compareCursors(approach?.to ?? cursor, chosen.picture.to) === 0) return index
  // A link from an earlier release may rest at the result's witness, which can be the instant of an earlier step too.
  const isAtWitness = !approach && !state.playing && cursor.time === chosen?.atNs
  if (experiment?.isLinked && isAtWitness) return index
  const ahead = steps.findIndex(({ picture }) => compareCursors(cursor, picture.to) <= 0)
  return ahead < 0 ? steps.length - 1 : ahead
}

export const experimentStep = (state: AppState): ExplanationStep | undefined =>
  explanationHere(state)?.steps[experimentIndex(state)]

/** Whether the picture has reached the witness, so that the verdict may be shown. */
export function isAtResult(state: AppState): boolean {
  const step = experimentStep(state)
  if (step?.kind !== 'result') return false
  // A link from an earlier release may rest at the witness, before the last event that is played now.
  const restsAtWitness =
    !!state.experiment?.isLinked && !state.playing && state.cursor.time >= (step.atNs ?? Infinity)
  return restsAtWitness || compareCursors(state.cursor, step.picture.to) >= 0
}

/** The instant that a violation's words describe, if the picture has passed it. A forbidden state may be over by then. */
export function passedViolationNs(state: AppState): number | undefined {
  const step = experimentStep(state)
  if (step?.kind !== 'result' || explanationHere(state)?.label !== 'Violation') return undefined
  const { time } = step.picture.to
  return state.cursor.time > time ? time : undefined
}

/** Whether the panel shows the headline and the whole list. */
export const isRevealed = (state: AppState): boolean =>
  isAtResult(state) || !!state.experiment?.isRevealed

export const awaitsExplanation = ({ experiment }: AppState): boolean =>
  experiment !== null && experiment.explanation === undefined

/** Whether the step on screen needs a caption for the user's values. */
export const needsCaption = (state: AppState): boolean =>
  isVaried(state) && stepHere(state) !== undefined

/** Whether something on screen is still to be explained, or may yet be explained better. */
export function isExplaining(state: AppState): boolean {
  const { experiment, caption, refused, pane, whyAnswer } = state
  if (refused !== null) return false
  if (awaitsExplanation(state) || (experiment?.omissions.length ?? 0) > 0) return true
  if (pane === 'why' && whyAnswer === undefined) return true
  return needsCaption(state) && (caption?.step !== stepHere(state) || caption?.run !== state.run)
}
