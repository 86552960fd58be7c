/** What Next and Back do at either end of an experiment or a sandbox. */

import type { StoreApi } from 'zustand/vanilla'
import type { AppState, Store } from '../app-state.ts'
import type { Turn } from './behaviour.ts'
import { leaveOwnPage } from './left-pages.ts'
import { placeOf } from './mode.ts'

const offerToLeave = (direction: 1 | -1): string =>
  `Press ${direction > 0 ? 'Next' : 'Back'} again to return to the lesson.`

/** Whether the screen says that a turn in this direction returns to the lesson. */
export const offersToLeave = ({ notice }: AppState, direction: 1 | -1): boolean =>
  notice?.sentence === offerToLeave(direction)

/** The offer is withdrawn as soon as it may have become false. */
function offer(store: StoreApi<Store>, direction: 1 | -1): void {
  const { cursor, inputs, mode, notify } = store.getState()
  const notice = { sentence: offerToLeave(direction) }
  notify(notice)
  const stop = store.subscribe(() => {
    const now = store.getState()
    // A running clock moves the cursor and the horizon on, and the end stays the end.
    const isAtEdge = direction > 0 ? now.cursor.time >= cursor.time : now.cursor === cursor
    const isSameWork =
      now.inputs?.interventions === inputs?.interventions &&
      now.inputs?.parameters === inputs?.parameters
    const isUnchanged = now.presenting && now.mode.kind === mode.kind && isAtEdge && isSameWork
    if (now.notice === notice && isUnchanged) return
    stop()
    if (now.notice === notice) notify(null)
  })
}

/**
 * One press too many never leaves. A slide remote cannot reach the buttons that do, so in Present that press offers the
 * way back, and the next one takes it.
 */
export function reachEdge(store: StoreApi<Store>, { direction, isConfirmed }: Turn): void {
  const state = store.getState()
  if (leaveOwnPage(store, direction)) return
  // The library's lesson is no part of a user's own scenario.
  if (!state.presenting || state.embed || state.ownScenario)
    store.setState({
      announcement: direction > 0 ? 'The end of your experiment.' : 'There is no earlier step.',
    })
  else if (!isConfirmed) offer(store, direction)
  else if (placeOf(state) === 'sandbox') state.visit('lesson')
  else state.resume()
}
