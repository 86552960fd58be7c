/** The transition that follows a user's change of the run: a fault, an operation, a typed line or a value. */
import type { StoreApi } from 'zustand/vanilla'
import type { ScenarioDocument } from '../../../document/document.ts'
import { namedInputs, runKey } from '../../../document/pictures.ts'
import type { RunInputs } from '../../../trace/run-inputs.ts'
import type { AppState, Store } from '../app-state.ts'
import { isRunComplete } from '../runs/on-screen.ts'
import { syncQuestion } from '../story/questions.ts'
import { type Bookmark, bookmarkOf } from './bookmark.ts'
import { go } from './go.ts'
import { experimentHere, type Mode } from './mode.ts'
import { modeAfter } from './recognise.ts'

/** The bookmark to which Undo returns. A comparison ends with a change, and is not brought back. */
export const undoBookmark = (state: AppState): Bookmark => ({
  ...bookmarkOf(state),
  compared: null,
})

/**
 * An experiment knows the page at which it began, so that page needs no bookmark. After a new value the earlier runs
 * would bring the old value back, so Undo then goes by the list of faults.
 */
function backAfter(before: AppState, inputs: RunInputs, mode: Mode): Bookmark | null {
  const isPage = ({ kind }: Mode): boolean => ['story', 'answer', 'takeaway'].includes(kind)
  const hasNewValue = inputs.parameters !== before.inputs?.parameters
  return isPage(mode) || isPage(before.mode) || hasNewValue ? null : undoBookmark(before)
}

/** Keeps the runs that a step, the experiment or another place may show again, and lets go of the others. */
function keptRuns(state: AppState, document: ScenarioDocument, mode: Mode): AppState['prepared'] {
  const marked = state.bookmarks.filter(({ ledTo }) => ledTo === undefined)
  const keys = [
    ...(document.runs ?? []).map(({ id }) => namedInputs(document, id)),
    ...marked.flatMap(({ inputs, back }) => [inputs, back?.inputs]),
    state.back?.inputs,
    experimentHere({ mode })?.baseline,
  ].flatMap((each) => (each ? runKey(document, each) : []))
  return new Map([...state.prepared].filter(([key]) => keys.includes(key)))
}

/** Runs the scenario with `inputs`. The mode follows from them unless `along` names it. Moves that wait are dropped. */
export function changeRun(
  store: StoreApi<Store>,
  inputs: RunInputs,
  along: Partial<AppState> = {},
  then?: () => void,
): void {
  const before = store.getState()
  const { document } = before
  if (!document) return
  const after = modeAfter({ ...before, ...along, inputs: before.inputs }, inputs)
  const mode = along.mode ?? after.mode
  const change = {
    back: backAfter(before, inputs, mode),
    waiting: [],
    awaitedPage: null,
    backgroundResults: {},
    comparisonCandidate: before.run,
    prepared: keptRuns(before, document, mode),
    ...along,
  }
  // A copy, because the inputs of the run on screen would not count as a request.
  go(store, { ...change, mode, named: after.named, inputs: { ...inputs } }, then)
  if (isRunComplete(store.getState())) syncQuestion(store)
}
