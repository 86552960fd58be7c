/** Which step of an experiment is on screen. explanations/explaining.ts supplies the steps. */

import { compareCursors } from '../../../analysis/cursors.ts'
import type { Explanation, ExplanationStep } from '../../../explanation/explanation.ts'
import type { AppState } from '../app-state.ts'
import { answerHere, experimentHere } from '../modes/mode.ts'
import { hasValuesOfPart, ownWordsOn } from '../story/own-words.ts'
import { captionHere, stepHere } from '../story/steps.ts'
import { describesOwnRun, doubtsCaption } from './values.ts'

/** Null while the run is being explained, and where the story is shown instead. */
export const explanationHere = (state: AppState): Explanation | null =>
  (state.run?.inputs === state.inputs && experimentHere(state)?.explanation) || null

/** The step that the picture is at, or is on its way to. */
export function experimentIndex(state: AppState): number {
  const { cursor, approach } = state
  const experiment = experimentHere(state)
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
    !!experimentHere(state)?.isLinked &&
    !state.playing &&
    state.cursor.time >= (step.atNs ?? Infinity)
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
  isAtResult(state) || !!experimentHere(state)?.isRevealed

export function awaitsExplanation(state: AppState): boolean {
  const experiment = experimentHere(state)
  return experiment !== null && experiment.explanation === undefined
}

/** Whether the step on screen needs a caption for the user's values. */
export function needsCaption(state: AppState): boolean {
  const step = stepHere(state)
  // A lecturer's caption has its numbers as they were typed, so it too may be false with other values.
  const isReworded = ownWordsOn(state, step?.id)?.passages !== undefined && !answerHere(state)
  return (
    doubtsCaption(state, step) ||
    (isReworded && !hasValuesOfPart(state) && !describesOwnRun(state, step))
  )
}

/** Whether something on screen is still to be explained, or may yet be explained better. */
export function isExplaining(state: AppState): boolean {
  const { refused, pane, whyAnswer } = state
  if (refused !== null) return false
  if (awaitsExplanation(state) || (experimentHere(state)?.omissions.length ?? 0) > 0) return true
  if (pane === 'why' && whyAnswer === undefined) return true
  return needsCaption(state) && !captionHere(state)
}
