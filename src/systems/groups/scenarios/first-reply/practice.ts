import { call, fault } from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type ActionQuestion,
  type EndingQuestion,
  follows,
  not,
  type Practice,
} from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'

const run = (...interventions: Intervention[]) => ({
  overrides: { byHand: 'on', members: 2, lossPercent: 0 },
  interventions,
})
const [FIRST, SECOND] = [call(5, 'A', 'send'), call(40, 'A', 'send')]
const lose = (frame: string): Intervention => fault(0, 'lose', `A.client-user/${frame}`)
const delay = (frame: string, ms: number): Intervention => ({
  ...fault(0, 'delay', `A.client-user/${frame}`),
  amount: ms * 1000,
})
const gets = (machine: string, receives: string, nth = 1) => ({ machine, at: { receives, nth } })
const S2_MISSES = lose('send1/SEND.1@S2')
const ACK_LOST = lose('send1/REPLY.1')
const BOTH_ACKS_LOST = [ACK_LOST, lose('send1/REPLY.2')]

const PICTURE = { from: { kind: 'sendOpen' }, show: { cards: false } }
const ALIKE = {
  kind: 'action',
  title: '{message} from {sender} is about to reach {machine}',
  question: 'What does {machine} do?',
  picture: PICTURE,
} as const
const ACK = { message: 'ACK' }

const onUpdate: ActionQuestion = {
  ...ALIKE,
  given:
    'Delivery is best-effort. To filter duplicates, a replica remembers only the highest number that it has seen, and its ACK to that update.',
  withinMs: 15,
  choices: [
    { text: 'It applies the update, and sends ACK', rule: 'take', when: [follows('apply'), ACK] },
    { text: 'It only sends ACK', when: [follows('filter'), ACK] },
    { text: 'It applies nothing, and sends nothing', when: [follows('filter'), not(ACK)] },
  ],
  situations: [
    {
      id: 'update-after-a-gap',
      ...gets('S2', 'UPDATE #2'),
      ...run(S2_MISSES, FIRST, SECOND),
      reason:
        'S2 **applies #2**, because that number is new. It does not wait for #1, which nobody will send again, so its x stays one too low.',
    },
    {
      id: 'update-is-repeated',
      ...gets('S1', 'UPDATE #1', 2),
      ...run(...BOTH_ACKS_LOST, FIRST),
      reason:
        'S1 has already applied #1, so it only **resends its ACK**. If the replicas stayed silent, A would report failure.',
    },
    {
      id: 'update-is-overtaken',
      ...gets('S2', 'UPDATE #1'),
      ...run(delay('send1/SEND.1@S2', 60), FIRST, SECOND),
      reason:
        'S2 has seen #2, so it **discards #1**, although it has never applied it. Its filter cannot tell a late update from an old duplicate.',
    },
  ],
}

const onAck: ActionQuestion = {
  ...ALIKE,
  given: 'A uses a group Send. An ACK carries the number of the update that it answers.',
  withinMs: 2,
  choices: [
    { text: 'It reports OK', when: [follows('succeed')] },
    {
      text: 'It counts the ACK, and waits for another',
      when: [not(follows('succeed')), not(follows('discard'))],
    },
    { text: 'It discards the ACK', when: [follows('discard')] },
  ],
  situations: [
    {
      id: 'ack-of-only-survivor',
      ...gets('A', 'ACK'),
      ...run(FIRST, fault(5.5, 'crash', 'S1')),
      because: 'A has no list of the members, so it does not notice that S1 is down.',
    },
    {
      id: 'ack-of-earlier-update',
      ...gets('A', 'ACK', 2),
      ...run(delay('send1/REPLY.2', 50), lose('send2/SEND.1'), FIRST, SECOND),
      reason:
        'This ACK answers #1, and A now waits for #2, so A **discards it**. Otherwise A would report OK for an update that no replica has.',
    },
  ],
}

const OK = { kind: 'sendClose', where: { result: 'replied' } }
const APPLIED = { kind: 'updateApplied', entity: 'S2.*' }

const ending: EndingQuestion = {
  kind: 'ending',
  question: 'What does A report, and does S2 have the update in the end?',
  given:
    'While it has no ACK, A multicasts the update again, up to five times. Nothing else fails.',
  picture: PICTURE,
  choices: [
    {
      text: 'A reports OK, and S2 has it',
      rule: 'retransmit',
      when: [{ occurs: OK }, { occurs: APPLIED }],
    },
    {
      text: 'A reports OK, but S2 lacks it',
      rule: 'succeed',
      when: [{ occurs: OK }, { never: APPLIED }],
    },
    {
      text: 'A reports failure, but S2 has it',
      rule: 'fail',
      when: [{ never: OK }, { occurs: APPLIED }],
    },
    {
      text: 'A reports failure, and S2 lacks it',
      rule: 'fail',
      when: [{ never: OK }, { never: APPLIED }],
    },
  ],
  situations: [
    {
      id: 'second-loss-repairs-the-first',
      ...run(S2_MISSES, FIRST),
      fault: fault(13.817894, 'lose', 'A.client-user/send1/REPLY.1'),
      because:
        'A gets no ACK, so it multicasts #1 again, and this copy reaches S2. Had S1’s ACK arrived, S2 would have missed the update for good.',
    },
    {
      id: 'repeated-ack-is-enough',
      ...run(S2_MISSES, ACK_LOST, FIRST),
      fault: fault(50, 'isolate', 'S2'),
      because:
        'The retransmission reaches only S1, which resends its ACK. That ends the Send, and A never learns that S2 has missed both copies.',
    },
    {
      id: 'failure-although-all-have-it',
      ...run(...BOTH_ACKS_LOST, FIRST),
      fault: fault(60, 'isolate', 'A'),
      because:
        'Both replicas have applied the update, but no ACK ever reaches A. A failure does not mean that nothing has happened.',
    },
    {
      id: 'replicas-do-not-forward',
      ...run(S2_MISSES, ACK_LOST, FIRST),
      fault: fault(60, 'isolate', 'A'),
      because:
        'A’s retransmissions reach nobody. S1 could reach S2, but replicas do not pass updates on, so even a failed Send can leave them different.',
    },
  ],
}

export const practice: Practice = [onUpdate, onAck, ending]
