/** The numbered account of a sandbox of operations, which is paged like an experiment. Any action returns to the sandbox. */

import type { StoreApi } from 'zustand/vanilla'
import type { Store } from '../app-state.ts'
import { isAtResult } from '../changes/experiment.ts'
import { showExperimentStep, showOpeningPage } from '../playback/experiment-playback.ts'
import type { Behaviour } from './behaviour.ts'
import { undoBookmark } from './change-run.ts'
import { EXPERIMENT, resumeStory } from './experiment.ts'
import { go, returnTo } from './go.ts'
import { accountMode, newExperiment, operationsMode } from './mode.ts'

/** The two views draw different histories, so neither takes the other's zoom. */
const OTHER_VIEW = { selection: null, notice: null, diagramZoom: null } as const

/** An account that rests on its result would end at the class's first press of Next. */
export function rewindAccount(store: StoreApi<Store>): void {
  const state = store.getState()
  if (state.mode.kind === 'account' && isAtResult(state)) showExperimentStep(store, 0, 'jump')
}

export function openAccount(store: StoreApi<Store>): void {
  const state = store.getState()
  if (state.mode.kind !== 'operations' || state.refused !== null) return
  const mode = accountMode(state.mode.experiment)
  const view = { ...OTHER_VIEW, tab: 'diagram', timeRange: null, unfolded: [] } as const
  go(store, { ...view, mode, back: undoBookmark(state) }, () => showOpeningPage(store))
}

/** Returns to the sandbox as it was left. After a link, it is paused at the instant on screen. */
export function closeAccount(store: StoreApi<Store>): void {
  const { mode, back } = store.getState()
  if (mode.kind !== 'account') return
  if (back) return returnTo(store, back, { ...OTHER_VIEW, ...back.sandbox })
  const { baseline, page } = mode.experiment
  go(store, { ...OTHER_VIEW, mode: operationsMode(newExperiment(baseline, page), true) })
}

export const ACCOUNT: Behaviour = {
  ...EXPERIMENT,
  undo: closeAccount,
  resume: (store) => resumeStory(store),
}
