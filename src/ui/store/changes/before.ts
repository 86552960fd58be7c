/** The one meaning of “before”. It follows from the present run alone, so a link gives the same pair. */

import { cached } from '../../../base/cached.ts'
import { withoutEntries } from '../../../explanation/session-baseline.ts'
import { bindDocument } from '../../../scenario/document/binding/bind.ts'
import { changedParameters, type Values } from '../../../scenario/document/parameters.ts'
import { namedInputs } from '../../../scenario/document/story/pictures.ts'
import type { ResolvedRun } from '../../../scenario/text/resolved-text.ts'
import { isByHand, isCall } from '../../../simulation/trace/calls.ts'
import {
  isTyped,
  type ParameterValue,
  type RunInputs,
} from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Comparison } from '../app-state.ts'
import { answerHere, isClocked } from '../modes/mode.ts'
import { removedNameFinder } from '../runs/removed-machine.ts'
import { hasTyped, isGivenFault } from './faults.ts'
import { isAmongOtherUsers } from './other-users.ts'
import { isSameRun, parameterIn } from './values.ts'

function startingValues(state: AppState): Values {
  const { document, named, inputs } = state
  if (!document || !inputs) return {}
  if (hasTyped(state)) return { ...document.sessionParameters, ...document.byHand?.values }
  if (named !== null) return namedInputs(document, named).parameters
  return isByHand(inputs.parameters) ? { ...document.byHand?.values, byHand: 'on' } : {}
}

/** The value that the step or the session gives a parameter. */
export function startingValue(state: AppState, key: string): ParameterValue | undefined {
  const { document } = state
  return document ? parameterIn(document, { parameters: startingValues(state) }, key) : undefined
}

/** The present run with one parameter at its starting value. Null if it has that value already. */
export function beforeValue(state: AppState, key: string): RunInputs | null {
  const { document, inputs } = state
  const value = startingValue(state, key)
  if (!document || !inputs || value === undefined) return null
  if (parameterIn(document, inputs, key) === value) return null
  return {
    ...inputs,
    parameters: changedParameters(document, { ...inputs.parameters, [key]: value }),
  }
}

/** By the earlier parameters. The page asks in every frame. */
const lacksMachineCache = cached((_: RunInputs) => new Map<string, boolean>())

/** Whether the user's actions need a machine that the run from before lacks, as a line that was typed on an added workstation does. */
function lacksMachine({ document, inputs }: AppState, { parameters }: RunInputs): boolean {
  if (!document || !inputs?.interventions.length) return false
  const [known, key] = [lacksMachineCache(inputs), JSON.stringify(parameters)]
  if (!known.has(key)) {
    const now = bindDocument(document, inputs.parameters)
    const before = bindDocument(document, parameters)
    known.set(
      key,
      now.ok && before.ok && inputs.interventions.some(removedNameFinder(now.bound, before.bound)),
    )
  }
  return !!known.get(key)
}

/** Whether a parameter has been changed, and its starting value can run the same actions. */
export function canCompareValue(state: AppState, key: string): boolean {
  const before = beforeValue(state, key)
  return before !== null && !lacksMachine(state, before)
}

/** The same values and operations without the user's faults and repairs. Null if there are none. */
function beforeFaults(state: AppState): RunInputs | null {
  const { document, inputs } = state
  const faults = inputs?.interventions.filter(
    (each) => !isTyped(each) && !isCall(each) && !isGivenFault(state, each),
  )
  if (!document || !inputs || !faults?.length) return null
  const parameters = changedParameters(document, inputs.parameters)
  return withoutEntries({ ...inputs, parameters }, faults)
}

/** The run of a scenario's `compare` line, which has its own instants. */
export const comparedByText = ({ mode, ownScenario }: AppState): ResolvedRun | undefined =>
  isClocked(mode) ? ownScenario?.resolved?.compared : undefined

/** The second run of a comparison. A slider that passes its starting value keeps both pictures. With other users, half a picture would be unreadable. */
export function comparedInputs(state: AppState, comparison = state.comparison): RunInputs | null {
  if (!comparison || isAmongOtherUsers(state)) return null
  if (comparison.kind === 'linked') return comparison.inputs
  if (comparison.kind === 'text') return comparedByText(state)?.inputs ?? null
  if (comparison.kind === 'faults') return beforeFaults(state)
  const before = beforeValue(state, comparison.key)
  return before && lacksMachine(state, before) ? null : (before ?? state.inputs)
}

/**
 * One comparison for each of the user's changes: the faults, and then the values from the latest. An answer's run is the
 * author's, and the values of a user's own scenario are no changes to the lesson's.
 */
export function comparisonsHere(state: AppState): Comparison[] {
  if (answerHere(state) || isAmongOtherUsers(state)) return []
  if (comparedByText(state)) return [{ kind: 'text' }]
  const keys = Object.keys({ ...startingValues(state), ...state.inputs?.parameters }).reverse()
  const ofValues = keys
    .filter((key) => !state.ownScenario && canCompareValue(state, key))
    .map((key): Comparison => ({ kind: 'value', key }))
  return beforeFaults(state) ? [{ kind: 'faults' }, ...ofValues] : ofValues
}

/** The comparison that a link's second run stands for. */
export function comparisonWith(state: AppState, inputs: RunInputs): Comparison {
  const isIt = (comparison: Comparison): boolean => {
    const second = comparedInputs(state, comparison)
    return !!state.document && !!second && isSameRun(state.document, second, inputs)
  }
  return comparisonsHere(state).find(isIt) ?? { kind: 'linked', inputs }
}
