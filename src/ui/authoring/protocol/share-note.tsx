/** What Share says about the code in its link. */
import type { ReactElement } from 'react'
import type { Exercise, ScenarioDocument } from '../../../scenario/document/document.ts'
import { lockProblem } from '../../../simulation/protocol/exercise.ts'
import { SOLVED, standingOf } from './exercise-pane.tsx'
import { isEditing, useCode } from './session.ts'
import { type CheckState, hasVerdict, useCheck } from './use-check.ts'

function standing(exercise: Exercise, protocol: string, check: CheckState | null): string {
  if (protocol === exercise.starter)
    return 'The link holds the exercise as it is handed out, without an answer.'
  const problem = lockProblem(exercise, protocol)
  if (problem) return `The code in the link does not solve the exercise. ${problem}`
  if (!check || !hasVerdict(check))
    return 'The code in the link has not passed Check yet, so it may not solve the exercise.'
  const [verdict, explanation] = standingOf(exercise, protocol, check)
  return verdict === SOLVED
    ? 'The code in the link solves the exercise.'
    : `The code in the link is not a solution yet. ${explanation}`
}

export function ShareNote({ document }: { readonly document: ScenarioDocument }): ReactElement {
  const { text, problem } = useCode()
  const check = useCheck()
  const { exercise, protocol = '' } = document
  const isOlder = isEditing(document) && text !== protocol
  return (
    <>
      {isOlder ? (
        <p className="share-warning" role="alert">
          The link holds older code than the editor
          {problem?.text === text
            ? `, because line ${problem.line} has an error. Correct it, and copy the link again.`
            : '. Wait a moment.'}
        </p>
      ) : null}
      {exercise ? <p>{standing(exercise, protocol, check)}</p> : null}
    </>
  )
}
