/** Progress and Cancel for a run that takes long to simulate. */
import { type ReactElement, useEffect, useState } from 'react'
import { length } from '../../../analysis/wording/numbers.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import './run-progress.css'

/** Also the delay before it appears, so that short runs show nothing. */
const UPDATE_MS = 700

export function RunProgress(): ReactElement | null {
  const store = useAppStore()
  const run = useApp((s) => (s.refused || s.run?.summary ? null : s.run))
  const [reachedNs, setReachedNs] = useState<number | null>(null)
  useEffect(() => {
    if (!run) return
    const timer = setInterval(() => setReachedNs(run.trace.time(run.trace.length - 1)), UPDATE_MS)
    return () => {
      clearInterval(timer)
      setReachedNs(null)
    }
  }, [run])
  if (!run || reachedNs === null) return null
  const { until } = run.setup
  const share = until && Number.isFinite(until) ? reachedNs / until : undefined
  return (
    <section className="run-progress" aria-label="Simulation progress">
      <progress value={share} aria-label="Simulated time" />
      <span>{length(reachedNs)} simulated</span>
      <Button look="line" onClick={() => store.getState().cancelRun()}>
        Cancel
      </Button>
    </section>
  )
}
