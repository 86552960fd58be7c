import { decision } from '../../../../scenario/document/authoring/rule-parts.ts'
import { call, fault } from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type ActionQuestion,
  type EndingQuestion,
  follows,
  not,
  type Practice,
} from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'

/** The members multicast in this order, 5 ms apart. R2's messages are called A1 and A2, and R3's B1 and B2. */
const sendInTurn = (...members: string[]): Intervention[] =>
  members.map((member, i) => call(20 + 5 * i, member, 'send'))
const A1 = 'R2.member/letter1'
const B1 = 'R3.member/letter1'
const A2 = 'R2.member/letter2'
const lose = (message: string, frame: string): Intervention =>
  fault(0, 'lose', `${message}/${frame}`)
const run = (parameters: object, senders: string[], ...faults: Intervention[]) => ({
  overrides: { byHand: 'on', replicas: 4, ...parameters },
  interventions: [...faults, ...sendInTurn(...senders)].sort((a, b) => a.time - b.time),
})
const gets = (machine: string, receives: string, nth = 1) => ({ machine, at: { receives, nth } })
const only = (...messages: string[]) => ({
  from: { kind: 'broadcast' },
  show: { lanes: ['R*'], messages },
})

const ALIKE = {
  kind: 'action',
  title: '{message} from {sender} is about to reach {machine}',
  question: 'What does {machine} do?',
} as const
const PLAIN = 'R1 is the sequencer, and the resilience degree is 0.'
const DELIVERS = { kind: 'logged' }

const onData: ActionQuestion = {
  ...ALIKE,
  question: 'What does {machine} do at that moment?',
  given: PLAIN,
  picture: only('DATA *', 'NACK *'),
  withinMs: 0.45,
  choices: [
    { text: 'It delivers only B1', when: [decision('delivers B1'), not(decision('delivers A2'))] },
    {
      text: 'It delivers B1, and another message',
      when: [decision('delivers B1'), decision('delivers A2')],
    },
    { text: 'It holds B1 back', rule: 'deliver', when: [decision('holds #2 back')] },
    { text: 'It discards this copy', rule: 'deliver', when: [not(follows('deliver'))] },
  ],
  situations: [
    {
      id: 'own-message-is-early',
      ...gets('R3', 'DATA #2 *'),
      ...run({}, ['R2', 'R3'], lose(A1, 'ORDERED.1@R3')),
      given: `${PLAIN} B1 is R3’s own message.`,
      because: 'A member’s own message waits for its turn like any other.',
    },
    {
      id: 'another-has-a-gap',
      ...gets('R4', 'DATA #2 *'),
      ...run({}, ['R2', 'R3'], lose(A1, 'ORDERED.1@R3')),
      because: 'R3 has missed #1, but R4 has not, and waits for no other member.',
    },
    {
      id: 'gap-is-filled',
      ...gets('R4', 'DATA #2 *'),
      ...run({}, ['R2', 'R3', 'R2'], lose(B1, 'ORDERED.1@R4')),
      because: '#2 fills the gap, and so releases #3.',
    },
    {
      id: 'gap-is-half-filled',
      ...gets('R4', 'DATA #2 *'),
      ...run({}, ['R2', 'R3', 'R2', 'R3'], lose(B1, 'ORDERED.1@R4'), lose(A2, 'ORDERED.1@R4')),
      because: '#3 is still missing, so R4 goes on holding #4 back.',
    },
    {
      id: 'resent-out-of-order',
      ...gets('R4', 'DATA #2 *'),
      ...run(
        {},
        ['R2', 'R3', 'R2'],
        ...[lose(A1, 'ORDERED.1@R4'), lose(B1, 'ORDERED.1@R4'), lose(A1, 'ORDERED.2')],
      ),
      because: 'The second copy of #1 was lost too, so #2 and #3 both wait for it.',
    },
    {
      id: 'already-delivered',
      ...gets('R4', 'DATA #2 *', 2),
      ...run({}, ['R2', 'R3'], lose(A1, 'ORDERED.1@R4')),
      because:
        'R1 resends everything from #1 on. R4 already had #2, and delivered it as soon as #1 came. It delivers each number only once.',
    },
  ],
}

