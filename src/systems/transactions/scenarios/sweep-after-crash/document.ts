import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  faultWhen,
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { PlacedFault, ProcessSpec } from '../../../../scenario/document/document.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import type { ActionName } from '../../../../simulation/trace/kinds.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const machine = { processor: 'sun10', buffers: 16, disk: { preset: 'constant', accessMs: 15 } }
const SERVERS = [
  ['A', 'window', 'delayed'],
  ['A', 'lock', 'standard'],
  ['B', 'file', 'immediate'],
  ['B', 'update', 'twoPhase'],
  ['B', 'index', 'twoPhase'],
  ['A', 'clock', 'stateless'],
] as const

const COSTS = { source: 'Haskin et al. 1988, Table I', tag: 'D', tolerancePercent: 0 }

const server = ([host, name, participation]: readonly [string, string, string]): ProcessSpec =>
  process(`${host}.${name}`, 'resource-server', {
    restarts: true,
    args: { resource: name, participation, chain: { processes: 'update' } },
  })
const fault = (failure: string, action: ActionName, target: string, ms = 300): PlacedFault =>
  faultWhen(action, target, { sum: [{ product: [parameter('sessions'), 1000] }, ms - 1000] }, [
    is('failure', failure),
  ])

export const sweepAfterCrash = scenarioDocument({
  id: 'sweep-after-crash',
  revision: 2,
  title: 'Recovery management: QuickSilver',
  subtitle: 'Who cleans up after a crash?',
  section: 'Fault tolerance',
  minutes: 6,
  asks: 'A workstation dies holding resources on many servers. Who takes them back?',
  from: 'S2 Fault tolerance ¶9: QuickSilver; Haskin, Malachi, Sawdon and Chan 1988.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 500 },
  pair: 'cleanup',
  kernel: { dialect: 'v', options: { aliens: 64, retransmitMs: 200, retriesMax: 3 } },
  hosts: [
    { name: 'W', role: 'workstation', metre: 30, ...machine },
    { name: 'A', role: 'server', label: 'node', metre: 110, ...machine },
    { name: 'B', role: 'server', label: 'node', metre: 160, ...machine },
    {
      name: 'R',
      role: 'server',
      label: 'replica',
      metre: 210,
      spacing: 50,
      count: parameter('nodes', { 2: 0, 3: 1, 4: 2, 5: 3, 6: 4, 7: 5, 8: 6 }),
      ...machine,
    },
  ],
  processes: [
    ...['W', 'A', 'B', 'R'].map((host) =>
      process(`${host}.manager`, 'recovery-manager', {
        restarts: true,
        args: bound('cleanup', 'detectionSeconds', 'coordinator'),
      }),
    ),
    ...SERVERS.map(server),
    server(['R', 'update', 'twoPhase']),
    process('W.editor', 'resource-owner', {
      startMs: 40,
      args: {
        servers: SERVERS.map(([host, name]) => ({ process: `${host}.${name}` })),
        count: parameter('servers'),
        sessions: parameter('sessions'),
      },
    }),
  ],
  interventions: [
    fault('crash', 'crash', 'W'),
    { ...fault('partition', 'cut', 'cable'), amount: 70 },
    fault('program', 'destroy', 'W.editor'),
    fault('server', 'destroy', 'B.update'),
    fault('commit', 'crash', 'W', 510),
  ],
  until: { quiescent: true, atMostMs: 120_000 },
  checks: [
    'nothing-bears-the-tid',
    'commit-roles',
    'one-decision',
    'commit-after-prepared',
    'transaction-requests-finish',
  ],
  promisedWhen: { 'nothing-bears-the-tid': [is('cleanup', 'on')] },
  metrics: [
    metric('resourcesLeaked', 'Resources still held'),
    metric('cleanupMs', 'From the failure to the last release', 'ms'),
    metric('messagesPerLink', 'Most commit messages on a link'),
    metric('fewestLinkMessages', 'Fewest commit messages on a link'),
    metric('forcedWrites', 'Forced writes'),
    metric('treeMessages', 'Commit messages on all links'),
  ],
  figures: [
    referenceValue('fewestLinkMessages', 4, '', {
      ...COSTS,
      when: { failure: 'none' },
      note: 'Two calls for each subordinate, whether its state is volatile or recoverable.',
    }),
    referenceValue('forcedWrites', 5, '', {
      ...COSTS,
      when: { failure: 'none' },
      note: 'One at the coordinator, and two at each of the two recoverable subordinates.',
    }),
  ],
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
