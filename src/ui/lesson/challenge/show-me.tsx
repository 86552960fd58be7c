/** Searches for a solution in workers, and opens the first that is found. */

import { type ReactElement, useEffect, useRef, useState } from 'react'
import { count } from '../../../analysis/wording/numbers.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { runSearch } from '../../../worker/client-pool.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useAppStore } from '../../store/context.ts'
import { playExperiment } from '../../store/playback/experiment-playback.ts'
import { afterRun } from '../../store/runs/when-ready.ts'
import type { ChallengeProps } from './challenge-pane.tsx'

/** Limits redraws, and what a screen reader is told. */
const ATTEMPTS_PER_UPDATE = 10

export function ShowMe({ document, challenge }: ChallengeProps): ReactElement {
  const store = useAppStore()
  const cancel = useRef<() => void>(null)
  const [progress, setProgress] = useState<{ done: number; all?: number } | null>(null)
  const [message, setMessage] = useState('')
  useEffect(() => () => cancel.current?.(), [])

  const play = (solution: RunInputs): void => {
    store.getState().change(solution)
    const cursor = { time: solution.interventions[0]?.time ?? 0, ordinal: -1 }
    afterRun(store, () => playExperiment(store, cursor, 0))
  }
  const search = (): void => {
    let done = 0
    let result: string | undefined
    setMessage('')
    setProgress({ done })
    const stop = runSearch(
      { document, challenge },
      {
        attempted: (all) => {
          if (++done % ATTEMPTS_PER_UPDATE === 0) setProgress({ done, all })
        },
        solved: (solution) => {
          result = `Found a solution after ${count(done + 1, 'attempt')}.`
          play(solution)
        },
        failed: (sentence) => {
          result = `The search failed: ${sentence}`
        },
        ended: () => {
          setProgress(null)
          setMessage(result ?? `No solution in ${count(done, 'attempt')}. One may still exist.`)
        },
      },
    )
    cancel.current = () => {
      result ??= 'The search was cancelled.'
      stop()
    }
  }
  return (
    <div className="form-row">
      <Button look="line" onClick={() => (progress ? cancel.current?.() : search())}>
        {progress ? 'Cancel the search' : 'Show me'}
      </Button>
      {progress ? (
        <progress aria-label="Attempts" value={progress.all && progress.done} max={progress.all} />
      ) : null}
      <p role="status">{message}</p>
    </div>
  )
}
