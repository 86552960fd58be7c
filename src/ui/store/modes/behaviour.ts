/** What a mode must supply. `behaviours.ts` has one of these for each mode. */
import type { StoreApi } from 'zustand/vanilla'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import type { Store } from '../app-state.ts'

/** A press of Next or Back. */
export interface Turn {
  readonly direction: 1 | -1
  /** A direct turn comes from a program that counts its turns, so it may leave the user's changes. */
  readonly isDirect: boolean
  /** When it was pressed, the screen said that this turn returns to the lesson. */
  readonly isConfirmed?: boolean
  /** It came before the user could have seen the page, so it reveals no answer. */
  readonly isHurried?: boolean
}

/** A fault or an operation that the user has just added. */
export interface Action {
  /** Where it takes effect. */
  readonly at: Cursor
  /** The time that was on screen, in ns. */
  readonly shownNs: number
}

export interface Behaviour {
  /** Next and Back. The run is ready. */
  turn(store: StoreApi<Store>, turn: Turn): void
  /** Whether that turn has nowhere to go, so that a page that embeds the lesson takes over. */
  isAtEdge(state: Store, turn: Turn): boolean
  play(store: StoreApi<Store>): void
  /** Shows what an action has caused. The run that holds it is ready. */
  showAction(store: StoreApi<Store>, action: Action): void
  /** Takes back the latest change. In the map, that is its opening. */
  undo(store: StoreApi<Store>): void
  /** Shows the lesson's own run without the user's faults, where no bookmark leads there. */
  resume(store: StoreApi<Store>): void
}
