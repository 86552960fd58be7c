import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  faultWhen,
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Condition, PlacedFault } from '../../../../scenario/document/document.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

/** R1’s own message and its death, ms. */
const FIRST_MS = 5
const CRASH_MS = 12
/** Between R1 and R2. */
const PARTITION_METRE = 65
const CRASHES = is('happens', 'token-site-crashes')
const lose = (timeMs: number, target: string, when: Condition): PlacedFault =>
  faultWhen('lose', target, timeMs, [when])
const GUARDED = is('tokenGuard', 'complete')
const RESILIENT = is('delivery', 'resilient')
const MAJORITY = is('majority', 'required')
const ALL = [GUARDED, RESILIENT, MAJORITY]

export const tokenSite = scenarioDocument({
  id: 'token-site',
  revision: 5,
  title: 'Reliable broadcast: Chang–Maxemchuk',
  subtitle: 'One acknowledgement for all',
  section: 'Process groups',
  minutes: 8,
  asks: 'Can n sites acknowledge, order and pass on responsibility with one message?',
  from: 'S1 references: reliable broadcast protocols (Chang and Maxemchuk 1984).',
  switches: parameters,
  effects,
  constraints: [
    {
      left: { sum: [parameter('resilience'), 1] },
      is: '<=',
      right: parameter('sites'),
      says: 'Resilience L needs at least L + 1 sites.',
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
      count: parameter('sites'),
      processor: 'amoeba',
      buffers: 32,
    },
  ],
  groups: [{ name: 'sites', number: 1 }],
  processes: [
    process('R.site', 'token-site', {
      args: {
        group: { process: 'sites' },
        sites: { processes: 'site' },
        ...bound('resilience', 'delivery', 'tokenGuard', 'majority', 'letters'),
        perSecond: parameter('broadcastsPerSecond'),
        firstLetter: parameter('happens', {
          nothing: 0,
          'token-site-crashes': 1,
          'ack-lost': 0,
          partition: 0,
        }),
        firstMs: FIRST_MS,
      },
    }),
  ],
  interventions: [
    lose(0, 'R1.site/letter1/BROADCAST.1', CRASHES),
    lose(0, 'R1.site/letter1/TOKEN-ACK.1', CRASHES),
    { timeMs: CRASH_MS, action: 'crash', target: 'R1', when: [CRASHES] },
    lose(0, '*/TOKEN-ACK.*', is('happens', 'ack-lost')),
    {
      timeMs: 45,
      action: 'cut',
      target: 'cable',
      amount: PARTITION_METRE,
      when: [is('happens', 'partition')],
    },
    { timeMs: 1500, action: 'heal', target: 'cable', when: [is('happens', 'partition')] },
  ],
  // A token that went to a site without all messages may go round for ever.
  until: { quiescent: true, atMostMs: 600_000 },
  checks: [
    'prefix-logs',
    'token-complete',
    'held-by-resilience',
    'majority-list',
    'survivors-agree',
    'multicasts-delivered',
  ],
  promisedWhen: {
    'prefix-logs': ALL,
    'survivors-agree': ALL,
    'token-complete': [GUARDED, MAJORITY],
    'multicasts-delivered': ALL,
    'held-by-resilience': [RESILIENT, GUARDED],
    'majority-list': [MAJORITY],
  },
  swept: { resilience: [1, 1, 2] },
  tolerates: [
    { fault: 'lose', highestRatePercent: 20 },
    ...tolerated('delay', 'duplicate', 'crash'),
    { fault: 'cut', at: ['R1'], longestMs: 2000, without: ['crash'] },
  ],
  phases: [
    { name: 'message sent', begins: { kind: 'broadcast' } },
    { name: 'acknowledged', begins: { kind: 'numbered' } },
    { name: 'token taken', begins: { kind: 'tokenAccepted' } },
    { name: 'delivered', begins: { kind: 'logged' } },
    { name: 'suspicion', begins: { kind: 'suspected' } },
    { name: 'new list', begins: { kind: 'installed' } },
  ],
  metrics: [
    metric('framesPerBroadcast', 'Frames per multicast'),
    metric('framesInAllPerBroadcast', 'Frames per multicast, including overhead'),
    metric('deliveryDelayMs', 'Mean delivery latency', 'ms'),
    metric('nacks', 'Negative acknowledgements'),
    metric('reformations', 'Reformations'),
    metric('messagesLost', 'Delivered messages that a survivor lacks'),
    metric('fewestDeliveries', 'Fewest sites that deliver a message'),
  ],
  figures: [
    referenceValue('framesPerBroadcast', 2, '', {
      source:
        '“As few as one acknowledgment message per broadcast” (Chang and Maxemchuk 1984), and the message itself',
      tag: 'D',
      headline: true,
      when: { lossPercent: 0 },
      tolerancePercent: 0,
      note: 'With an acknowledgement from each receiver a message would take as many frames as there are sites.',
    }),
    referenceValue('framesPerBroadcast', 3, '', {
      source: 'At most three in quiet times: the next token site confirms (Chang and Maxemchuk)',
      tag: 'M',
      category: 'analytic',
      when: { lossPercent: 0, broadcastsPerSecond: 1 },
      note: 'With L above 1 the token must also be passed on without a message, L − 1 times.',
    }),
  ],
  view: { wireTab: true, stage },
  ...lesson,
})
