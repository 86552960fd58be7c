/** Starts runs, shows how far they are, and stops them. */
import type { ReactElement, ReactNode } from 'react'
import { count } from '../../../analysis/wording/numbers.ts'
import { distinct, keyOf, type RunRequest } from '../../../many-runs/lab/run-request.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { type LabRuns, labRuns } from './lab-runs.ts'
import { useProgress } from './use-lab.ts'
import './run-bar.css'

interface Props {
  readonly label: string
  readonly requests: readonly RunRequest[]
  readonly documents: readonly ScenarioDocument[]
  readonly runs?: LabRuns
  readonly children?: ReactNode
}

export function RunBar(props: Props): ReactElement {
  const { label, requests, documents, runs = labRuns, children } = props
  const { results, done, all } = useProgress(runs)
  const left = distinct(requests).filter((request) => !results.has(keyOf(request))).length
  return (
    <div className="run-bar">
      {all > 0 ? (
        <Button look="line" onClick={() => runs.cancel()}>
          Cancel
        </Button>
      ) : (
        <Button
          look={left === 0 ? 'line' : 'solid'}
          // A disabled button would lose focus when the last run finishes.
          aria-disabled={left === 0}
          onClick={() => left > 0 && runs.start(requests, documents)}
        >
          {label}
        </Button>
      )}
      {all > 0 ? <progress value={done} max={all} aria-label="Runs done" /> : null}
      <p className="num" role="status">
        {all > 0
          ? `${done} of ${count(all, 'run')}`
          : left === 0
            ? 'All runs are done.'
            : `${count(left, 'run')} remaining.`}
      </p>
      <div className="grow" />
      {children}
    </div>
  )
}
