import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  above,
  bound,
  faultWhen,
  is,
  isNot,
  metric,
  NOT_BY_HAND,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Condition, PlacedFault } from '../../../../scenario/document/document.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

/** R1’s own message and its death, ms. */
const OWN_MESSAGE_MS = 50
const CRASH_MS = 58

const CRASHES = is('happens', 'sequencer-crashes')
const lose = (type: string, resilience: Condition): PlacedFault =>
  faultWhen('lose', `R1.member/letter1/${type}.1`, 0, [
    NOT_BY_HAND,
    CRASHES,
    isNot('ordering', 'off'),
    resilience,
  ])
const AWAITED = is('acks', 'awaited')
const NOT_AWAITED = is('acks', 'not-awaited')
const ORDERED = isNot('ordering', 'off')

const exact = { tag: '[SRC]', tolerancePercent: 0 } as const
const SEQUENCED = 'Amoeba’s group communication (flgroup.c), 1989 and later'

export const orderedMulticast = scenarioDocument({
  id: 'ordered-multicast',
  revision: 4,
  title: 'Totally ordered multicast',
  subtitle: 'Same messages, same order',
  section: 'Process groups',
  minutes: 6,
  pair: 'ordering',
  asks: 'Do all members see the updates in the same order, and does a crash break it?',
  from: 'S1: group communication promises no order. S2 Fault tolerance ¶10: consistency of copies. The sequencer is of 1989, after the survey.',
  switches: parameters,
  effects,
  byHand,
  constraints: [
    {
      left: { product: [parameter('messageBytes'), parameter('lossPercent')] },
      is: '<=',
      right: 30_000,
      says: 'Such long messages rarely arrive whole at this loss rate: bytes × percent must not exceed 30,000.',
    },
  ],
  network: { preset: 'eth10', metres: 500, lossPercent: parameter('lossPercent') },
  kernel: { dialect: 'v' },
  hosts: [
    {
      name: 'R',
      role: 'file-server',
      metre: 40,
      spacing: 50,
      count: parameter('replicas'),
      processor: 'amoeba',
      buffers: 32,
    },
  ],
  groups: [{ name: 'replicas', number: 1 }],
  processes: [
    process('R.member', 'ordered-member', {
      restarts: true,
      restartsWhen: [is('byHand', 'on'), is('rejoins', 'on')],
      args: {
        group: { process: 'replicas' },
        members: { processes: 'member' },
        ...bound('ordering', 'resilience', 'acks', 'senders', 'letters', 'byHand', 'rejoins'),
        bytes: parameter('messageBytes'),
        everyMs: 40,
        retryMs: parameter('timers', { scaled: 50, amoeba: 1000 }),
        inviteMs: parameter('timers', { scaled: 200, amoeba: 2000 }),
        chairLetters: parameter('happens', { nothing: 0, 'sequencer-crashes': 1 }),
        chairMs: OWN_MESSAGE_MS,
      },
    }),
  ],
  interventions: [
    lose('ORDERED', is('resilience', 0)),
    {
      ...lose('TENTATIVE', above('resilience', 0)),
      when: [NOT_BY_HAND, CRASHES, ORDERED, above('resilience', 0), NOT_AWAITED],
    },
    lose('ACCEPT', above('resilience', 0)),
    { timeMs: CRASH_MS, action: 'crash', target: 'R1', when: [NOT_BY_HAND, CRASHES] },
  ],
  until: { quiescent: true },
  checks: ['prefix-logs', 'survivors-agree', 'stored-before-delivery', 'multicasts-delivered'],
  promisedWhen: {
    'prefix-logs': [ORDERED, AWAITED],
    'survivors-agree': [ORDERED, AWAITED],
    'stored-before-delivery': [AWAITED],
    'multicasts-delivered': [AWAITED],
  },
  swept: { resilience: [0, 1, 2] },
  tolerates: [
    { fault: 'lose', highestRatePercent: 20 },
    ...tolerated('cut', 'delay', 'duplicate', 'crash'),
  ],
  phases: [
    { name: 'message sent', begins: { kind: 'broadcast' } },
    { name: 'numbered', begins: { kind: 'numbered' } },
    { name: 'delivered', begins: { kind: 'logged' } },
    { name: 'suspicion', begins: { kind: 'suspected' } },
    { name: 'new view', begins: { kind: 'installed' } },
  ],
  metrics: [
    metric('framesPerBroadcast', 'Frames per multicast'),
    metric('framesInAllPerBroadcast', 'Frames per multicast, including overhead'),
    metric('payloadCopies', 'Payload transmissions per multicast'),
    metric('broadcastMs', 'Latency at the sender', 'ms'),
    metric('retransmitRequests', 'Negative acknowledgements'),
    metric('orderViolations', 'Positions where logs differ'),
    metric('messagesLost', 'Delivered messages that a survivor lacks'),
  ],
  figures: [
    referenceValue('framesInAllPerBroadcast', 2, '', {
      category: 'analytic',
      source:
        '“Just slightly more than two messages” for a reliable broadcast (Kaashoek and Tanenbaum 1991)',
      tag: '[ABS]',
      headline: true,
      when: { lossPercent: 0, letters: 50 },
      tolerancePercent: 5,
      note: 'Of 1991, after the survey. The excess over two is synchronisation while idle.',
    }),
    ...[1, 2, 3].map((resilience) =>
      referenceValue('framesPerBroadcast', 3 + resilience, '', {
        source: `${SEQUENCED}: one request, one tentative broadcast, r acknowledgements, one accept`,
        ...exact,
        when: { lossPercent: 0, resilience },
      }),
    ),
    referenceValue('payloadCopies', 1, '', {
      source: `${SEQUENCED}: with BB the message itself goes once`,
      tag: '[SRC]',
      when: { lossPercent: 0, ordering: 'bb' },
      tolerancePercent: 0,
    }),
    referenceValue('broadcastMs', 1.5, 'ms', {
      source:
        'Reliable broadcast among ten 68020s (Kaashoek and others 1989, “An Efficient Reliable Broadcast Protocol”, abstract)',
      tag: '[ABS]',
      when: { lossPercent: 0, letters: 50, replicas: 9, senders: 1 },
      tolerancePercent: 20,
      note: 'The processor’s costs are fitted to Amoeba’s null call, not to this. Our smallest message has 64 bytes of data, which account for 0.19 ms.',
    }),
    referenceValue('broadcastMs', 2.7, 'ms', {
      source: 'A null broadcast in Amoeba, whatever the size of the group; at most 815 a second',
      tag: '[MEM]',
      when: { lossPercent: 0, letters: 50, senders: 1 },
      note: 'It disagrees with the published 1.5 ms.',
    }),
  ],
  view: { wireTab: true, stage },
  ...lesson,
})
