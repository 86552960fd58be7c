/** Turns a run into a scenario of its own, with the user's values, faults, operations and typed commands. */

import { isTyped, type RunInputs, scriptEnd } from '../../simulation/trace/run-inputs.ts'
import { ownInterventions } from './binding/placed-faults.ts'
import type { ScenarioDocument } from './document.ts'
import { horizonOf } from './horizon.ts'
import { withDefaults } from './parameters.ts'
import { withoutRuns } from './rules/rule-runs.ts'
import { hasTeachersSteps } from './story/pictures.ts'

const SAVED_STEP = 'saved-session'
const SESSION_WORDS = {
  title: 'A saved session',
  text: 'All saved commands have run. Type to continue.',
}
const RUN_WORDS = {
  title: 'A saved run',
  text: 'This run has the values, faults and operations with which it was saved.',
}

export const isSavedSession = ({ story }: ScenarioDocument): boolean => story[0]?.id === SAVED_STEP

/** The heading of the only step in the file of a user's own scenario. */
export const SAVED_SCENARIO = 'A saved scenario'

export const isSavedScenario = (document: ScenarioDocument): boolean =>
  isSavedSession(document) && document.story[0]?.title === SAVED_SCENARIO

/**
 * Whether the page made this scenario from another, as a saved session or a teacher's lesson or challenge. Such a copy has the
 * original's rules, but not the runs in which they are followed. Saved files have no other mark than these ids.
 */
export function lacksOriginalRuns(document: ScenarioDocument): boolean {
  const { story, challenges } = document
  if (story.length === 0) return challenges?.[0]?.id === 'challenge'
  return hasTeachersSteps(document) || isSavedSession(document)
}

/** The story is left out, because it describes another run. */
export function withSession(
  document: ScenarioDocument,
  { parameters, seed, interventions, ...inputs }: RunInputs,
): ScenarioDocument {
  const own = ownInterventions(document, parameters)
  const end = scriptEnd(own, interventions)
  // The lesson's own runs, and those of its cases, notes and rules, would change with the defaults.
  const { runs, whatIf, notes, takeaway, rules, ...kept } = withDefaults(document, parameters)
  // Loading derives a protocol's parameters from its code again.
  const needsDefaults = document.protocol !== undefined && Object.keys(parameters).length > 0
  return {
    ...kept,
    ...(rules && { rules: withoutRuns(rules) }),
    ...(takeaway && !runs && !takeaway.picture && !takeaway.slider ? { takeaway } : {}),
    seed,
    ...horizonOf(inputs),
    ...(needsDefaults && { protocolDefaults: { ...document.protocolDefaults, ...parameters } }),
    interventions: [...own.filter(({ time }) => time <= end), ...interventions],
    story: [
      {
        id: SAVED_STEP,
        at: { kind: 'runEnd' },
        ...(interventions.some(isTyped) ? SESSION_WORDS : RUN_WORDS),
      },
    ],
    predictions: [],
  }
}
