/** Changes the actions of a session. Each change is one Undo. */

import type { StoreApi } from 'zustand/vanilla'
import {
  type Intervention,
  isFromTerminal,
  isOpeningLine,
  type RunInputs,
} from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../app-state.ts'
import { changeRun, undoBookmark } from '../modes/change-run.ts'
import { clockOf, goOnFrom, reachedNs } from '../playback/sandbox-clock.ts'
import { shownState } from '../runs/held.ts'
import { sortedByTime } from './added.ts'
import { watchTargets } from './by-hand.ts'
import { hasTyped } from './faults.ts'
import { isAmongOtherUsers } from './other-users.ts'
import { followMessages } from './session-faults.ts'

/** Commands, transactions and messages are numbered in order, so after an edit a name may mean another. */
const FORGOTTEN = { selection: null, selectedBar: null, chosenEvent: null, notice: null } as const

/** Whether the picture shows all the work finished. Other users never finish. */
function showsEnd(state: AppState): boolean {
  const clock = clockOf(shownState(state))
  return !!clock && state.cursor.time >= Math.min(clock.settledNs, clock.stopNs)
}

/**
 * Runs the session with other inputs. The picture stays at `cursor`, or at the end if that is where it was. `then` is not
 * called if the simulator refuses the run.
 */
function replaceSession(
  store: StoreApi<Store>,
  inputs: RunInputs,
  { announcement, cursor }: Pick<AppState, 'announcement' | 'cursor'>,
  then?: () => void,
): void {
  const before = { ...store.getState(), cursor }
  // An empty session has no instant worth keeping, and its machines may still be starting.
  const isEmpty = !!before.inputs?.interventions.every(isOpeningLine)
  const isAtEnd = (isEmpty || showsEnd(before)) && !isAmongOtherUsers(before)
  const [follow, reportTargets] = [followMessages(store), watchTargets(store)]
  const along = { ...FORGOTTEN, named: null, announcement, cursor, back: undoBookmark(before) }
  changeRun(store, inputs, along, () =>
    follow(() => {
      const state = store.getState()
      if (state.refused !== null) return
      const stopNs = clockOf(state)?.stopNs ?? 0
      const keepsInstant = !isAtEnd || isAmongOtherUsers(state)
      goOnFrom(store, keepsInstant ? Math.min(cursor.time, stopNs) : stopNs)
      reportTargets()
      then?.()
    }),
  )
}

/** Without any line, the run would be the lesson's again. */
function withOpening(
  actions: readonly Intervention[],
  terminal: string,
  hadOne: boolean,
): readonly Intervention[] {
  const isNeeded = (hadOne || !actions.some(isFromTerminal)) && !actions.some(isOpeningLine)
  const opening = { time: 0, action: 'type', target: terminal, text: '' } as const
  return sortedByTime(isNeeded ? [opening, ...actions] : actions)
}

/** Without a replacement, the action is removed. One that is moved to the instant of others follows them. */
export function editAction(
  store: StoreApi<Store>,
  action: Intervention,
  replacement?: Intervention,
): void {
  const state = store.getState()
  const { inputs } = state
  const index = inputs?.interventions.indexOf(action) ?? -1
  if (!inputs || index < 0) return
  // Choosing the action has gone back to its instant, where nothing shows of what the edit changes.
  const reached = { time: Math.max(reachedNs(state), replacement?.time ?? 0), ordinal: -1 }
  const cursor = state.cursor.time === action.time ? reached : state.cursor
  const others = inputs.interventions.toSpliced(index, 1)
  const place = replacement?.time === action.time ? index : others.length
  const actions = replacement ? others.toSpliced(place, 0, replacement) : others
  const interventions = hasTyped(state)
    ? withOpening(actions, action.typedOn ?? action.target, false)
    : sortedByTime(actions)
  const announcement = replacement ? 'The action is changed.' : 'The action is removed.'
  replaceSession(store, { ...inputs, interventions }, { announcement, cursor })
}
