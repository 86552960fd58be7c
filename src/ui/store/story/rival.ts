/** A step's rival is the second run that its author draws beside the first. Both take the user's values. */

import type { Values } from '../../../scenario/document/parameters.ts'
import { namedInputs, runKey } from '../../../scenario/document/story/pictures.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, RunView } from '../app-state.ts'
import {
  appliedChanges,
  comparedKeys,
  takesChanges,
  withoutKeys,
  withValues,
} from '../changes/values.ts'
import { runModeOf } from '../modes/mode.ts'
import { pictureHere, stepHere } from './steps.ts'

/** The user's values that the step on screen has taken. */
export function stepValues(state: AppState): Values {
  const values = appliedChanges(state)
  if (Object.keys(values).length === 0 || runModeOf(state).kind !== 'story') return {}
  const step = stepHere(state)
  return step && takesChanges(step) ? values : {}
}

/** The rival with the user's values, apart from those that make it the rival. Null if the step has taken none. */
export function variedRival(state: AppState): RunInputs | null {
  const [{ document }, values] = [state, stepValues(state)]
  const step = Object.keys(values).length > 0 ? stepHere(state) : undefined
  const id = step?.compare?.run
  if (!document || !step || id === undefined || id === step.run) return null
  return withValues(namedInputs(document, id), withoutKeys(values, comparedKeys(document, step)))
}

/** Undefined until it has been simulated, and null if there is none or it was refused. */
export function rivalRun(state: AppState): RunView | null | undefined {
  const { document, prepared, run } = state
  const picture = pictureHere(state)
  if (!document || !picture?.compare) return null
  const id = picture.compare.run
  if (id === undefined || id === picture.run) return run
  return prepared.get(runKey(document, variedRival(state) ?? namedInputs(document, id)))
}
