/** Changes the actions of a session. Each change is one Undo. */

import type { StoreApi } from 'zustand/vanilla'
import {
  fitsLink,
  formatIntervention,
  tooManyFaults,
} from '../../../sharing/links/interventions.ts'
import {
  type Intervention,
  isFromTerminal,
  isOpeningLine,
  type RunInputs,
} from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../../../ui/store/app-state.ts'
import { sortedByTime } from '../../../ui/store/changes/added.ts'
import { watchTargets } from '../../../ui/store/changes/by-hand.ts'
import { isAmongOtherUsers } from '../../../ui/store/changes/other-users.ts'
import { followMessages } from '../../../ui/store/changes/session-faults.ts'
import { differingValues } from '../../../ui/store/changes/values.ts'
import { changeRun, undoBookmark } from '../../../ui/store/modes/change-run.ts'
import { clockOf, goOnFrom, reachedNs } from '../../../ui/store/playback/sandbox-clock.ts'
import { shownState } from '../../../ui/store/runs/held.ts'
import { readSession, type TextProblem } from './action-text.ts'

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

const isSame = (a: readonly Intervention[], b: readonly Intervention[]): boolean =>
  a.map(formatIntervention).join('\n') === b.map(formatIntervention).join('\n')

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
  const interventions = withOpening(actions, action.typedOn ?? action.target, false)
  const announcement = replacement ? 'The action is changed.' : 'The action is removed.'
  replaceSession(store, { ...inputs, interventions }, { announcement, cursor })
}

/** Makes the session that the text describes, and calls `done` once that has run. */
export function applyText(
  store: StoreApi<Store>,
  text: string,
  done: () => void,
): TextProblem | undefined {
  const { document, inputs, cursor } = store.getState()
  if (!document || !inputs) return undefined
  const session = readSession(document, inputs, text)
  if ('line' in session) return session
  const { system, actions, parameters, seed } = session
  if (!fitsLink(actions)) return { line: 1, sentence: tooManyFaults(actions) }
  const hadOpening = inputs.interventions.some(isOpeningLine)
  const interventions = withOpening(actions, system.terminals[0] ?? '', hadOpening)
  const next = { ...inputs, parameters, seed, interventions }
  const hasSameValues =
    seed === inputs.seed && Object.keys(differingValues(document, next, inputs)).length === 0
  if (hasSameValues && isSame(interventions, inputs.interventions)) done()
  else replaceSession(store, next, { announcement: 'The text is applied.', cursor }, done)
  return undefined
}
