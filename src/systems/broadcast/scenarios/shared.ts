/** Parts of the outcomes of the broadcast lessons. */

import { outcome } from '../../../scenario/document/authoring/lesson-parts.ts'
import type { Outcome } from '../../../scenario/document/authoring/shorthand.ts'

export const LAST_DELIVERY = { kind: 'logged', nth: -1 }
const NO_MAJORITY =
  'A member can reach no more than half of the group, itself included. For all it knows, the rest are ordering messages without it, so it finally leaves.'

/** `minority` is the picture of a member that gives up. */
export const failures = (minority: Pick<Outcome, 'figures' | 'show'>): Outcome[] => [
  outcome('Without a majority, a member stops', {
    witness: { kind: 'memberStopped', where: { reason: 'noMajority' } },
    text: NO_MAJORITY,
    ...minority,
    lesson: 'price-of-consistency',
  }),
]
