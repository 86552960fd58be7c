/** Defers moves until the requested run has arrived. */

import type { StoreApi } from 'zustand/vanilla'
import type { Store } from '../app-state.ts'
import { awaitsExplanation } from '../changes/experiment.ts'
import { questionHere } from '../story/questions.ts'
import { mayRelease } from './held.ts'
import { isRunComplete, scaleOf } from './on-screen.ts'
import { awaitsResult } from './other-users-horizon.ts'

/** A threshold must be found before the run at that threshold can be shown. */
function isSearching(state: Store): boolean {
  const question = questionHere(state)
  if (!question || state.backgroundResults[question.id] !== null) return false
  return (
    state.document?.metrics.some(({ name, finds }) => finds && name === question.metric) ?? false
  )
}

export const isReady = (state: Store): boolean =>
  state.refused !== null ||
  (isRunComplete(state) &&
    state.needed === null &&
    state.pendingOther === null &&
    !isSearching(state) &&
    scaleOf(state) !== null &&
    !awaitsExplanation(state))

/** `move` completes the action that requested the run, so it goes before any queued key press. */
export function afterRun(store: StoreApi<Store>, move: () => void): void {
  if (isReady(store.getState())) move()
  else afterThisMove(store, move)
}

/** Called from a waiting move: `move` follows it and whatever it still waits for. */
export function afterThisMove(store: StoreApi<Store>, move: () => void): void {
  store.setState(({ waiting }) => ({ waiting: [move, ...waiting] }))
}

/** Puts `move` at the end of the queue, behind the key presses that wait already. */
export function whenReady(store: StoreApi<Store>, move: () => void): void {
  store.setState(({ waiting }) => ({ waiting: [...waiting, move] }))
}

const movesToResult = new WeakSet<() => void>()

/** `move` comes next, but only in the longer run that holds the result of the last action. */
export function whenResultIsKnown(store: StoreApi<Store>, move: () => void): void {
  movesToResult.add(move)
  afterThisMove(store, move)
}

function isMoveDue(state: Store): boolean {
  const [move] = state.waiting
  return !!move && isReady(state) && !(movesToResult.has(move) && awaitsResult(state))
}

/** The held picture also stays while `awaitsSecondRun`, or one of two runs would fill it for a moment. */
export function runWaitingMoves(
  store: StoreApi<Store>,
  awaitsSecondRun: (state: Store) => boolean,
): void {
  let running = false
  store.subscribe(() => {
    if (running) return
    running = true
    try {
      while (isMoveDue(store.getState())) {
        const [move, ...waiting] = store.getState().waiting
        store.setState({ waiting })
        move?.()
      }
      // The moves come first, so that the picture goes from the old state straight to the final one.
      const state = store.getState()
      if (state.held && mayRelease(state) && !awaitsSecondRun(state)) store.setState({ held: null })
    } finally {
      running = false
    }
  })
}
