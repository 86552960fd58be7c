import type { ReactElement } from 'react'
import { useApp } from '../store/context.ts'
import { isAtOpenQuestion } from '../store/story/questions.ts'

/** Announces each move to screen readers. */
export function Spoken(): ReactElement {
  const spoken = useApp((s) => s.announcement)
  const waits = useApp((s) => s.screen === 'scenario' && isAtOpenQuestion(s))
  return (
    <p className="aside" aria-live="polite">
      {spoken}
      {waits ? ' The run waits here for your answer to the question.' : null}
    </p>
  )
}
