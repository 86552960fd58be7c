/** The run that the code, its results and its variables are about. */
import { useState } from 'react'
import type { AppState, RunView } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'

/** The finished run of the document on screen. */
export const finishedRun = ({ run, inputs }: AppState): RunView | null =>
  run?.summary && run.inputs === inputs ? run : null

/** The previous run stays while the next is simulated, so that the panel does not flicker. */
export function useShownRun(): RunView | null {
  const latest = useApp(finishedRun)
  const isAwaited = useApp((s) => s.document !== null && s.refused === null)
  const [kept, keep] = useState(latest)
  if (latest && latest !== kept) keep(latest)
  return latest ?? (isAwaited ? kept : null)
}
