/** What the picture frames and highlights for the text in the story panel. */

import { compareCursors } from '../../analysis/steps.ts'
import { labelsOf } from '../../document/annotation-schema.ts'
import { isTyped } from '../../trace/run-inputs.ts'
import type { PictureStep } from '../lesson/moment.ts'
import type { AppState } from '../store/app-state.ts'
import { currentStep, draftOf, questionHere, stepHere } from '../store/asking.ts'

/** The step being written looks as it will when it is shown. */
function draftFocus(state: AppState): PictureStep | null {
  const steps = draftOf(state)?.steps ?? []
  const step = steps[state.pinned]
  if (step?.time !== state.cursor.time) return null
  const earlier = steps.findLast(({ time }) => time < step.time)
  return {
    to: state.cursor,
    ...(earlier ? { from: { time: earlier.time, ordinal: -1 } } : {}),
    figures: [step.figure ?? state.document?.view?.figure ?? []].flat(),
    highlight: labelsOf(step.highlight),
  }
}

export function stepFocus(state: AppState): PictureStep {
  return draftFocus(state) ?? storyFocus(state)
}

function storyFocus(state: AppState): PictureStep {
  const { replay, storySteps, document, finished } = state
  const step = stepHere(state)
  const to = state.approach?.to ?? state.cursor
  const source = replay ? questionHere(state)?.reveal : step
  // In a shell session, a selected message or transaction is shown among its neighbours.
  if (state.selection?.record !== undefined && state.run?.interventions?.some(isTyped))
    return { to, figures: ['sequence'] }
  const figure = source?.figure ?? step?.figure ?? document?.view?.figure
  const focus = { to, ...(figure === undefined ? {} : { figures: [figure] }) }
  const end = replay ? replay.to : storySteps[currentStep(state)]
  // Between steps the picture follows the cursor.
  if (!step || !end || finished || compareCursors(end, to) !== 0) return focus
  const from = replay
    ? replay.from
    : storySteps.findLast((begin) => begin && compareCursors(begin, end) < 0)
  return { ...focus, ...(from ? { from } : {}), highlight: source?.highlight ?? [] }
}
