/** Requests another run of the scenario, and forgets what was derived from the last. */
import type { StoreApi } from 'zustand/vanilla'
import { bindDocument } from '../../document/bind.ts'
import type { RunInputs } from '../../trace/run-inputs.ts'
import type { AppState, Store } from './app-state.ts'
import type { Runs } from './runs.ts'

/** Clears what was derived from the previous run; answers are kept. */
export const NEW_RUN: Partial<AppState> = {
  refused: null,
  menu: null,
  replay: null,
  approach: null,
  finished: false,
  waiting: [],
  awaitedPage: null,
  needed: null,
  openQuestion: null,
  backgroundResults: {},
  whyAnswer: undefined,
}

/** Requests a run, unless the parameters violate a constraint. */
export function rerun(
  store: StoreApi<Store>,
  runs: Runs,
  inputs: RunInputs,
  along: Partial<AppState> = {},
): void {
  const { document } = store.getState()
  if (!document) return
  const bind = bindDocument(document, inputs.parameters)
  store.setState({
    ...NEW_RUN,
    ...withoutComparison(store.getState()),
    ...along,
    inputs,
    playing: false,
  })
  if (bind.ok) runs.start(inputs, document)
  else store.setState({ refused: bind.sentence })
}

/** Ends a comparison, moving the selection to the first run. */
export function withoutComparison({ selection }: AppState): Pick<AppState, 'other' | 'selection'> {
  return {
    other: null,
    selection: selection?.comparedRun === 2 ? { entity: selection.entity } : selection,
  }
}
