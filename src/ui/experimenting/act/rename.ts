/** Renames a machine of the Sandbox, together with all that refers to it. */

import type { StoreApi } from 'zustand/vanilla'
import { acceptNames, nameProblem } from '../../../scenario/document/names.ts'
import { changedParameters, valuesOf } from '../../../scenario/document/parameters.ts'
import { targetProblem } from '../../../scenario/document/schema/base-schemas.ts'
import {
  formatNames,
  type Names,
  NO_NAMES,
  namesIn,
  type Renaming,
  renameInAction,
  renameInIdentity,
  renameInLevel,
  renaming,
} from '../../../simulation/trace/machine-names.ts'
import { type Intervention, isTyped } from '../../../simulation/trace/run-inputs.ts'
import { LINE_LENGTH_MAX } from '../../../simulation/trace/terminal.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { withoutKeys } from '../../store/changes/values.ts'
import { changeRun } from '../../store/modes/change-run.ts'

/** In the Sandbox, and while the run of own pages is corrected. The Lesson keeps its own names, and so does a challenge. */
export const offersRename = ({ document, mode, challenge, annotation }: AppState): boolean =>
  document?.names !== undefined &&
  challenge === null &&
  (mode.kind === 'shell' || (mode.kind === 'draft' && annotation?.runs !== undefined))

const namesHere = ({ document, inputs }: AppState): Names =>
  document && inputs ? namesIn(valuesOf(document, inputs.parameters)) : NO_NAMES

export const standardNameOf = (state: AppState, machine: string): string =>
  renaming(namesHere(state), NO_NAMES)(machine)

/** Whether a line uses the name for a process group, as in `group send -a workers hello`. */
const usesGroup = ({ text = '' }: Intervention, name: string): boolean =>
  new RegExp(`(?:^|[;&|]|\\btime)\\s*group\\s+\\w+\\s+(?:-a\\s+)?["']?${name}\\b`, 'i').test(text)

/** Why a renamed action can no longer be stored, as a clause. */
function lengthProblem(action: Intervention): string | null {
  const { text = '', target } = action
  if (isTyped(action) && text.length > LINE_LENGTH_MAX)
    return `your line “${text.slice(0, 30)}…” would have more than ${LINE_LENGTH_MAX} characters`
  return (
    targetProblem(action.action, target) && `the list of machines in your fault would be too long`
  )
}

function renamedView(state: AppState, rename: Renaming): Partial<AppState> {
  const { selection, unfolded, inside } = state
  return {
    selection: selection && { ...selection, entity: renameInIdentity(selection.entity, rename) },
    unfolded: unfolded.map((row) => renameInIdentity(row, rename)),
    inside: inside && renameInLevel(inside, rename),
  }
}

/** An empty name is the standard one. Returns why the name is refused, as a clause, or else null. */
export function renameMachine(
  store: StoreApi<Store>,
  machine: string,
  typed: string,
): string | null {
  const state = store.getState()
  const { document, inputs, run } = state
  if (!document || !inputs || !run) return null
  const [before, standard] = [namesHere(state), standardNameOf(state, machine)]
  const isStandard = ['', standard.toLowerCase()].includes(typed.trim().toLowerCase())
  const name = isStandard ? standard : typed.trim()
  if (name === machine) return null
  // A removed machine keeps its name for its return, unless another machine takes it meanwhile.
  const isFree = (taken: string): boolean =>
    taken.toLowerCase() === name.toLowerCase() &&
    !run.setup.hosts.some((host) => host.name === taken)
  const names = new Map([...before].filter(([each, taken]) => each !== standard && !isFree(taken)))
  if (!isStandard) {
    const problem = nameProblem(document, name, names)
    if (problem) return problem
    if (inputs.interventions.some((each) => usesGroup(each, name)))
      return `one of your process groups is called “${name}”`
    names.set(standard, name)
  }
  const rename = renaming(before, names)
  const interventions = inputs.interventions.map((each) => renameInAction(each, rename))
  const tooLong = interventions.map(lengthProblem).find(Boolean)
  if (tooLong) return `with this name, ${tooLong}`
  const parameters = {
    ...withoutKeys(inputs.parameters, ['names']),
    ...changedParameters(document, { names: acceptNames(document, formatNames(names), '') }),
  }
  changeRun(
    store,
    { ...inputs, parameters, interventions },
    { ...renamedView(state, rename), announcement: `${machine} is now called ${name}.` },
  )
  return null
}
