/** The only code that writes `mode`. `go` makes every transition, and `returnTo` restores a bookmark through it. */

import type { StoreApi } from 'zustand/vanilla'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import { bindDocument } from '../../../scenario/document/binding/bind.ts'
import { runKey } from '../../../scenario/document/story/pictures.ts'
import type { AppState, Store } from '../app-state.ts'
import { stepPlaces } from '../changes/values.ts'
import { resetFor } from '../fields.ts'
import { NEW_SCENARIO } from '../initial-state.ts'
import { isProtocolTab } from '../pictures/protocol-tabs.ts'
import { heldAfter } from '../runs/held.ts'
import { isRunComplete, withoutComparison } from '../runs/on-screen.ts'
import { runViewOf } from '../runs/run-view.ts'
import { afterRun } from '../runs/when-ready.ts'
import { syncQuestion } from '../story/questions.ts'
import { storyOf } from '../story/steps.ts'
import { type Bookmark, bookmarkOf, isLeftPage, storyInputs, withBookmark } from './bookmark.ts'
import { demonstrationHere, type Experiment, placeOf, type RunMode, runModeOf } from './mode.ts'

/** A mode, and whatever changes with it. One that names a document opens that scenario afresh. */
export type Destination = Pick<AppState, 'mode'> & Partial<AppState>

/** Keeps the run that is left, so that a return need not simulate it again. */
function withRunOnScreen(before: AppState, prepared: AppState['prepared']): AppState['prepared'] {
  const { document, run } = before
  return document && run?.summary
    ? new Map(prepared).set(runKey(document, run.inputs), run)
    : prepared
}

/** The run of `next.inputs` if it is at hand. Otherwise it is refused, or must be simulated. */
function runFor(next: AppState): Partial<AppState> {
  const { document, inputs, prepared } = next
  if (!document || !inputs) return {}
  const found = prepared.get(runKey(document, inputs))
  if (!found) {
    const bind = bindDocument(document, inputs.parameters)
    return bind.ok ? { refused: null, stepsLocated: false } : { refused: bind.sentence }
  }
  const run = found.inputs === inputs ? found : runViewOf(inputs, document, found)
  const places = stepPlaces({ ...next, document }, storyOf({ ...next, run }))
  const storySteps = stepCursors(run.trace, places)
  return { run, storySteps, stepsLocated: true, awaitsLinkCursor: false, refused: null }
}

/** A result that is still being simulated is discarded when it arrives in another run, so it must be asked for again. */
function backgroundResultsIn(next: AppState, before: AppState): AppState['backgroundResults'] {
  if (storyInputs(next) === storyInputs(before) && next.document === before.document)
    return before.backgroundResults
  return Object.fromEntries(Object.entries(next.backgroundResults).filter(([, known]) => known))
}

/**
 * Enters a mode, and shows or requests its run. The mode that is left gets a bookmark, and its picture is held until the
 * new one can be drawn. `then` is the move that completes the action once the run is ready.
 */
export function go(store: StoreApi<Store>, to: Destination, then?: () => void): void {
  const before = store.getState()
  const opens = to.document !== undefined
  const isOtherRun = opens || (to.inputs !== undefined && to.inputs !== before.inputs)
  // A rule's demonstration holds no work of the user's, so its bookmark must not take the place of any.
  const isOtherMode = to.mode.kind !== before.mode.kind || demonstrationHere(to) !== undefined
  const isLeft = !opens && isOtherMode && !demonstrationHere(before)
  const wanted: AppState = {
    ...before,
    ...resetFor('transition'),
    held: heldAfter(before),
    ...(isLeft && { bookmarks: withBookmark(before.bookmarks, bookmarkOf(before)) }),
    ...(isOtherRun && { ...withoutComparison(before), needed: null, whyAnswer: undefined }),
    ...(isOtherRun && before.notice?.isAboutRun && { notice: null }),
    ...(opens && NEW_SCENARIO),
    ...to,
    ...(placeOf(to) === 'lesson' && { ownScenario: null }),
  }
  // The same run has other steps under another name, or with other values of the user's.
  const isRenamed = wanted.named !== before.named || wanted.changes !== before.changes
  const needsRun = isOtherRun || (isRenamed && isRunComplete(before))
  const next = {
    ...wanted,
    prepared: needsRun && !opens ? withRunOnScreen(before, wanted.prepared) : wanted.prepared,
    backgroundResults: backgroundResultsIn(wanted, before),
    waiting: then ? [then, ...wanted.waiting] : wanted.waiting,
  }
  const arrival = needsRun ? runFor(next) : {}
  if (arrival.run) before.runs.stop()
  store.setState({ ...next, ...arrival })
  const { inputs, document } = next
  if (arrival.stepsLocated === false && inputs && document) before.runs.start(inputs, document)
}

/** Goes back to a bookmark, with the changes in `along`. */
export function returnTo(
  store: StoreApi<Store>,
  bookmark: Bookmark,
  along: Partial<AppState> = {},
): void {
  const state = store.getState()
  const { scenario, sandbox, ledTo: _ledTo, companions = [], ...position } = bookmark
  const isElsewhere =
    isLeftPage(bookmark) &&
    (scenario.document !== state.document || scenario.lecture !== state.lecture)
  const others = state.bookmarks.filter((each) => each !== bookmark)
  // Two experiments can take each other's place, so the one that is left needs a bookmark although the mode stays.
  const isSwap = state.bookmarks.includes(bookmark) && !isElsewhere
  const crossesSandbox = (placeOf(bookmark) === 'sandbox') !== (placeOf(state) === 'sandbox')
  go(store, {
    ...(isElsewhere && { ...scenario, bookmarks: [...others.filter(isLeftPage), ...companions] }),
    ...(isSwap && { bookmarks: withBookmark(others, bookmarkOf(state)) }),
    ...position,
    // Each side keeps its own history, but the protocol is the same on both.
    ...(crossesSandbox && !isProtocolTab(state.tab) && sandbox),
    ...(demonstrationHere(state) && sandbox),
    selection: null,
    hiddenFrom: null,
    ...along,
  })
  afterRun(store, () => syncQuestion(store))
}

/** Changes the details of the mode on screen, such as the range of its answer. It is no transition. */
export function updateMode(
  store: StoreApi<Store>,
  change: (mode: RunMode) => RunMode,
  along: Partial<AppState> = {},
): void {
  const state = store.getState()
  const of = change(runModeOf(state))
  store.setState({ ...along, mode: state.mode.kind === 'map' ? { kind: 'map', of } : of })
}

export function updateExperiment(store: StoreApi<Store>, change: Partial<Experiment>): void {
  updateMode(store, (mode) =>
    'experiment' in mode && mode.experiment
      ? { ...mode, experiment: { ...mode.experiment, ...change } }
      : mode,
  )
}
