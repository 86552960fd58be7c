/** Show both: keeps the run from before a change beside the one on screen. */
import type { StoreApi } from 'zustand/vanilla'
import { firstDifference } from '../../../analysis/timeline/first-difference.ts'
import { moment } from '../../../analysis/wording/numbers.ts'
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
  else if (!isSame(comparison, state.comparison)) {
    const stop = store.subscribe(() => {
      if (store.getState().pendingOther) return
      stop()
      offerDifference(store)
    })
    store.setState({ comparison, selection: null })
  }
}

/** Two equal pictures would suggest that the value changes nothing. */
function offerDifference(store: StoreApi<Store>): void {
  const { mode, held, run, other, cursor, notify, toDifference } = store.getState()
  const found =
    mode.kind === 'story' && !held && run && other && firstDifference(run.trace, other.trace, true)
  if (!found || found.time <= cursor.time) return
  notify({
    sentence: `The two runs have the same events until ${moment(found.time)}.`,
    action: { label: 'Go there', run: toDifference },
  })
}

/** Requests the second run whenever the comparison asks for another. */
export function followComparison(store: StoreApi<Store>): void {
  store.subscribe(({ comparison, inputs }, before) => {
    if (comparison === before.comparison && (!comparison || inputs === before.inputs)) return
    const state = store.getState()
    const { document, other, pendingOther, runs } = state
    const [wanted, known] = [comparedInputs(state), pendingOther ?? other?.inputs]
    // The offer's time belongs to the earlier pair.
    if (state.notice?.action?.run === state.toDifference) state.notify(null)
    if (document && wanted && known && isSameRun(document, wanted, known)) return
    if (wanted) runs.startOther(wanted)
    else store.setState({ comparison: null, other: null, pendingOther: null })
  })
}
