/** The outcomes and the mutant that several IPC scenarios share. */
import type { Mutation } from '../../../document/library-entry.ts'
import { metricIs, type Outcome, outcome } from '../../../document/shorthand.ts'

/** A kernel whose retransmission timer does not expire within the run. */
export const withoutTimeout = (fault: string): Mutation => ({
  fix: 'retransmission timer',
  check: 'requests-finish',
  kernel: { retransmitMs: 1_000_000 },
  faults: [fault],
  untilMs: 400_000,
})

const ended = (entity: string, result: string): Outcome['when'] => [
  { occurs: { kind: 'sendClose', entity, where: { result } } },
]

/** The ways in which the Sends that match `sends` can end without a reply. */
export const failedSends = (sends: string): readonly Outcome[] => [
  outcome('The request times out', {
    when: ended(sends, 'noAnswer'),
    text: 'The client’s kernel runs out of retries, and Send returns an error. The client cannot tell a crash from a partition or a delay, so it **does not know** whether the request was executed.',
    lesson: 'slow-or-dead',
  }),
  ...['serverLost', 'staleBinding'].map((result) =>
    outcome('The server is gone, and the outcome is unknown', {
      when: ended(sends, result),
      text: 'The server process that the client addressed no longer exists, so Send returns an error. It may or may not have executed the request first.',
      lesson: 'slow-or-dead',
    }),
  ),
  outcome('The request is rejected', {
    when: ended(sends, 'noSuchProcess'),
    text: 'The kernel reports that the server process does not exist. Unlike a timeout, this tells the client that the rejected request was **not executed**.',
  }),
  ...['crashed', 'destroyed'].map((result) =>
    outcome('The client dies during its call', {
      when: ended(sends, result),
      text: 'Nobody is left to receive the reply. Any work that the server still does for this request is an **orphan**.',
      lesson: 'slow-or-dead',
    }),
  ),
]

/** For runs that match none of `failedSends`. */
export const OTHER_OUTCOMES: readonly Outcome[] = [
  outcome('No request completes', {
    when: [{ never: { kind: 'sendClose', entity: '*/send*', where: { result: 'replied' } } }],
    text: 'The fault stops the client before it completes a request.',
  }),
  outcome('Retransmission masks the fault', {
    when: [metricIs('retransmissions', '>', 0)],
    text: 'The client’s kernel times out and sends the request again. The program gets its reply, and notices only the delay.',
    lesson: 'lost-reply',
  }),
  outcome('No request fails', {
    when: [],
    text: 'No Send returns an error, and no request has to be retransmitted.',
  }),
]
