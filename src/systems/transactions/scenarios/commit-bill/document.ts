import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { type Figure, scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const disk = { preset: 'constant', accessMs: parameter('forceMs') }
const machine = { role: 'server', processor: 'camelot', buffers: 64 } as const
const parties = { participants: { processes: 'participant' }, clients: { processes: 'client' } }
const manager = { ...parties, ...bound('variant', 'groupCommitMs', 'fanOut') }
const coordinator = { process: 'coordinator' }

const count = (metric: string, variant: string, value: number, formula: string): Figure =>
  referenceValue(metric, value, '', {
    when: { variant },
    ...(variant === 'presumed-abort'
      ? { source: `${formula}, N = 3 (Haskin et al. 1988, Table I)`, tag: 'D' }
      : { source: `${formula}, N = 3 (Mohan, Lindsay and Obermarck 1986)`, tag: '[MEM✓]' }),
    category: 'analytic',
    tolerancePercent: 0,
  })

const costSweep = (id: string, title: string, name: string) => ({
  id,
  title,
  x: {
    switch: 'variant',
    values: ['presumed-abort', 'presumed-commit', 'delayed-commit', 'three-phase'],
  },
  metrics: [name],
  seeds: 1,
  set: { participants: 2, fanOut: 'parallel' },
})

export const commitBill = scenarioDocument({
  id: 'commit-bill',
  revision: 2,
  title: 'Commit protocol costs: Camelot',
  subtitle: 'What each guarantee costs',
  section: 'Fault tolerance',
  minutes: 6,
  asks: 'Which commit protocol is cheapest, for whom, and when?',
  from: 'S2 Fault tolerance ¶9: efficient transaction mechanisms; Spector, Pausch and Bruell 1988.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 500 },
  kernel: {
    dialect: 'v',
    options: { aliens: 512, retransmitMs: 500, retriesMax: 2, alienRetentionMs: 3000 },
  },
  hosts: [
    { name: 'C', metre: 30, ...machine, disk },
    {
      name: 'P',
      metre: 110,
      spacing: 50,
      count: parameter('participants'),
      ...machine,
      disk: { ...disk, count: 2 },
    },
  ],
  processes: [
    process('C.coordinator', 'variant-coordinator', {
      restarts: true,
      args: manager,
    }),
    process('P.participant', 'variant-participant', {
      restarts: true,
      args: { ...manager, coordinator, ...bound('outcome', 'logBeforePage') },
    }),
    process('C.client', 'variant-client', {
      count: parameter('clients'),
      // By then the participants have read their pages.
      startMs: 700,
      args: { ...parties, coordinator, ...bound('readOnlyPercent', 'transactions') },
    }),
  ],
  until: { quiescent: true, atMostMs: 120_000 },
  checks: [
    'log-before-page',
    'one-decision',
    'commit-after-prepared',
    'in-doubt-holds-locks',
    'transactions-serializable',
    'transactions-terminate',
    'transaction-requests-finish',
  ],
  promisedWhen: {
    'log-before-page': [is('logBeforePage', 'on')],
    'transactions-serializable': [is('logBeforePage', 'on')],
  },
  metrics: [
    metric('messagesSent', 'Protocol messages'),
    metric('forcedWrites', 'Forced log records'),
    metric('logDiskWrites', 'Log disk writes'),
    metric('criticalPathMs', 'From begin to the last unlock', 'ms'),
    metric('lockHoldMs', 'Mean time that a lock is held', 'ms'),
    metric('commitsPerSecond', 'Commits per second'),
    metric('participantState', 'State of the participants'),
  ],
  figures: [
    count('messagesSent', 'presumed-abort', 12, 'Presumed abort: 4N messages'),
    count('forcedWrites', 'presumed-abort', 7, 'Presumed abort: 2N + 1 forced writes'),
    count('messagesSent', 'presumed-commit', 9, 'Presumed commit: 3N messages'),
    count('forcedWrites', 'presumed-commit', 5, 'Presumed commit: N + 2 forced writes'),
    referenceValue('criticalPathMs', 110, 'ms', {
      when: { variant: 'delayed-commit', participants: 1 },
      source: 'Camelot, an update with one subordinate (Duchamp 1989)',
      tag: '[MEM]',
      tolerancePercent: 25,
      note: 'The model charges for messages and log writes, but not for the transaction managers’ own computing.',
    }),
  ],
  sweeps: [
    {
      id: 'variants',
      title: 'Cost of each commit protocol',
      x: { switch: 'participants', values: [1, 2, 4, 8] },
      lines: [
        {
          switch: 'variant',
          values: ['presumed-abort', 'presumed-commit', 'delayed-commit', 'three-phase'],
        },
      ],
      metrics: ['criticalPathMs', 'forcedWrites', 'messagesSent'],
      seeds: 1,
    },
    {
      id: 'group-commit',
      title: 'Throughput with and without group commit',
      x: { switch: 'clients', values: [1, 2, 4, 8] },
      lines: [{ switch: 'groupCommitMs', values: [0, 5] }],
      metrics: ['commitsPerSecond', 'logDiskWrites'],
      seeds: 1,
      set: { participants: 1, forceMs: 30 },
    },
    costSweep('messages', 'Messages per commit', 'messagesSent'),
    costSweep('forces', 'Forced writes per commit', 'forcedWrites'),
  ],
  swept: { fanOut: ['sequential', 'parallel'] },
  tolerates: [
    { fault: 'lose', highestRatePercent: 15 },
    { fault: 'duplicate' },
    { fault: 'delay', longestMs: 400 },
    { fault: 'crash', longestMs: 3000 },
    { fault: 'cut', longestMs: 3000 },
  ],
  view: { stage },
  ...lesson,
})
