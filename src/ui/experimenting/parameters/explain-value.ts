/** The card's way to the account of its run. */
import type { StoreApi } from 'zustand/vanilla'
import type { AppState, Store } from '../../store/app-state.ts'
import { userFaults } from '../../store/changes/faults.ts'
import { explainChanges } from '../../store/changes/parameter-actions.ts'
import { experimentHere, isOnPage } from '../../store/modes/mode.ts'
import { whenReady } from '../../store/runs/when-ready.ts'
import { pageHere } from '../../store/story/steps.ts'

/** The account of a fault or of a Sandbox is not about a value. */
export const canExplainValue = (state: AppState): boolean =>
  (isOnPage(state) || state.mode.kind === 'experiment') && userFaults(state).length === 0

export function explainValue(store: StoreApi<Store>, key: string): void {
  whenReady(store, () => {
    const state = store.getState()
    state.compare(null)
    state.setPane('story')
    store.setState({ card: key })
    explainChanges(store, pageHere(state), experimentHere(state))
  })
}
