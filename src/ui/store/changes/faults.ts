import { namedInputs } from '../../../scenario/document/story/pictures.ts'
import {
  type Intervention,
  interventionName,
  isFromTerminal,
} from '../../../simulation/trace/run-inputs.ts'
import type { AppState } from '../app-state.ts'
import { answerHere, experimentHere, showsOperations } from '../modes/mode.ts'

/** The faults that belong to the named run on screen. */
export function givenFaults({ document, named }: AppState): readonly Intervention[] {
  return document && named !== null ? namedInputs(document, named).interventions : []
}

/** The faults that the lesson has placed in the run on screen. */
export const lessonFaults = (state: AppState): readonly Intervention[] =>
  answerHere(state) ? (state.inputs?.interventions ?? []) : givenFaults(state)

/** Compared by value, because a link holds copies. */
export const isGivenFault = (state: AppState, fault: Intervention): boolean =>
  givenFaults(state).some((given) => interventionName(given) === interventionName(fault))

/** The user's faults that took effect. Those of a revealed question are not the user's. */
export function userFaults(state: AppState): readonly Intervention[] {
  const { run } = state
  if (!run || answerHere(state)) return []
  const others = [...givenFaults(state).map(interventionName), ...(run.summary?.didNotApply ?? [])]
  return run.inputs.interventions.filter((fault) => !others.includes(interventionName(fault)))
}

export const hasTyped = (state: AppState): boolean =>
  state.inputs?.interventions.some((each) => isFromTerminal(each) && !isGivenFault(state, each)) ??
  false

/** Whether the story gives way to an explanation or a typed session. It stays if the run cannot be explained. */
export function isChangedHere(state: AppState): boolean {
  if (showsOperations(state)) return true
  const experiment = experimentHere(state)
  return experiment ? experiment.explanation !== null : !answerHere(state) && hasTyped(state)
}