const R_IS_1 = 'The resilience degree is 1, and R2 is the member that acknowledges.'
const BB =
  'With BB, the sender multicasts the data, and R1 only the number. The resilience degree is 0.'
const ONE_COPY = { resilience: 1 }
const SENDS_ACK = follows('acknowledge')
const SENDS_NACK = follows('ask')

const UNDELIVERED = [
  { text: 'It delivers nothing, and sends an ACK', when: [SENDS_ACK, not(DELIVERS)] },
  { text: 'It delivers nothing, and sends a NACK', when: [SENDS_NACK, not(DELIVERS)] },
  {
    text: 'It delivers nothing, and sends nothing',
    when: [not(DELIVERS), not(SENDS_ACK), not(SENDS_NACK)],
  },
]

const onTentative: ActionQuestion = {
  ...ALIKE,
  given: R_IS_1,
  picture: only('DATA *', 'TENTATIVE *', 'ACK *', 'ACCEPT *', 'NACK *'),
  withinMs: 0.8,
  choices: [
    { text: 'It delivers the message, and sends an ACK', when: [DELIVERS, SENDS_ACK] },
    ...UNDELIVERED,
  ],
  situations: [
    {
      id: 'tentative-at-acknowledger',
      rule: 'deliver',
      ...gets('R2', 'TENTATIVE *'),
      ...run(ONE_COPY, ['R3']),
      because: 'R2 stores B1 and acknowledges it, but may deliver it only after ACCEPT.',
    },
    {
      id: 'tentative-at-sender',
      rule: 'acknowledge',
      ...gets('R3', 'TENTATIVE *'),
      ...run(ONE_COPY, ['R3'], lose(B1, 'TENTATIVE.1@R2')),
      given: `${R_IS_1} B1 is R3’s own message.`,
      because:
        'Only R2 acknowledges, and R3 cannot see that R2 has missed the message. Even the sender must wait for ACCEPT.',
    },
    {
      id: 'tentative-after-gap',
      ...gets('R2', 'TENTATIVE *'),
      ...run(ONE_COPY, ['R3', 'R2'], lose(B1, 'TENTATIVE.1@R2')),
      because: 'An ACK for #2 would tell R1 that R2 has #1 too.',
    },
  ],
}

/** Delivery takes two messages: TENTATIVE and ACCEPT, or with BB the data and its number. */
const inTwoSteps: ActionQuestion = {
  ...onTentative,
  choices: [{ text: 'It delivers the message', when: [DELIVERS] }, ...UNDELIVERED],
  situations: [
    {
      id: 'accept-after-tentative',
      ...gets('R4', 'ACCEPT *'),
      ...run(ONE_COPY, ['R3']),
      because: 'R4 has sent no ACK itself, but R2’s copy is enough.',
    },
    {
      id: 'data-without-number',
      rule: 'deliver',
      ...gets('R4', 'DATA *'),
      ...run({ ordering: 'bb' }, ['R2'], lose(A1, 'BROADCAST.1@R1')),
      given: BB,
      because: 'R4 has the data, but cannot deliver it until R1 has given it a number.',
    },
    {
      id: 'number-without-data',
      ...gets('R4', 'ACCEPT *'),
      ...run({ ordering: 'bb' }, ['R2'], lose(A1, 'BROADCAST.1@R4')),
      given: BB,
      because: 'ACCEPT carries only the number, and R4 has missed the data.',
    },
  ],
}

const onRequest: ActionQuestion = {
  ...ALIKE,
  given: PLAIN,
  picture: only('REQUEST *', 'DATA *'),
  withinMs: 0.8,
  choices: [
    {
      text: 'It numbers A1 as #1, and multicasts it',
      rule: 'number',
      when: [decision('numbers A1 as #1')],
    },
    {
      text: 'It numbers A1 as #2, and multicasts it',
      rule: 'number',
      when: [decision('numbers A1 as #2')],
    },
    { text: 'It only sends an earlier DATA again', when: [follows('resend')] },
  ],
  situations: [
    {
      id: 'request-overtakes',
      ...gets('R1', 'REQUEST A1'),
      ...run({}, ['R3', 'R2'], lose(B1, 'REQUEST.1')),
      because: 'B1 was sent first, but R1 has not heard of it, and leaves no number free.',
    },
    {
      id: 'request-was-lost',
      ...gets('R1', 'REQUEST A1'),
      ...run({}, ['R2', 'R3'], lose(A1, 'REQUEST.1')),
      because: 'A1 was sent before B1, but a total order need not be the order of sending.',
    },
    {
      id: 'request-was-numbered',
      ...gets('R1', 'REQUEST A1', 2),
      ...run({}, ['R2'], lose(A1, 'ORDERED.1@R2')),
      because: 'A1 already has a number. With a second one, the others would deliver it twice.',
    },
  ],
}

