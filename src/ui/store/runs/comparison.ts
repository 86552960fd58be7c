/** Shows a second run beside the one on screen. */
import type { StoreApi } from 'zustand/vanilla'
import type { Store } from '../app-state.ts'
import { runToCompare, withoutComparison } from './on-screen.ts'

export function compare(store: StoreApi<Store>, on: boolean): void {
  const state = store.getState()
  const { comparisonCandidate, other, document, notify, runs } = state
  if (!on) return store.setState(withoutComparison(state))
  if (other || !document) return
  const wanted = runToCompare(state)
  if (!wanted)
    return notify({
      sentence: 'There is only one run. Add a fault or change a parameter first.',
    })
  const known = comparisonCandidate?.inputs === wanted ? comparisonCandidate : null
  store.setState({ selection: null, other: known })
  if (!known) runs.startOther(wanted)
}
