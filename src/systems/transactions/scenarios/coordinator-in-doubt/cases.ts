import {
  begins,
  crashOf,
  decides,
  ends,
  erasureOf,
  every,
  isolationOf,
  lossOf,
  receives,
  restartOf,
  SAME_FATES,
  sends,
  silenceOf,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { lostReply, lostRequest } from '../../../../scenario/document/authoring/shared-cases.ts'
import type { WhatIf, WrittenCase } from '../../../../scenario/document/schema/case-schema.ts'

const CRASH = { kind: 'crash' }
const CLIENTS = ['A', 'B']
const ABORTS = every('C: transaction', { state: 'failed', result: 'aborted' })
const ONLY_IT_WAITS = every('C: transaction', { state: 'waiting', result: '{machine} to abort' })
const IN_DOUBT_AGAIN = decides('{machine} is in doubt again*')
const ABORTS_AT_LAST = { kind: 'decided', entity: '{machine}/T*', nth: -1 }
const FIRST_ANSWER = sends('ABORTED')
const LAST_ANSWER = sends('ABORTED', -1)
const DOUBT_ENDS = ends('in doubt')
/** P2 answers A and then B. Its third OK answers a retransmission of A's READ. */
const READS_ANSWERED = sends('OK', 2)
const SPARE_OK = sends('OK', 3)

const OF_THE_COORDINATOR: WrittenCase[] = [
  {
    id: 'restarts-sooner',
    situation: 'C, while it is down',
    label: 'wait ends',
    effect: 'succeeds',
    title: 'C’s log ends the wait',
    text: 'The participants wait for C, not for a timeout. C restarts without a COMMIT record, so it **presumes abort**. It answers ABORTED when each participant next asks, and they release x.',
    domains: [restartOf('C', { before: begins('restart') })],
    when: [ABORTS, decides('C presumes abort*')],
    until: { kind: 'decided', entity: 'P*', nth: -1 },
  },
  {
    id: 'same-answer',
    situation: 'C, after its first restart',
    label: 'no change',
    effect: 'succeeds',
    title: 'C’s answer cannot change',
    text: 'With **presumed abort**, a log without a COMMIT record means ABORTED. C therefore has nothing to remember, and every participant gets the same answer, however often C restarts.',
    domains: [restartOf('C', { after: begins('restart') })],
    when: [ABORTS],
  },
  {
    id: 'all-blocked',
    situation: 'C, before it answers anyone',
    label: 'all block',
    effect: 'harms',
    title: 'All three participants stay blocked',
    text: 'A participant that has voted YES may not decide alone, however long it waits. No answer comes from C, so all three keep x locked, and the clients wait with them.',
    domains: [silenceOf('C', { before: FIRST_ANSWER })],
    when: [every('C: transaction', { state: 'waiting' }), every('*: read', { state: 'waiting' })],
    highlight: ['in doubt'],
  },
  {
    id: 'some-blocked',
    situation: 'C, between its first and last ABORTED',
    label: 'the rest block',
    effect: 'harms',
    title: 'P1 knows the decision, but P3 stays blocked',
    text: 'Here a participant asks only C, so one that has no answer yet keeps x locked. With **cooperative termination** it would ask its peers, and learn the decision from P1.',
    domains: [silenceOf('C', { after: FIRST_ANSWER, before: LAST_ANSWER })],
    when: [
      every('C: transaction', { state: 'waiting', result: '*P3 to abort*' }),
      { occurs: { kind: 'decided', entity: 'P1/T*' } },
    ],
    highlight: ['P3: in doubt'],
  },
  {
    id: 'all-answered',
    situation: 'C, after its last ABORTED',
    label: 'no change',
    effect: 'succeeds',
    title: 'Nobody needs C any more',
    text: 'Every participant receives the decision and releases x. A failure of C blocks only those that are still **in doubt**.',
    domains: [silenceOf('C', { after: LAST_ANSWER })],
    when: [SAME_FATES],
  },
]

const OF_A_PARTICIPANT: WrittenCase[] = [
  {
    id: 'down-in-doubt',
    situation: 'A participant, while it is in doubt',
    label: 'stays in doubt',
    effect: 'harms',
    title: 'The others abort, and {machine} stays in doubt',
    text: 'A crash does not cancel a YES vote. {machine} has PREPARED in its log, so it will restart **in doubt**, and must then ask C. Nobody can read its x until then.',
    domains: [crashOf('P*', { before: DOUBT_ENDS })],
    when: [ONLY_IT_WAITS],
    highlight: ['{machine}: Log'],
  },
  {
    id: 'still-in-doubt',
    situation: 'A participant, while it is in doubt',
    label: 'in doubt again',
    effect: 'succeeds',
    title: 'A restart does not end the doubt',
    text: '{machine} finds PREPARED in its log, but no decision. It locks x again, and stays **in doubt** until C answers ABORTED.',
    domains: [restartOf('P*', { before: DOUBT_ENDS })],
    when: [ABORTS, IN_DOUBT_AGAIN],
    highlight: ['{machine}: Log'],
    until: ABORTS_AT_LAST,
  },
  {
    id: 'abort-forgotten',
    situation: 'A participant, after it has aborted',
    label: 'asks again',
    effect: 'succeeds',
    title: '{machine} forgets the abort, and asks C again',
    text: 'With **presumed abort**, an abort is not forced to the log. {machine} finds only PREPARED, so it is in doubt again. It asks C, and gets the same answer.',
    domains: [restartOf('P*', { after: DOUBT_ENDS })],
    when: [ABORTS, IN_DOUBT_AGAIN],
    until: ABORTS_AT_LAST,
  },
  {
    id: 'cut-off-in-doubt',
    situation: 'A participant, before ABORTED arrives',
    label: 'stays blocked',
    effect: 'harms',
    title: 'The others abort, and {machine} stays blocked',
    text: 'C returns, but no answer from it reaches {machine}, which cannot tell a **partition** from a crash of C. It may not decide alone, so it keeps x locked until the partition heals.',
    domains: [isolationOf('P*', { before: receives('ABORTED') })],
    when: [ONLY_IT_WAITS],
    highlight: ['{machine}: in doubt'],
  },
  {
    id: 'reads-unanswered',
    situation: 'P2, after ABORTED, with a READ still to answer',
    label: 'a read fails',
    effect: 'fails',
    title: 'The transaction aborts, but a read fails',
    text: 'The abort ends the wait for x. But P2 crashes or is cut off while a client still waits for its answer. That client gets no OK, and gives up.',
    domains: [
      crashOf('P2', { after: DOUBT_ENDS, before: READS_ANSWERED }),
      isolationOf('P2', { after: receives('ABORTED'), before: READS_ANSWERED }),
    ],
    when: [ABORTS, every('B: read', { state: 'failed' })],
  },
  {
    id: 'participant-done',
    situation: 'A participant that has decided and owes no reply',
    label: 'no change',
    effect: 'succeeds',
    title: 'Nobody waits for {machine}',
    text: '{machine} has learnt the decision, and has no READ left to answer. With **presumed abort**, C expects no acknowledgement of an abort, so C does not wait for {machine} either.',
    domains: [
      crashOf(['P1', 'P3'], { after: DOUBT_ENDS }),
      isolationOf(['P1', 'P3'], { after: receives('ABORTED') }),
      silenceOf('P2', { after: READS_ANSWERED }),
    ],
    when: [SAME_FATES],
  },
]

const OF_A_CLIENT: WrittenCase[] = [
  {
    id: 'never-reads',
    situation: 'A client, before its READ',
    label: 'never reads',
    effect: 'fails',
    title: '{machine} never asks for x',
    text: 'A client takes no part in the transaction, so its crash changes nothing for the participants. They keep x locked until C answers, whether or not anyone wants to read it.',
    domains: [erasureOf(CLIENTS, { before: sends('READ') })],
    when: [ABORTS],
  },
  {
    id: 'read-fails',
    situation: 'A client, with its read unanswered',
    label: 'its read fails',
    effect: 'fails',
    title: 'Only {machine}’s read fails',
    text: 'The transaction blocks the clients, but they hold nothing that it needs. {machine} never gets the value of x, and the participants abort as before, when C answers.',
    domains: [
      erasureOf(CLIENTS, { after: sends('READ'), before: receives('OK') }),
      isolationOf(CLIENTS, { before: receives('OK') }),
    ],
    when: [ABORTS, every('{machine}: read', { state: 'failed' })],
  },
  {
    id: 'read-answered',
    situation: 'A client, once its OK gets through',
    label: 'no change',
    effect: 'succeeds',
    title: '{machine} has its answer',
    text: 'P2 has released x, and its OK reaches {machine} with the value from before the aborted transaction. Nothing else depends on a client.',
    domains: [
      erasureOf(CLIENTS, { after: receives('OK') }),
      isolationOf(CLIENTS, { after: receives('OK') }),
    ],
    when: [SAME_FATES],
  },
]

export const whatIf: WhatIf = {
  // The faults before C's crash are those of the lesson two-phase-commit.
  rounds: [
    { from: CRASH, to: { ms: 1200 } },
    { run: 'before', from: CRASH },
  ],
  cases: [
    ...OF_THE_COORDINATOR,
    ...OF_A_PARTICIPANT,
    ...OF_A_CLIENT,
    lostRequest(lossOf(['DECISION?', 'READ'])),
    lostReply(lossOf('ABORTED'), lossOf('OK', { before: SPARE_OK })),
    {
      id: 'spare-reply-lost',
      situation: 'P2’s second OK to A',
      label: 'no change',
      effect: 'succeeds',
      title: 'A does not need this reply',
      text: 'P2 repeats its OK, because A has resent READ. The first OK gives A the value of x, so A would only have dropped the **duplicate**.',
      domains: [lossOf('OK', { after: SPARE_OK })],
      when: [SAME_FATES],
    },
  ],
}
