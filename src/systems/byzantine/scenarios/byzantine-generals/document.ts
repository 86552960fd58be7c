import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  isNot,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'

export const document = scenarioDocument({
  id: 'byzantine-generals',
  revision: 1,
  title: 'Byzantine agreement',
  subtitle: 'A group with liars',
  section: 'Process groups',
  minutes: 5,
  pair: 'algorithm',
  asks: 'How many lying members can a group tolerate and still agree?',
  from: 'Lamport, Shostak and Pease 1982: The Byzantine Generals Problem.',
  switches: parameters,
  effects,
  constraints: [
    {
      left: parameter('n'),
      is: '>=',
      right: { sum: [parameter('m'), 2] },
      says: 'Relaying an order m times needs at least m + 2 generals.',
    },
    {
      left: parameter('traitors'),
      is: '<',
      right: parameter('n'),
      says: 'There are only n − 1 lieutenants who can be traitors.',
    },
  ],
  network: { preset: 'eth10', metres: 500 },
  hosts: [
    {
      name: 'G',
      count: parameter('n'),
      role: 'server',
      metre: 20,
      spacing: 45,
      processor: 'survey',
    },
  ],
  processes: [
    process('G.general', 'general', {
      args: {
        generals: { processes: 'general' },
        ...bound('algorithm', 'm', 'commander', 'traitors', 'strategy', 'order'),
        ...bound('traitorsAt', 'tie'),
      },
    }),
  ],
  until: { quiescent: true },
  checks: ['interactive-consistency', 'generals-decide'],
  // The bound is that of oral messages. The unit tests cover signatures with fewer generals.
  promisedWhen: {
    'interactive-consistency': [
      { left: parameter('n'), is: '>', right: { product: [3, parameter('m')] } },
      isNot('tie', 'commander'),
    ],
  },
  tolerates: [{ fault: 'duplicate', highestRatePercent: 20 }],
  metrics: [
    metric('messagesSent', 'Messages sent'),
    metric('rounds', 'Rounds'),
    metric('ordersRejected', 'Orders rejected'),
    metric('agreementViolations', 'Conditions violated'),
    metric('violatedConditionState', 'Violated condition'),
  ],
  figures: [
    referenceValue('messagesSent', 9, '', {
      source: 'OM(1) sends (n − 1) + (n − 1)(n − 2) messages',
      tag: 'D',
      category: 'analytic',
      tolerancePercent: 0,
    }),
  ],
  ...lesson,
})
