import { useEffect, useReducer } from 'react'
import { useApp } from '../context.ts'
import { figuresHere } from './step-focus.ts'
import { loadPlots, missingPlots } from './sweep-plots.ts'

/** Simulates the plots of the picture on screen, and returns whether all are there. */
export function usePlots(): boolean {
  const document = useApp((s) => s.document)
  const names = useApp((s) => (s.document?.sweeps ? figuresHere(s).join() : ''))
  const [, redraw] = useReducer((count: number) => count + 1, 0)
  const missing = document ? missingPlots(document, names.split(',')).join() : ''
  useEffect(() => {
    if (document && missing) void loadPlots(document, missing.split(',')).then(redraw)
  }, [document, missing])
  return missing === ''
}
