/** Shows the link to which Back or Forward has led, and keeps what the page has already. */

import { dequal } from 'dequal'
import type { StoreApi } from 'zustand/vanilla'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import type { AppState, Opening, Store } from '../app-state.ts'
import { isSameRun } from '../changes/values.ts'
import { lookInside } from '../inside/entering.ts'
import { findLevel } from '../inside/level-here.ts'
import { seekInLevel } from '../inside/level-playback.ts'
import type { Bookmark } from '../modes/bookmark.ts'
import { returnTo, updateExperiment } from '../modes/go.ts'
import {
  answerHere,
  demonstrationBehind,
  experimentHere,
  isClocked,
  placeOf,
} from '../modes/mode.ts'
import { linkedMode } from '../modes/recognise.ts'
import { openedPage } from '../story/pages.ts'
import { sameRun } from './loaded-runs.ts'
import { openedRun, pinnedBy, showComparison } from './opening.ts'

/** The Sandbox from which the user has opened an explanation or the map, if the link leads to where it was left. */
function sandboxLeft(state: AppState, opening: Opening): Bookmark | null {
  const { back, mode, screen, document } = state
  if (screen !== 'scenario' || !back?.inputs || !isClocked(back.mode) || isClocked(mode))
    return null
  const isThere =
    !opening.isMap &&
    opening.cursor?.time === back.cursor.time &&
    dequal(opening.document, document) &&
    isSameRun(opening.document, opening.inputs, back.inputs) &&
    isClocked(linkedMode(state, opening))
  return isThere ? back : null
}

/** Opens a link of the history, with the runs on screen if it needs no others. */
export function revisit(store: StoreApi<Store>, opening: Opening): void {
  const state = store.getState()
  if (!dequal(opening.ownScenario ?? null, state.ownScenario)) return reopen(store, opening)
  const left = sandboxLeft(state, opening)
  // The link alone would open it paused.
  if (left)
    return returnTo(store, left, {
      ...left.sandbox,
      diagramZoom: opening.viewpoint?.diagramZoom ?? null,
    })
  const named = openedRun(opening)
  const isElsewhere = named !== state.named || openedPage(opening) || opening.step === TAKEAWAY
  const isLeaving = answerHere(state) || placeOf(state) === 'map'
  const isEntering = opening.answer || opening.isMap || opening.watch || opening.entersSandbox
  const isOtherView =
    state.mode.kind === (opening.showsAccount ? 'operations' : 'account') ||
    !dequal(demonstrationBehind(experimentHere(state)), opening.demonstration)
  if (isLeaving || isEntering || isOtherView || isElsewhere || !sameRun(state, opening))
    return reopen(store, opening)
  store.setState({
    playing: false,
    inside: null,
    pinned: pinnedBy(opening, named),
    code: opening.code ?? false,
  })
  updateExperiment(store, {
    step: (opening.experiment ?? 1) - 1,
    isRevealed: opening.isRevealed ?? false,
  })
  if (opening.tab) state.setTab(opening.tab)
  showComparison(store, opening)
  state.select(opening.selection ?? null)
  if (opening.cursor) state.seek(opening.cursor)
  store.setState({ ...opening.viewpoint })
  // An open question must not stop a link short of its instant.
  const { openQuestion, cursor } = store.getState()
  if (openQuestion !== null && opening.cursor && cursor.time < opening.cursor.time)
    reopen(store, opening)
}

function reopen(store: StoreApi<Store>, opening: Opening): void {
  const { document, answers, openRun } = store.getState()
  openRun(opening)
  // Answers carry over to another run of the same scenario.
  if (opening.document === document) store.setState({ answers })
}

/** Shows a link's level in the run on screen, which may have faults that the link lacks. False if it has no such level. */
export function revisitLevel(store: StoreApi<Store>, opening: Opening): boolean {
  const { viewpoint, cursor, tab = 'diagram', selection = null } = opening
  const level = findLevel(store.getState(), viewpoint?.inside)
  if (!viewpoint || !level) return false
  lookInside(store, level.name)
  const { exits } = store.getState()
  store.setState({ ...viewpoint, exits, tab, selection })
  seekInLevel(store, cursor?.time ?? level.from)
  return true
}
