/** The outcomes and the mutant that several IPC scenarios share. */
import type { Mutation } from '../../../document/library-entry.ts'
import { type Outcome, outcome } from '../../../document/shorthand.ts'

/** A kernel whose retransmission timer does not expire within the run. */
export const withoutTimeout = (fault: string): Mutation => ({
  fix: 'retransmission timer',
  check: 'requests-finish',
  kernel: { retransmitMs: 1_000_000 },
  faults: [fault],
  untilMs: 400_000,
})

const SEQUENCE = ['sequence']

/** The fact that a run has no fault. */
export const UNDISTURBED = { never: { kind: 'intervention' } }

/** The ways in which the Sends that match `sends` can end without a reply. */
export function failedSends(sends: string): readonly Outcome[] {
  const ended = (result: string) => ({ kind: 'sendClose', entity: sends, where: { result } })
  const died = ended('crashed')
  return [
    outcome('The request times out', {
      when: [{ occurs: ended('noAnswer') }],
      witness: ended('noAnswer'),
      figures: SEQUENCE,
      text: 'Send returns an error after the last retry. The client cannot tell a crash from a partition, so it **does not know** whether the request was executed.',
      lesson: 'slow-or-dead',
    }),
    ...['serverLost', 'staleBinding'].map((result) =>
      outcome('The server is gone, and the outcome is unknown', {
        when: [{ occurs: ended(result) }],
        witness: ended(result),
        figures: SEQUENCE,
        text: 'The server process that the client addressed no longer exists, so Send returns an error. It may or may not have executed the request first.',
        lesson: 'slow-or-dead',
      }),
    ),
    outcome('The request is rejected', {
      when: [{ occurs: ended('noSuchProcess') }],
      witness: ended('noSuchProcess'),
      figures: SEQUENCE,
      text: 'The kernel reports that the server process does not exist. Unlike a timeout, this tells the client that the rejected request was **not executed**.',
    }),
    // The first frame that finds the client gone shows it best.
    ...[{ kind: 'lost', after: died }, { kind: 'ignored', after: died }, died].map((witness) =>
      outcome('The client crashes during its call', {
        when: [{ occurs: died }],
        witness,
        figures: SEQUENCE,
        text: 'Nobody waits for a reply any more, and nothing tells the server. Any work that it still does for this call is an **orphan**.',
        lesson: 'slow-or-dead',
      }),
    ),
  ]
}

/** It must follow `failedSends`, which rule out that the retransmitted request failed. */
export const MASKED: Outcome = outcome('Retransmission masks the fault', {
  when: [{ occurs: { kind: 'packetOut', entity: '*/send*/SEND.2' } }],
  witness: {
    kind: 'sendClose',
    where: { result: 'replied' },
    after: { kind: 'packetOut', entity: '*/send*/SEND.2' },
  },
  figures: SEQUENCE,
  text: 'The client’s kernel times out and sends the request again. The program notices only the delay.',
  lesson: 'lost-reply',
})
