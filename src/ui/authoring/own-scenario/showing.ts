/** Puts a text's run on screen, in any system. It resolves nothing. */
import type { StoreApi } from 'zustand/vanilla'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { withHorizonOf } from '../../../scenario/document/horizon.ts'
import type { ResolvedText } from '../../../scenario/text/resolved-text.ts'
import { isFromTerminal } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Opening, Store } from '../../store/app-state.ts'
import { appliedChanges, withoutKeys, withoutValues } from '../../store/changes/values.ts'
import { changeRun, undoBookmark } from '../../store/modes/change-run.ts'
import { replayEndNs } from '../../store/modes/replay.ts'
import { newId } from '../../store/new-id.ts'
import { newScenario } from '../../store/own-scenario.ts'
import { endOf } from '../../store/playback/lesson-playback.ts'
import { clockOf, setPaused } from '../../store/playback/sandbox-clock.ts'
import { resolvedRunHere } from '../../store/resolved-run.ts'
import { afterRun } from '../../store/runs/when-ready.ts'
import { replaceScenario } from './renaming.ts'
import { withText } from './scenario-text.ts'
import '../../store/links/own-document.ts'
import '../../store/pictures/planned-runs.ts'

/** The clock stays at the final picture if the run goes on after that. The next action follows the last one. */
export function showEnd(store: StoreApi<Store>): void {
  const state = store.getState()
  if (state.mode.kind === 'shell' && !resolvedRunHere(state))
    return store.setState({ cursor: endOf(state) })
  const time = replayEndNs(state)
  store.setState({ cursor: { time, ordinal: -1 } })
  setPaused(store, time < (clockOf(state)?.stopNs ?? 0))
}

export function openAtEnd(store: StoreApi<Store>, opening: Opening): void {
  const { document, ownScenario = null } = opening
  // The storage keeps no horizon but the text's own.
  const run = resolvedRunHere({ ...opening, ownScenario })
  const inputs = run ? withHorizonOf(opening.inputs, run.inputs) : opening.inputs
  const isShell = inputs.interventions.some(isFromTerminal)
  const tab = isShell ? 'timeline' : (document.byHand?.history ?? 'diagram')
  store.getState().openRun({ ...opening, inputs, tab })
  if (ownScenario?.resolved?.compared) store.setState({ hidesMachines: true })
  afterRun(store, () => showEnd(store))
}

/** A text with what it has resolved to, in the lesson of its `system` line. */
export interface Written {
  readonly document: ScenarioDocument
  readonly text: string
  readonly resolution: ResolvedText
}

/** Opens a new scenario, which is stored from its first edit on. */
export function openResolved(
  store: StoreApi<Store>,
  { document, text, resolution }: Written,
): void {
  const ownScenario = withText(newScenario(), text, resolution)
  openAtEnd(store, { document, authored: false, inputs: resolution.main.inputs, ownScenario })
}

/**
 * Gives the scenario on screen this text, or makes the session a scenario. If that changes the run, it is one Undo, unless
 * `along` has another `back`, and the picture goes to the new end.
 */
export function showResolved(
  store: StoreApi<Store>,
  { document, text, resolution }: Written,
  along: Partial<AppState> = {},
): void {
  if (!store.getState().ownScenario) replaceScenario(store, { id: newId() }, undefined)
  const state = store.getState()
  const ownScenario = withText(state.ownScenario ?? newScenario(), text, resolution)
  const { inputs } = resolution.main
  if (document.id !== state.document?.id)
    return openAtEnd(store, { document, authored: false, inputs, ownScenario })
  // Below the machines, each of two diagrams would have a quarter of the picture.
  if (!resolution.compared !== !state.ownScenario?.resolved?.compared)
    store.setState({ hidesMachines: !!resolution.compared })
  const isShown = resolvedRunHere({ ...state, ownScenario }) && state.refused === null
  if (isShown && (state.inputs?.horizonNs ?? 0) >= (inputs.horizonNs ?? 0))
    return store.setState({ ownScenario, ...along })
  // The `set` line overrules a value that was chosen under Parameters.
  const overruled = withoutKeys(state.changes, Object.keys(appliedChanges({ ...state, inputs })))
  const values = withoutValues(state, Object.keys(overruled))
  const change = { ownScenario, named: null, selection: null, back: undoBookmark(state), ...along }
  changeRun(store, inputs, { ...values, ...change }, () => showEnd(store))
}
