import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  above,
  atMost,
  bound,
  is,
  metric,
  NOT_BY_HAND,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

export const lostReply = scenarioDocument({
  id: 'lost-reply',
  revision: 2,
  title: 'RPC failure semantics',
  subtitle: 'Once, twice or never',
  section: 'Communication',
  minutes: 5,
  pair: 'duplicateTable',
  asks: 'If the reply is lost, how many times is the request executed?',
  from: 'S2 Communication ¶10: request/response protocols. S2 Fault tolerance ¶4: at which point was the work interrupted? S1: the implementation of the kernel’s messages.',
  switches: parameters,
  effects,
  byHand,
  network: { preset: 'eth3', metres: 200, lossPercent: parameter('lossPercent') },
  kernel: {
    dialect: 'v',
    options: bound('duplicateTable', 'binding', 'retransmitMs', 'retriesMax', 'alienRetentionMs'),
  },
  hosts: [
    { name: 'A', role: 'workstation', metre: 50, processor: 'sun10' },
    { name: 'S', role: 'server', metre: 150, processor: 'sun10' },
  ],
  processes: [
    process.restarting('S.server', 'account-server', {
      args: {
        logicalId: 7,
        operation: parameter('operation', { not: 'add', idempotent: 'set' }),
        serviceMicros: 500,
        balance: parameter('opening'),
        storage: parameter('storage'),
      },
    }),
    process('A.client', 'account-client', {
      args: {
        logicalId: 7,
        operation: parameter('operation', { not: 'add', idempotent: 'set' }),
        amount: parameter('operation', { not: 5, idempotent: 105 }),
        requests: parameter('requests'),
        thinkMs: 10,
        byHand: parameter('byHand'),
      },
    }),
  ],
  interventions: [
    { time: 0, action: 'lose', target: 'A.client/send1/REPLY.1', when: [NOT_BY_HAND] },
  ],
  until: { quiescent: true },
  checks: ['executed-at-most-once', 'sequence-matches', 'requests-finish'],
  // Together these imply alienRetentionMs > (retriesMax + 1) × retransmitMs.
  promisedWhen: {
    'executed-at-most-once': [
      is('duplicateTable', 'kept'),
      above('alienRetentionMs', 600),
      atMost('retriesMax', 5),
      atMost('retransmitMs', 100),
    ],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 30 },
    { fault: 'duplicate', highestRatePercent: 30 },
    { fault: 'reboot' },
    // Retries end within 500 ms and entries last over 600 ms, which leaves 100 ms for delay.
    { fault: 'delay', longestMs: 100 },
  ],
  metrics: [
    metric('executions', 'Executions of one request (maximum)'),
    metric('returnedBalance', 'Balance that A was last told'),
    metric('duplicatesSuppressed', 'Duplicates filtered'),
    metric('retransmissions', 'Retransmissions'),
    metric('sendFailures', 'Failed calls'),
    metric('framesPerExchange', 'Frames per exchange'),
    metric('exchangeMs', 'Mean round-trip time', 'ms'),
    metric('lastRequestFate', 'Last request to reach S'),
  ],
  figures: [
    referenceValue('executions', 1, '', {
      source: 'Protocol rule: a duplicate is answered with the saved reply',
      tag: 'D',
      tolerancePercent: 0,
      note: 'Exact. No timer values are published: those here are ours.',
    }),
    referenceValue('executions', 2, '', {
      source: 'Protocol rule: a duplicate is executed if its filter entry has expired',
      tag: 'D',
      when: { alienRetentionMs: 20 },
      tolerancePercent: 0,
      note: 'Exact. No timer values are published: those here are ours.',
    }),
  ],
  cuts: { target: 'S', action: 'crash', restartMs: 50, outcome: 'executions' },
  view: { wireTab: true, stage },
  ...lesson,
})
