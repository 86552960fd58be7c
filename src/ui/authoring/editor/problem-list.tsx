/** The draft's problems as text. */
import type { ReactElement } from 'react'
import { useDrafts } from './drafts.ts'
import type { Problem } from './problem.ts'
import { useChecked } from './session.ts'

export function ProblemList({
  onPick,
}: {
  readonly onPick: (problem: Problem) => void
}): ReactElement {
  const { text, problems } = useChecked()
  const isChecking = useDrafts((s) => s.current?.text !== text)
  return (
    <div className="editor-problems" role="status" aria-label="Problems" aria-busy={isChecking}>
      {problems.length === 0 && !isChecking ? <p>✓ No problems</p> : null}
      {problems.map((problem) => (
        <button
          type="button"
          key={`${problem.from} ${problem.message}`}
          onClick={() => onPick(problem)}
        >
          <b data-severity={problem.severity}>
            {problem.severity === 'error' ? 'Error' : 'Warning'} in line {problem.line}:
          </b>{' '}
          {problem.message}
        </button>
      ))}
      {isChecking ? (
        <p className="checking" aria-hidden="true">
          Checking…
        </p>
      ) : null}
    </div>
  )
}
