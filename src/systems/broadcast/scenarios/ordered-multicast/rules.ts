import {
  decision,
  reworded,
  rule,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { atLeast, fault, is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'
import type {
  ProtocolRules,
  Rule,
  RuleChange,
} from '../../../../scenario/document/schema/rule-schema.ts'

const UNORDERED = is('ordering', 'off')
const ORDERED = [isNot('ordering', 'off')]
const SMALL = { replicas: 4, lossPercent: 0, letters: 2 }
const RESILIENT = { overrides: { ...SMALL, resilience: 1 } }
const GAP = {
  overrides: SMALL,
  interventions: [fault(0, 'lose', 'R3.member/letter1/ORDERED.1@R4')],
}
const ELECTION = { overrides: SMALL, interventions: [fault(40, 'crash', 'R1')] }
const REJOINS = [is('byHand', 'on'), is('rejoins', 'on')]
const NEEDS_SEQUENCER = struck.whole(UNORDERED)
const IN_ELECTION = { part: 'failure', changes: [NEEDS_SEQUENCER], example: ELECTION } as const
const TO_SEQUENCER = 'to the sequencer as a **REQUEST**'
const REPEAT =
  ', under a unique name. Repeat it until you have delivered it. Only then send another'
const IN_ORDER =
  'in the order of their numbers. Skip none, repeat none, and keep them all. A **TENTATIVE** one waits for its **ACCEPT**'
const AWAITS = 'Repeat it until r other members, or all in a smaller view, have sent its **ACK**.'
const TWO_UPDATES = {
  from: { kind: 'broadcast' },
  at: { ms: 35 },
  show: { lanes: ['R*'], messages: ['REQUEST *', 'DATA *', 'R2: deliver *', 'R3: deliver *'] },
}
const FATE_OF_C1 = {
  from: { kind: 'isolated' },
  at: { kind: 'runEnd' },
  show: {
    lanes: ['R*'],
    messages: ['TENTATIVE * C1', 'deliver C1', 'elected', 'TENTATIVE * B2'],
  },
}
const sendsPacket = (packetType: string) => ({ kind: 'packetOut', where: { packetType } })

/** The words for BB, which is chosen for all messages or only for long ones. */
const withBB = (strike: string, write: string): RuleChange[] =>
  [[is('ordering', 'bb')], [is('ordering', 'auto'), atLeast('messageBytes', 1400)]].map((when) =>
    reworded(when, strike, write),
  )

const member: Rule[] = [
  rule('request', `Send your message ${TO_SEQUENCER}${REPEAT}.`, {
    evidence: [{ message: 'REQUEST *' }, sendsPacket('BROADCAST'), decision('sends * only once')],
    changes: [
      struck(UNORDERED, TO_SEQUENCER + REPEAT, 'to all members, once'),
      ...withBB(TO_SEQUENCER, 'to all members as **DATA** without a number'),
    ],
    need: {
      overrides: SMALL,
      without: { ordering: 'off' },
      scene:
        'All replicas have x\u00a0=\u00a010 when R2 sends A1, “add 100”, and R3 sends B1, “double”, at the same moment.',
      harm: {
        title: 'The replicas end with different values',
        text: 'Without a sequencer, nothing numbers R2’s A1, “add 100”, and R3’s B1, “double”. R2 delivers its own A1 first and gets 220, while the others deliver B1 first and get 120.',
        ...TWO_UPDATES,
        highlight: ['220'],
      },
      otherwise: {
        title: 'All replicas end with 120',
        text: 'Both messages go to the sequencer, R1, which numbers B1 before A1. Every member delivers them in that order, even R2.',
        ...TWO_UPDATES,
        show: { lanes: ['R*'], messages: ['REQUEST *', 'DATA *'] },
        highlight: ['120'],
      },
    },
  }),
  rule('deliver', `Deliver messages ${IN_ORDER}.`, {
    evidence: [{ kind: 'logged' }, decision('holds * back')],
    changes: [struck(UNORDERED, IN_ORDER, 'as they arrive, and your own at once')],
  }),
  rule(
    'ask',
    'Ask the sequencer for a missing message or an overdue **ACCEPT**: repeat **NACK** until it comes. Otherwise confirm its polls.',
    {
      evidence: [{ message: 'NACK *' }],
      sends: ['NACK *'],
      changes: [NEEDS_SEQUENCER],
      example: GAP,
    },
  ),
  rule(
    'acknowledge',
    'Answer each **TENTATIVE** with **ACK**, if no message is missing. Only the r lowest-numbered current members besides the sequencer do so.',
    {
      evidence: [{ message: 'ACK *' }],
      sends: ['ACK *'],
      changes: [NEEDS_SEQUENCER],
      example: RESILIENT,
    },
  ),
  rule(
    'invite',
    'Become a candidate if a member stops answering you, a view omits you, or an election stalls. Multicast **INVITE** with a unique view number, above all that you have seen.',
    {
      evidence: [{ kind: 'suspected' }, { message: 'INVITE' }],
      sends: ['INVITE'],
      ...IN_ELECTION,
    },
  ),
  rule(
    'vote',
    'Vote for the highest **INVITE** so far, and abandon all lower views and their elections. Your **VOTE** describes your history: all messages up to your first gap, delivered or not.',
    {
      evidence: [{ message: 'VOTE' }],
      sends: ['VOTE'],
      ...IN_ELECTION,
    },
  ),
  rule(
    'leave',
    'Leave the group if a new view’s history does not begin with what you have delivered, or if your elections keep failing.',
    {
      part: 'failure',
      evidence: [{ kind: 'memberStopped' }],
      changes: [NEEDS_SEQUENCER],
      example: { overrides: SMALL, interventions: [fault(40, 'isolate', 'R2')] },
    },
  ),
  rule(
    'join-view',
    'Otherwise enter a **NEW VIEW** that lists you, once. First fetch all of its sequencer’s history, and only then replace yours. **TENTATIVE** messages still wait. Always ignore messages from other views, except those of an election.',
    {
      evidence: [{ kind: 'installed' }],
      ...IN_ELECTION,
    },
  ),
  rule('restart', 'Nothing is on disk. A member that restarts stays out of the group.', {
    part: 'simulation',
    evidence: [{ kind: 'reboot' }],
    changes: [reworded(REJOINS, 'stays out of the group', 'joins again with an empty history')],
    example: { overrides: SMALL, interventions: [fault(40, 'reboot', 'R4')] },
  }),
]

const sequencer: Rule[] = [
  rule(
    'number',
    'Give each message the next number, from #1, unless it has one. Keep it, and if r\u00a0=\u00a00, multicast it as **DATA**.',
    {
      evidence: [decision('numbers *')],
      changes: [
        NEEDS_SEQUENCER,
        ...withBB(
          'it as **DATA**',
          'its name and number as **ACCEPT**. A message of your own goes out whole, as numbered **DATA**',
        ),
      ],
    },
  ),
  rule(
    'accept',
    `If r\u00a0>\u00a00, multicast it as **TENTATIVE**. ${AWAITS} Then multicast **ACCEPT**.`,
    {
      evidence: [
        { message: 'TENTATIVE *' },
        { kind: 'packetIn', entity: '*/ACK.*', by: 'receiver' },
      ],
      sends: ['TENTATIVE *'],
      changes: [NEEDS_SEQUENCER, struck(is('acks', 'not-awaited'), AWAITS)],
      example: RESILIENT,
      need: {
        overrides: { ...RESILIENT.overrides, happens: 'sequencer-crashes' },
        interventions: [fault(49, 'isolate', 'R1')],
        without: { acks: 'not-awaited' },
        scene:
          'With r\u00a0=\u00a01, the sequencer R1 is cut off just before it multicasts its own message C1, and crashes soon afterwards.',
        harm: {
          title: 'R1 delivers a message that no survivor has',
          text: 'R1 is cut off, but delivers its own C1 as #3 without waiting for an ACK, and then crashes. The survivors have never seen C1, so they deliver B2 as #3.',
          ...FATE_OF_C1,
          highlight: ['C1', 'deliver C1'],
        },
        otherwise: {
          title: 'Nobody delivers C1',
          text: 'R1 is cut off and gets no ACK, so it holds its own C1 back until it crashes. The survivors have delivered everything that R1 did.',
          ...FATE_OF_C1,
        },
      },
    },
  ),
  rule('resend', 'Resend what a member has missed, on its **NACK** or repeated request.', {
    evidence: [decision('resends #*')],
    changes: [NEEDS_SEQUENCER],
    example: GAP,
  }),
  rule(
    'poll',
    'Poll a silent group with the last number, until every member confirms that it has all messages.',
    {
      evidence: [sendsPacket('SYNC')],
      changes: [NEEDS_SEQUENCER],
      quiet: true,
    },
  ),
]

const candidate: Rule[] = [
  rule(
    'collect-votes',
    'Win a majority of the original group: vote for yourself, and collect **VOTE**s for a while. Fetch the longest history among the voters whose last view is highest.',
    { evidence: [{ kind: 'packetIn', entity: '*/VOTE.*', by: 'receiver' }], ...IN_ELECTION },
  ),
  rule(
    'take-over',
    'Become the sequencer, unless you must leave by rule {rule:leave}. Enter the view, and multicast **NEW VIEW**, which lists the voters. Continue the history. If r\u00a0>\u00a00, what you have not delivered needs its **TENTATIVE**, **ACK**s and **ACCEPT** again.',
    {
      evidence: [decision('becomes the new sequencer'), decision('remains the sequencer')],
      ...IN_ELECTION,
    },
  ),
]

export const rules: ProtocolRules = {
  roles: [
    { name: 'Every member', machines: ['R*'], rules: member },
    { name: 'The sequencer, which is also a member', machines: ['R*'], rules: sequencer },
    { name: 'A candidate', machines: ['R*'], rules: candidate },
  ],
  details: [
    'The sequencer polls after 8\u00a0s of silence, and tells the members when no more polls are due. Until then, a member that misses a poll sends **NACK**. Each member keeps the last 128 messages.',
    'A **NACK** names the first missing number, and the sequencer resends up to eight messages from there on. A poll, a resent **DATA** or a later **ACCEPT** makes up for a lost **ACCEPT**.',
    'A member becomes a candidate after about ten unanswered tries, or if it or a candidate has missed a view. It leaves the group after eight failed elections in a row.',
  ].map((text) => ({ text, when: ORDERED })),
  tones: {
    REQUEST: 'request',
    NACK: 'request',
    TENTATIVE: 'group',
    ACK: 'reply',
    ACCEPT: 'group',
    INVITE: 'group',
    VOTE: 'reply',
    'NEW VIEW': 'group',
  },
}