const TWO_COPIES = { resilience: 2 }

const onAck: ActionQuestion = {
  ...ALIKE,
  given: 'The resilience degree is 2, and R2 and R3 are the members that acknowledge.',
  picture: only('TENTATIVE *', 'ACK *', 'ACCEPT *'),
  withinMs: 1,
  choices: [
    {
      text: 'It multicasts ACCEPT, and delivers A1',
      rule: 'accept',
      when: [{ message: 'ACCEPT *' }, DELIVERS],
    },
    { text: 'It goes on waiting', rule: 'accept', when: [not({ message: 'ACCEPT *' })] },
  ],
  situations: [
    {
      id: 'same-ack-twice',
      ...gets('R1', 'ACK *', 2),
      ...run(TWO_COPIES, ['R2'], lose(A1, 'TENTATIVE.1@R3'), lose(A1, 'TENTATIVE.2@R3')),
      because: 'Both ACKs come from R2, so R1 knows of only one copy besides its own.',
    },
    {
      id: 'enough-acks',
      ...gets('R1', 'ACK *', 2),
      ...run(TWO_COPIES, ['R2'], lose(A1, 'TENTATIVE.1@R4')),
      because: 'R2 and R3 both have A1. R4 has missed it, but two copies are enough.',
    },
  ],
}

const deliveryAt = (member: string) => ({ ...DELIVERS, entity: `${member}.*` })
const [AT_R3, AT_R4] = [deliveryAt('R3'), deliveryAt('R4')]
const OWN = 'R1.member/letter1'

const ending: EndingQuestion = {
  kind: 'ending',
  question: 'In the end, which of R3 and R4 have delivered the message?',
  given: `${PLAIN} Nothing else fails.`,
  picture: only('REQUEST *', 'DATA *', 'NEW VIEW', 'deliver *'),
  choices: [
    { text: 'Both', when: [{ occurs: AT_R3 }, { occurs: AT_R4 }] },
    { text: 'Only R4', when: [{ never: AT_R3 }, { occurs: AT_R4 }] },
    { text: 'Neither', when: [{ never: AT_R3 }, { never: AT_R4 }] },
  ],
  situations: [
    {
      id: 'sender-crashes-after-loss',
      ...run({}, ['R2'], lose(A1, 'REQUEST.1')),
      fault: fault(50, 'crash', 'R2'),
      because: 'Only R2 had A1, and it can no longer resend its REQUEST. A1 never gets a number.',
    },
    {
      id: 'sequencer-crashes-alone',
      rule: 'request',
      ...run({}, ['R2'], lose(A1, 'ORDERED.1')),
      fault: fault(50, 'crash', 'R1'),
      because:
        'A1’s number is lost with R1, but R2 keeps resending its REQUEST. The survivors elect a new sequencer, which numbers A1 again.',
    },
    {
      id: 'one-survivor-has-it',
      rule: 'collect-votes',
      ...run({}, ['R1'], lose(OWN, 'ORDERED.1@R2'), lose(OWN, 'ORDERED.1@R3')),
      given: `${PLAIN} C1 is R1’s own message.`,
      fault: fault(4000, 'crash', 'R1'),
      because:
        'The survivors elect a new sequencer, which continues from the longest history. That is R4’s, so R3 gets the message too.',
    },
    {
      id: 'no-survivor-has-it',
      ...run({}, ['R1'], lose(OWN, 'ORDERED.1')),
      given: `${PLAIN} C1 is R1’s own message.`,
      fault: fault(4000, 'crash', 'R1'),
      because:
        'R1 has delivered its own message, but nobody else has a copy. With resilience degree 0, one crash can lose a delivered message.',
    },
  ],
}

export const practice: Practice = [onData, onTentative, inTwoSteps, onRequest, onAck, ending]
