/** Says which of the user's work on screen an export does not contain. */
import { changedParameters } from '../../document/parameters.ts'
import { isTyped } from '../../trace/run-inputs.ts'
import type { AppState } from '../store/app-state.ts'
import { userFaults } from '../store/changes/faults.ts'
import { placeOf } from '../store/modes/mode.ts'
import { isOnOwnPage, partHere } from '../store/story/lecture-part.ts'
import { hasValuesOfPart } from '../store/story/own-words.ts'
import { mainInputs } from '../store/story/step-runs.ts'
import { editedLessonHere } from './deck/deck-contents.ts'

/** Null if the run on screen is one of the lesson's own, whatever its values. */
function workOnScreen(state: AppState): string | null {
  if (placeOf(state) === 'sandbox') return 'your Sandbox'
  if (['experiment', 'watch'].includes(state.mode.kind)) return 'this experiment'
  return userFaults(state).length > 0 ? 'your faults' : null
}

function hasOwnValues(state: AppState): boolean {
  const { document, changes } = state
  const main = document && changedParameters(document, mainInputs(state, document).parameters)
  return Object.keys({ ...main, ...changes }).length > 0
}

/** The slides of the lesson by itself do have the user's values, unless the lecture has edited that lesson. */
function pagesThatOmit(state: AppState): string {
  if (!state.lecture) return 'The lesson’s'
  return workOnScreen(state) || editedLessonHere(state) ? 'The' : 'The whole lecture’s'
}

const OWN_PAGE =
  'The whole lecture’s slides and handout have this page as it was added, and only a link to a Sandbox or a map. The lesson’s do not have it.'

/** Empty if the slides and the handout leave nothing out. They take the user's values, unless they are made from a lecture. */
export function omittedFromPages(state: AppState): string {
  if (isOnOwnPage(state)) return OWN_PAGE
  const work = workOnScreen(state)
  const hasOtherValues = partHere(state) !== undefined && !hasValuesOfPart(state)
  if (!work && !hasOtherValues) return ''
  return `${pagesThatOmit(state)} slides and handout do not contain ${work ?? 'your values'}. Save the picture or share the link instead.`
}

/** Empty if the scenario's file leaves nothing out. A typed session is saved whole. */
export function omittedFromFile(state: AppState): string {
  if (state.inputs?.interventions.some(isTyped)) return ''
  const work = workOnScreen(state) ?? (hasOwnValues(state) ? 'your values' : null)
  const edits = editedLessonHere(state) && 'the lecture’s edits'
  const omitted = [work, edits].filter(Boolean).join(' or ')
  return omitted && `The scenario’s file does not contain ${omitted}. Keep the link instead.`
}
