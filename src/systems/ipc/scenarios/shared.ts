/** The outcome and the mutant that several IPC scenarios share. */

import { outcome } from '../../../scenario/document/authoring/lesson-parts.ts'
import type { Outcome } from '../../../scenario/document/authoring/shorthand.ts'
import type { Mutation } from '../../../scenario/document/library-entry.ts'

/** A kernel whose retransmission timer does not expire within the run. */
export const withoutTimeout = (fault: string): Mutation => ({
  fix: 'retransmission timer',
  check: 'requests-finish',
  kernel: { retransmitMs: 1_000_000 },
  faults: [fault],
  untilMs: 400_000,
})

/** The fact that a run has no fault. */
export const UNDISTURBED = { never: { kind: 'intervention' } }

export const MASKED: Outcome = outcome('Retransmission masks the fault', {
  when: [{ occurs: { kind: 'packetOut', entity: '*/send*/SEND.2' } }],
  witness: {
    kind: 'sendClose',
    where: { result: 'replied' },
    after: { kind: 'packetOut', entity: '*/send*/SEND.2' },
  },
  figures: ['sequence'],
  text: 'The client’s kernel times out and sends the request again. The program notices only the delay.',
  lesson: 'lost-reply',
})
