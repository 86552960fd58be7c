/** The `challenge` field of `sim run`, for marking. */

import { filledText } from '../analysis/story/placeholders.ts'
import {
  type Attempt,
  figuresOfAttempt,
  judge,
  type Verdict,
} from '../many-runs/search/results/challenge.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { either } from '../scenario/document/refusal.ts'
import type { Challenge } from '../scenario/document/schema/challenge-schema.ts'
import { checksum } from '../sharing/links/encoding.ts'
import { documentForStudents } from '../sharing/links/students-challenge.ts'
import { BadInput } from '../simulation/engine/assert.ts'

export function challengeNamed({ id, challenges = [] }: ScenarioDocument, name: string): Challenge {
  const found = challenges.find((each) => each.id === name)
  if (found) return found
  const known = challenges.length > 0 ? `; use ${either(challenges.map((each) => each.id))}` : ''
  throw new BadInput(`The scenario “${id}” has no challenge “${name}”${known}.`)
}

interface Report extends Verdict {
  readonly id: string
  readonly goal: string
  /** A link may carry its own scenario and goal; this tells whether they are the teacher's. */
  readonly definition: string
  readonly explanation?: string
}

export function challengeReport(
  document: ScenarioDocument,
  challenge: Challenge,
  attempt: Attempt,
): Report {
  const verdict = judge(document, challenge, attempt)
  const explanation = filledText(challenge.explanation, figuresOfAttempt(document, attempt))
  return {
    id: challenge.id,
    goal: challenge.goal,
    definition: checksum(JSON.stringify(documentForStudents(document))),
    ...verdict,
    ...(verdict.met && challenge.explanation && { explanation }),
  }
}
