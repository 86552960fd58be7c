/** The one menu of operations and faults. Playback holds while it is open. */
import type { StoreApi } from 'zustand/vanilla'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import type { Anchor } from '../drawing/controls/anchor.ts'
import type { AppState, Mark, Store } from './app-state.ts'
import { readyTimeOf } from './changes/by-hand.ts'
import { awaitsExplanation } from './changes/experiment.ts'
import { mapChoice, showsMap } from './changes/what-if.ts'
import { pointedNs } from './editing-text.ts'
import { isRunComplete } from './runs/on-screen.ts'
import { whenReady } from './runs/when-ready.ts'

export interface ActionMenu {
  /** A machine, a message or a part of either. Without one, the menu lists the machines and messages. */
  readonly subject?: Mark | undefined
  /** What Details shows, if that is an event of the subject. */
  readonly details?: Mark
  /** In place of a subject, the parameter that counts the machines of one kind. */
  readonly count?: string
  /** In place of a subject, the id of one of the protocol's rules. */
  readonly rule?: string
  /** The command whose arguments it asks for, or the list of the author's commands. */
  readonly form?: 'send' | 'join' | 'write' | 'read' | 'commands' | undefined
  readonly time: number
  /** What it opens beside. Without it, the menu finds its machine in the picture. */
  readonly anchor?: Anchor | undefined
  /** Whether the user has pointed at an instant on a lane. */
  readonly isOnLane?: boolean
  /** Where the lane was pointed at, in the picture's coordinates. */
  readonly mark?: number | undefined
  /** The user's entry at that place. */
  readonly entry?: Intervention | undefined
  /** The machine to whose lane the user has dragged. */
  readonly other?: string
  /** The machine whose arrow of a multicast it is. */
  readonly receiver?: string | undefined
}

export const instantOnScreen = (state: AppState): number =>
  Math.max(Math.round(pointedNs(state)), readyTimeOf(state))

/** By default a menu acts at the instant on screen. The map shows only its chosen case's, and without one it gives way to the picture. */
export function openMenu(store: StoreApi<Store>, menu: Partial<ActionMenu>): void {
  const isOnMap = showsMap(store.getState())
  const caseTime = isOnMap ? mapChoice(store.getState())?.window.point.fault.time : undefined
  if (isOnMap && caseTime === undefined) store.getState().setPane('story')
  const open = (): void => {
    const state = store.getState()
    if (state.run) store.setState({ menu: { time: caseTime ?? instantOnScreen(state), ...menu } })
  }
  // A run that is still to arrive will move the cursor, and with it the instant of the menu.
  const state = store.getState()
  if (state.waiting[0] || !isRunComplete(state) || awaitsExplanation(state)) whenReady(store, open)
  else open()
}

/** An action of the menu starts from the picture that the user sees, and not from the end of the held playback. */
export function endHeldPlayback(store: StoreApi<Store>): void {
  if (store.getState().menu) store.setState({ playing: false, approach: null })
}
