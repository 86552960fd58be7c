/** Says which of the user's work on screen an export does not contain. */
import { changedParameters } from '../../document/parameters.ts'
import { isTyped } from '../../trace/run-inputs.ts'
import type { AppState } from '../store/app-state.ts'
import { userFaults } from '../store/changes/faults.ts'
import { placeOf } from '../store/modes/mode.ts'
import { mainInputs } from '../store/story/step-runs.ts'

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

/** Empty if the slides and the handout leave nothing out. They take the user's values. */
export function omittedFromPages(state: AppState): string {
  const work = workOnScreen(state)
  return work
    ? `The lesson’s slides and handout do not contain ${work}. Save the picture or share the link instead.`
    : ''
}

/** Empty if the scenario's file leaves nothing out. A typed session is saved whole. */
export function omittedFromFile(state: AppState): string {
  if (state.inputs?.interventions.some(isTyped)) return ''
  const work = workOnScreen(state) ?? (hasOwnValues(state) ? 'your values' : null)
  return work ? `The scenario’s file does not contain ${work}. Keep the link instead.` : ''
}
