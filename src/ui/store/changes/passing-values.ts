/** A value that is set during Present, or with a step's own slider, answers a passing question. It ends on the return to the lesson, as a fault does. */

import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../../analysis/cursors.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { namedInputs, TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import type { AppState, Opening, Store } from '../app-state.ts'
import { changeRun } from '../modes/change-run.ts'
import { answerHere, experimentHere, isAtTakeaway, placeOf, STORY } from '../modes/mode.ts'
import { unfoldedInStory } from '../pictures/history-fold.ts'
import { hasStory } from '../scenario.ts'
import { questionHere } from '../story/questions.ts'
import { mainInputs, returnToPage } from '../story/step-runs.ts'
import { adjacentStep, pageHere, stepHere, storyOf } from '../story/steps.ts'
import { differingValues, withoutKeys } from './values.ts'

/** Whether the lesson has other values than those with which the lecturer came to this page. */
export function hasPassingValues(state: AppState): boolean {
  const { document, earlierValues, changes } = state
  if (!document || !earlierValues) return false
  const main = mainInputs(state, document)
  const earlier = { ...main, parameters: earlierValues.parameters }
  const keys = Object.keys({ ...changes, ...earlierValues.changes })
  return (
    keys.some((key) => changes[key] !== earlierValues.changes[key]) ||
    Object.keys(differingValues(document, main, earlier)).length > 0
  )
}

/** What to remember before a value is set. Outside Present, all values stay but that of a step's slider. */
export function earlierValuesOf(
  state: AppState,
  isPassing = state.presenting,
): AppState['earlierValues'] {
  const { document, changes } = state
  const isInLesson = placeOf(state) === 'lesson' && hasStory(state) && document?.story[0]
  if (!isPassing || !document || !isInLesson) return null
  if (hasPassingValues(state)) return state.earlierValues
  return { changes, parameters: mainInputs(state, document).parameters, page: pageHere(state) }
}

/** A link names a card beside a step's text only if that step's slider has been moved. */
export function valuesBeforeSlider({
  viewpoint,
  changes = {},
  experiment,
  inputs,
  main,
  step,
  document,
}: Opening): AppState['earlierValues'] {
  const key = viewpoint?.pane === 'story' && experiment === undefined ? viewpoint.card : null
  if (!key || !(key in changes)) return null
  const isOfMain = document.story.find(({ id }) => id === step)?.run === undefined
  const parameters = (isOfMain ? inputs : main)?.parameters ?? {}
  return {
    changes: withoutKeys(changes, [key]),
    parameters: withoutKeys(parameters, [key]),
    page: step,
  }
}

/** The parameter of the step's slider, while it has a value that ends with the step. */
export function movedSlider(state: AppState): string | null {
  const key = state.earlierValues && stepHere(state)?.slider?.switch
  return key && state.changes[key] !== state.earlierValues?.changes[key] ? key : null
}

/** Whether the lesson has this step only with the passing values. */
function isAddedStep({ document, earlierValues }: AppState, id: string | undefined): boolean {
  if (!document || !earlierValues || id === undefined || id === TAKEAWAY) return false
  return !activeSteps(document, earlierValues.parameters).some((step) => step.id === id)
}

/** A suggestion may lead to steps that only its values have. The values last while a turn stays among those. */
export function staysInAddedSteps(state: AppState, direction: 1 | -1): boolean {
  if (!isAddedStep(state, pageHere(state))) return false
  const staysOnStep = direction > 0 ? questionHere(state) && !answerHere(state) : answerHere(state)
  const next = storyOf(state)[adjacentStep(state, direction) ?? -1]
  return Boolean(staysOnStep) || isAddedStep(state, next?.id)
}

/** The page on screen, unless the passing values have added it, or have left out the one that it stands for. */
export function pageToReturnTo(state: AppState): string | undefined {
  const here = isAtTakeaway(state) ? TAKEAWAY : pageHere(state)
  const earlier = state.earlierValues?.page
  const isLeftOut =
    earlier && earlier !== TAKEAWAY && !storyOf(state).some(({ id }) => id === earlier)
  return isLeftOut || isAddedStep(state, here) ? earlier : here
}

/** Shows the lesson with its earlier values, and without the user's faults. False if it has no others. */
export function endPassingValues(store: StoreApi<Store>): boolean {
  const state = store.getState()
  const { document, earlierValues, named } = state
  if (!document || !earlierValues) return false
  if (!hasPassingValues(state)) {
    store.setState({ earlierValues: null })
    return false
  }
  const main = { ...mainInputs(state, document), parameters: earlierValues.parameters }
  const inputs = named === null ? { ...main, interventions: [] } : namedInputs(document, named)
  changeRun(store, inputs, {
    changes: earlierValues.changes,
    main: state.main && main,
    earlierValues: null,
    mode: STORY,
    back: null,
    selection: null,
    notice: null,
    ...(experimentHere(state) && { unfolded: unfoldedInStory(state), cursor: BEGIN }),
  })
  returnToPage(store, pageToReturnTo(state))
  return true
}
