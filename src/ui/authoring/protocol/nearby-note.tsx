/** An edit that shifts a timer can make a counterexample pass. A short search near it tells that from a repair. */
import { type ReactElement, useEffect, useState } from 'react'
import { runCheck } from '../../../worker/client-pool.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { finishedRun } from './shown-run.ts'
import { checkJobOf, repeatsCounterexample, startCheck } from './use-check.ts'

type Status = 'running' | 'found' | 'clean' | 'none'

/** Belongs under a run that passes. */
export function NearbyNote(): ReactElement | null {
  const store = useAppStore()
  const document = useApp((state) => state.document)
  const parameters = useApp((state) => JSON.stringify(state.inputs?.parameters))
  const isRepeat = useApp(repeatsCounterexample)
  // The search has the same faults. If one names a message that is no longer sent, a pass shows nothing.
  const hasMissed = useApp((state) => Boolean(finishedRun(state)?.summary?.didNotApply.length))
  const [status, setStatus] = useState<Status>('none')
  // biome-ignore lint/correctness/useExhaustiveDependencies: the job is made of the document and the parameters
  useEffect(() => {
    const job = checkJobOf(store.getState())
    setStatus(job?.near ? 'running' : 'none')
    if (!job?.near) return
    let result: Status = 'clean'
    const endsWith = (ending: Status) => (): void => {
      result = ending
    }
    const listener = {
      found: endsWith('found'),
      failed: endsWith('none'),
      tooSlow: endsWith('none'),
    }
    const ended = (): void => setStatus(result)
    return runCheck({ ...job, runs: 0 }, { ...listener, progressed() {}, ended }, 1)
  }, [store, document, parameters])
  if (status === 'none' || (status === 'clean' && !isRepeat)) return null
  return (
    <p className="check-note" aria-live="polite">
      {status === 'running' ? 'Searching near the last counterexample…' : null}
      {status === 'clean' && hasMissed
        ? '⚠ A fault of the last counterexample no longer strikes, so this run shows no repair. Press Check.'
        : null}
      {status === 'clean' && !hasMissed
        ? 'Runs near the last counterexample pass too. Check tries others.'
        : null}
      {status === 'found' ? (
        <>
          <b>⚠ A similar run still fails.</b> The edit may only have changed the timing.{' '}
          <Button look="line" onClick={() => startCheck(store)}>
            Show that run
          </Button>
        </>
      ) : null}
    </p>
  )
}
