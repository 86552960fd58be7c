import { useEffect, useReducer } from 'react'
import type { AppState } from '../app-state.ts'
import { useApp, useAppStore } from '../context.ts'
import { shownState } from '../runs/held.ts'
import { figuresHere, loadPlotsHere, plotValues } from './step-focus.ts'
import { dropOtherPlots, missingPlots } from './sweep-plots.ts'

/** Names the plots that the picture lacks, with their values. It is empty if there are none. */
function missingHere(state: AppState): string {
  const { document } = state
  if (!document?.sweeps) return ''
  const [names, values] = [figuresHere(state), plotValues(state)]
  const missing = values.flatMap((each) => missingPlots(document, names, each))
  return missing.length > 0 ? JSON.stringify([missing, values]) : ''
}

/** Simulates the plots of the picture on screen, and returns whether all are there. */
export function usePlots(): boolean {
  const store = useAppStore()
  const document = useApp((s) => shownState(s).document)
  const missing = useApp((s) => missingHere(shownState(s)))
  const [, redraw] = useReducer((count: number) => count + 1, 0)
  useEffect(() => {
    if (!document || !missing) return
    const state = shownState(store.getState())
    dropOtherPlots(document, figuresHere(state), plotValues(state))
    void loadPlotsHere(state).then(redraw)
  }, [store, document, missing])
  return missing === ''
}
