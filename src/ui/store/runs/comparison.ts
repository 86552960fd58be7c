/** Show both: keeps the run from before a change beside the one on screen. */
import type { StoreApi } from 'zustand/vanilla'
import { isSame } from '../../picture/is-same.ts'
import type { Comparison, Store } from '../app-state.ts'
import { comparedInputs, comparisonsHere } from '../changes/before.ts'
import { isSameRun } from '../changes/values.ts'
import { withoutComparison } from './on-screen.ts'

export function compare(
  store: StoreApi<Store>,
  comparison: Comparison | null | undefined = comparisonsHere(store.getState())[0],
): void {
  const state = store.getState()
  if (comparison === undefined)
    state.notify({ sentence: 'There is only one run. Add a fault or change a parameter first.' })
  else if (!comparison) store.setState(withoutComparison(state))
  else if (!isSame(comparison, state.comparison)) store.setState({ comparison, selection: null })
}

/** Requests the second run whenever the comparison asks for another. */
export function followComparison(store: StoreApi<Store>): void {
  store.subscribe(({ comparison, inputs }, before) => {
    if (comparison === before.comparison && (!comparison || inputs === before.inputs)) return
    const state = store.getState()
    const { document, other, pendingOther, runs } = state
    const [wanted, known] = [comparedInputs(state), pendingOther ?? other?.inputs]
    if (document && wanted && known && isSameRun(document, wanted, known)) return
    if (wanted) runs.startOther(wanted)
    else store.setState({ comparison: null, other: null, pendingOther: null })
  })
}
