/** The ways into a level and out of it. Neither changes the run or the mode. */

import type { StoreApi } from 'zustand/vanilla'
import type { Level } from '../../../analysis/inside/level.ts'
import type { AppState, Exit, Store } from '../app-state.ts'
import type { Behaviour } from '../modes/behaviour.ts'
import { isReady } from '../runs/when-ready.ts'
import { findLevel, levelHere, offeredLevel, pathOf, shownLevel } from './level-here.ts'
import { isAtLevelEnd, playLevel, seekInLevel, showLevelFrom, skipLevel } from './level-playback.ts'

const CLEARED = { menu: null, selection: null, timeRange: null } as const
const TEXT_SHOWN = { pane: 'story', listsSuggestions: false } as const
export const MISSING_LEVEL =
  'This run does not have the thing that the link looks inside, so the whole run is shown.'

function exitOf(state: AppState): Exit {
  const { tab, figure, timeRange, pane, listsSuggestions, selection } = state
  const { inside, cursor, playing, approach } = state
  return {
    inside,
    view: { tab, figure, timeRange },
    column: { pane, listsSuggestions, selection },
    playback: { cursor, playing, approach },
  }
}

export function lookInside(store: StoreApi<Store>, name: string | undefined): void {
  const state = store.getState()
  const level = findLevel(state, name)
  if (!level || state.other || level.name === state.inside) return
  const path = pathOf(state, level.name).map((each) => each.name)
  if (pathOf(state, state.inside).includes(level)) return leaveTo(store, level.name)
  // After an action the outer levels have no instant of their own, and going further in must not lose the present.
  const present = { cursor: state.cursor, playing: false, approach: null }
  const outer = state.exits.length === 0 && state.inside !== null ? [{ inside: null }] : state.exits
  const exits = [...outer.map((exit) => ({ playback: present, ...exit })), exitOf(state)]
  store.setState({
    ...CLEARED,
    ...TEXT_SHOWN,
    inside: level.name,
    exits: exits.filter(({ inside }) => inside === null || path.includes(inside)),
    ...(level.topic !== undefined && { tab: 'timeline', figure: null }),
    approach: null,
    cursor: { time: level.from, ordinal: -1 },
    announcement: level.title,
  })
  showLevelFrom(store, level.from)
}

/** Goes up to a level of the path, or out of them all for null. */
export function leaveTo(store: StoreApi<Store>, name: string | null): void {
  const state = store.getState()
  if (state.inside === null) return
  const above = pathOf(state, name).map((each) => each.name)
  const exit = state.exits.find(({ inside }) => inside === name)
  // A level that was passed over on the way in takes the instant of the one above it.
  const exits = state.exits.filter(
    (each) => each !== exit && (each.inside === null || above.includes(each.inside)),
  )
  const playback = (exit ?? exits.at(-1))?.playback
  store.setState({
    ...CLEARED,
    inside: name,
    exits,
    playing: false,
    ...(state.pane === 'why' && TEXT_SHOWN),
    ...exit?.view,
    ...exit?.column,
    ...exit?.playback,
    announcement: findLevel(state, name)?.title ?? 'You are no longer looking inside.',
  })
  if (!exit && playback) seekInLevel(store, playback.cursor.time, playback.playing)
}

/** A command's chart is the session's own, so the way back stops there only if the user has opened that command. */
const isStop = ({ inside, exits }: AppState, { kind, name }: Level): boolean =>
  kind !== 'command' || name === inside || exits.some((exit) => exit.inside === name)

/** Where the column's button and a slide remote's Back lead. */
export function levelBehind(state: AppState): string | null {
  const outer = findLevel(state, levelHere(state)?.outer)
  return outer && isStop(state, outer) ? outer.name : null
}

export const goBack = (store: StoreApi<Store>): void =>
  leaveTo(store, levelBehind(store.getState()))

/** Goes up one level of the path. */
export const goUp = (store: StoreApi<Store>): void =>
  leaveTo(store, pathOf(store.getState(), store.getState().inside).at(-2)?.name ?? null)

/** The fields that keep the shown level open through an action. Leaving then keeps the present instant. */
export function stayingInside(state: AppState): Partial<AppState> {
  const level = shownLevel(state)
  if (!level) return {}
  const exits = state.inside === null ? [exitOf(state)] : state.exits
  return {
    inside: level.name,
    exits: exits.map(({ playback: _left, column: _column, ...exit }) => exit),
    tab: state.inside === null ? 'timeline' : state.tab,
  }
}

/** Goes on in the innermost level that was open `before` an action, and is still under way at its instant. False if none does. */
export function goOnInside(store: StoreApi<Store>, before: AppState, ns: number): boolean {
  const path = pathOf(before, shownLevel(before)?.name)
    .filter((level) => isStop(before, level) && (!level.hasEnded || ns < level.to))
    .map(({ name }) => name)
  const state = store.getState()
  const name = path.findLast((each) => ns <= (findLevel(state, each)?.to ?? -1)) ?? null
  if (name !== state.inside) leaveTo(store, name)
  if (name !== null) showLevelFrom(store, ns)
  return name !== null
}

/** A slide remote goes down with Next, and up with Back. A program's turn is meant for the lesson. */
export const insideBehaviour = (ofMode: Behaviour): Behaviour => ({
  ...ofMode,
  turn(store, turn) {
    const state = store.getState()
    if (turn.isDirect) {
      leaveTo(store, null)
      return ofMode.turn(store, turn)
    }
    const inner = offeredLevel(state)
    if (turn.direction < 0) goBack(store)
    else if (!isAtLevelEnd(state)) skipLevel(store)
    else if (inner) lookInside(store, inner.name)
    else leaveTo(store, null)
  },
  isAtEdge: (state, turn) => turn.isDirect && ofMode.isAtEdge(state, turn),
  play: playLevel,
})

/** Closes a level that cannot be shown, and gives one that is named by its topic its own name. */
export function checkLevels(store: StoreApi<Store>): void {
  store.subscribe(() => {
    const state = store.getState()
    const { inside, waiting, held } = state
    if (inside === null || held || waiting.length > 0 || !isReady(state)) return
    const level = levelHere(state)
    if (state.other) leaveTo(store, null)
    else if (!level) {
      leaveTo(store, null)
      state.notify({ sentence: MISSING_LEVEL })
    } else if (level.name !== inside) store.setState({ inside: level.name })
  })
}
