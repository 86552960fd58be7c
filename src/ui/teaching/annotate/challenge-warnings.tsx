/** Tells a teacher in Share which of their challenges a student could solve without doing anything. */
import { type ReactElement, useEffect, useState } from 'react'
import { type Simulator, sentenceOf } from '../../../many-runs/marking/assignment.ts'
import { needsNoAction } from '../../../many-runs/marking/challenge.ts'
import { startOf } from '../../../many-runs/search/results/challenge.ts'
import { type Row, shownRows } from '../lecture/outline.ts'
import { useRows } from '../lecture/use-rows.ts'
import { pageSimulator } from '../marking/simulator.ts'

/** The run on screen may have the teacher's solution, so each challenge is simulated as students begin it. */
export async function challengeWarnings(
  rows: readonly Row[],
  simulator: Simulator,
): Promise<string> {
  const warnings: string[] = []
  for (const { opening } of shownRows(rows)) {
    const challenge = opening?.annotation?.challenge && opening.document.challenges?.[0]
    if (!opening || !challenge) continue
    const { document } = opening
    const inputs = startOf(document, challenge)
    if (await needsNoAction(simulator, { document, challenge, inputs }))
      warnings.push(
        `The challenge “${challenge.goal}” is solved without any action. Change its goal before you hand it out.`,
      )
    else if (challenge.seed === undefined && challenge.budget.faults > 0)
      warnings.push(
        `The challenge “${challenge.goal}” allows any seed, and another seed may solve it without any action.`,
      )
  }
  return warnings.join(' ')
}

export function ChallengeWarnings(): ReactElement {
  const { rows } = useRows()
  const [warnings, setWarnings] = useState('')
  useEffect(() => {
    const controller = new AbortController()
    const { signal } = controller
    challengeWarnings(rows, pageSimulator(signal, setWarnings))
      .catch((error: unknown) => `A challenge could not be tried. ${sentenceOf(error)}`)
      .then((found) => signal.aborted || setWarnings(found))
    return () => controller.abort()
  }, [rows])
  return (
    <p className="share-warning" role="status">
      {warnings}
    </p>
  )
}
