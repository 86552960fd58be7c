/** The transition that follows a user's change of the run: a fault, an operation, a typed line or a value. */

import type { StoreApi } from 'zustand/vanilla'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { namedInputs, runKey } from '../../../scenario/document/story/pictures.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../app-state.ts'
import { userFaults } from '../changes/faults.ts'
import { isAmongOtherUsers } from '../changes/other-users.ts'
import { differingValues } from '../changes/values.ts'
import { isRunComplete } from '../runs/on-screen.ts'
import { withOtherUsersHorizon } from '../runs/other-users-horizon.ts'
import { syncQuestion } from '../story/questions.ts'
import { type Bookmark, bookmarkOf, isLeftPage } from './bookmark.ts'
import { go } from './go.ts'
import { experimentHere, isClocked, isOnPage, type Mode } from './mode.ts'
import { modeAfter } from './recognise.ts'

/** In a Sandbox, both runs take the next action. Elsewhere an action ends the comparison, because its result needs the picture. */
const lastingComparison = ({ mode, comparison }: AppState): AppState['comparison'] =>
  isClocked(mode) && comparison?.kind !== 'linked' ? comparison : null

/** The bookmark to which Undo returns. Comparing a value edits a scenario's text, so a return to that would edit it again. */
export function undoBookmark(state: AppState): Bookmark {
  const isEdit = state.comparison?.kind === 'value' && state.ownScenario?.text !== undefined
  return { ...bookmarkOf(state), comparison: isEdit ? null : lastingComparison(state) }
}

/** Whether the last edit has set the same number, and nothing else. A text's actions get new instants with each value. */
function movesSlider({ document, back, inputs: shown }: AppState, inputs: RunInputs): boolean {
  if (!document || !shown || back?.inputs?.interventions.length !== shown.interventions.length)
    return false
  const [last, next] = [
    differingValues(document, shown, back.inputs),
    differingValues(document, inputs, shown),
  ]
  return (
    typeof Object.values(next)[0] === 'number' && `${Object.keys(last)}` === `${Object.keys(next)}`
  )
}

/**
 * An experiment knows the page at which it began, so that page needs no bookmark, and nor does an experiment that
 * only tries values. Several values in a row, as from a slider, are one change.
 */
function backAfter(before: AppState, inputs: RunInputs, mode: Mode): Bookmark | null {
  if (isOnPage({ mode }) || isOnPage(before)) return null
  const { interventions } = inputs
  const isNewValue = interventions === before.inputs?.interventions
  if (before.ownScenario?.text !== undefined)
    return isNewValue && movesSlider(before, inputs) ? before.back : undoBookmark(before)
  const triesValues = mode.kind === 'experiment' && userFaults(before).length === 0
  const continues = triesValues || before.back?.inputs?.interventions === interventions
  return isNewValue && continues ? before.back : undoBookmark(before)
}

/** Keeps the runs that a step, the experiment or another place may show again, and lets go of the others. */
function keptRuns(state: AppState, document: ScenarioDocument, mode: Mode): AppState['prepared'] {
  const marked = state.bookmarks.filter((each) => !isLeftPage(each))
  const keys = [
    ...(document.runs ?? []).map(({ id }) => namedInputs(document, id)),
    ...marked.flatMap(({ inputs, back }) => [inputs, back?.inputs]),
    // A run with other users takes up to 50 MB, so a second Undo simulates it again.
    isAmongOtherUsers(state) ? undefined : state.back?.inputs,
    experimentHere({ mode })?.baseline,
  ].flatMap((each) => (each ? runKey(document, each) : []))
  return new Map([...state.prepared].filter(([key]) => keys.includes(key)))
}

/** Runs the scenario with the inputs that are `asked` for. The mode follows from them unless `along` names it. Moves that wait are dropped. */
export function changeRun(
  store: StoreApi<Store>,
  asked: RunInputs,
  along: Partial<AppState> = {},
  then?: () => void,
): void {
  const before = store.getState()
  const { document } = before
  if (!document) return
  const changed = { ...before, ...along, inputs: before.inputs }
  const inputs = withOtherUsersHorizon(changed, asked)
  const after = modeAfter(changed, inputs)
  const mode = along.mode ?? after.mode
  const change = {
    back: backAfter(before, inputs, mode),
    waiting: [],
    awaitedPage: null,
    // A sentence is heard only if it differs from the one before.
    announcement: '',
    backgroundResults: {},
    comparison: isClocked(mode) ? lastingComparison(before) : null,
    prepared: keptRuns(before, document, mode),
    ...along,
  }
  // A copy, because the inputs of the run on screen would not count as a request.
  go(store, { ...change, mode, named: after.named, inputs: { ...inputs } }, then)
  if (isRunComplete(store.getState())) syncQuestion(store)
}
