/**
 * Compares an experiment's screen with its two traces, and with the operations and decisions that their systems state.
 * Like a check, it imports only types from what it judges, so that it shares none of its mistakes.
 */

import { compare } from './comparison.ts'
import { DIAGRAM_REQUIREMENTS } from './diagram-requirements.ts'
import type { Evidence, Requirement } from './evidence.ts'
import { FIGURE_REQUIREMENTS } from './figure-requirements.ts'
import { HEADLINE_REQUIREMENTS } from './headline-requirements.ts'
import { LIST_REQUIREMENTS } from './list-requirements.ts'
import { WORK_REQUIREMENTS } from './work-requirements.ts'

export const REQUIREMENT_GROUPS: Readonly<Record<string, readonly Requirement[]>> = {
  headline: HEADLINE_REQUIREMENTS,
  list: LIST_REQUIREMENTS,
  work: WORK_REQUIREMENTS,
  diagram: DIAGRAM_REQUIREMENTS,
  figures: FIGURE_REQUIREMENTS,
}

export const REQUIREMENTS: readonly Requirement[] = Object.values(REQUIREMENT_GROUPS).flat()

export interface Finding {
  readonly requirement: string
  /** The first breach. */
  readonly says: string
}

export function audit(evidence: Evidence, requirements = REQUIREMENTS): Finding[] {
  const given = { ...evidence, ...compare(evidence) }
  return requirements.flatMap(({ name, check }) =>
    check(given)
      .slice(0, 1)
      .map((says) => ({ requirement: name, says })),
  )
}
