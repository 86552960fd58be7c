/** Says which of the user's work on screen an export does not contain. */
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { changedParameters } from '../../../scenario/document/parameters.ts'
import { lessonInputs } from '../../../scenario/document/story/pages.ts'
import type { AppState } from '../../store/app-state.ts'
import { userFaults } from '../../store/changes/faults.ts'
import { isSameRun } from '../../store/changes/values.ts'
import { placeOf } from '../../store/modes/mode.ts'
import { isAuthorsChallenge } from '../../store/scenario.ts'
import { isOnOwnPage, partHere } from '../../store/story/lecture-part.ts'
import { hasValuesOfPart } from '../../store/story/own-words.ts'
import { mainInputs } from '../../store/story/step-runs.ts'
import { editedLessonHere, lessonWithOwnPages } from './deck/deck-contents.ts'

/** Null if the run on screen is one of the lesson's own, whatever its values. */
export function workOnScreen(state: AppState): string | null {
  if (placeOf(state) === 'sandbox') return 'your Sandbox'
  if (['experiment', 'watch'].includes(state.mode.kind)) return 'this experiment'
  return userFaults(state).length > 0 ? 'your faults' : null
}

/** Which run has the user's values or seed. A page may be shown without them, as an open question is. Null if there are none. */
export function placeOfValues(state: AppState): 'on screen' | 'elsewhere' | null {
  const { document, inputs, changes, named } = state
  if (!document || !inputs) return null
  const { parameters, seed } = mainInputs(state, document)
  const values = { ...changedParameters(document, parameters), ...changes }
  if (Object.keys(values).length === 0 && seed === defaultInputs(document).seed) return null
  return isSameRun(document, inputs, lessonInputs(document, named)) ? 'elsewhere' : 'on screen'
}

/** The slides of the lesson by itself do have the user's values, unless the lecture has edited that lesson. */
function pagesThatOmit(state: AppState): string {
  if (!state.lecture) return 'The lesson’s'
  return workOnScreen(state) || lessonWithOwnPages(state) ? 'The' : 'The whole lecture’s'
}

const OWN_PAGE =
  'The lecture’s slides and handout have this page as it was added, and only a link to a Sandbox or a map.'

const OWN_SOLUTION =
  'Only the picture and the whole run contain your faults. For students, press Start again before you save those.'

/** Empty if the slides and the handout leave nothing out. They take the user's values, unless they are made from a lecture. */
export function omittedFromPages(state: AppState): string {
  if (isAuthorsChallenge(state)) return userFaults(state).length > 0 ? OWN_SOLUTION : ''
  if (isOnOwnPage(state))
    return lessonWithOwnPages(state) ? OWN_PAGE : `${OWN_PAGE} The lesson’s do not have it.`
  if (state.ownScenario && !state.lecture) return ''
  const work = workOnScreen(state)
  const hasOtherValues = partHere(state) !== undefined && !hasValuesOfPart(state)
  if (!work && !hasOtherValues) return ''
  return `${pagesThatOmit(state)} slides and handout do not contain ${work ?? 'your values'}. Save the picture or share the link instead.`
}

/** Empty if the scenario's file leaves nothing out. */
export function omittedFromFile(state: AppState): string {
  if (state.ownScenario?.text !== state.ownScenario?.resolved?.text)
    return 'The scenario’s file and its text are for students, and omit your comments. Save your own copy, below, keeps them.'
  if (editedLessonHere(state))
    return 'The scenario’s file does not contain the lecture’s edits. The link does.'
  return placeOfValues(state) === 'elsewhere' && !workOnScreen(state)
    ? 'The scenario’s file does not contain your values, because this page is shown without them.'
    : ''
}
