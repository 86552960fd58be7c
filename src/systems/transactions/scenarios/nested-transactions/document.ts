import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  is,
  metric,
  NOT_BY_HAND,
  parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type HostSpec,
  type ProcessSpec,
  scenarioDocument,
} from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

const SERVERS = [
  { name: 'A', label: 'airline', item: 'seats' },
  { name: 'B', label: 'hotel', item: 'rooms' },
  { name: 'C', label: 'hotel', item: 'rooms' },
  { name: 'D', label: 'car hire', item: 'cars' },
]
const machine = { processor: 'camelot', buffers: 16, disk: { preset: 'constant', accessMs: 15 } }
const participants = { processes: 'server' }
const coordinator = { process: 'coordinator' }
const B_CRASHES = [is('failure', 'crash'), NOT_BY_HAND]
const PROVISIONAL = [is('childCommit', 'with-top')]

export const nestedTransactions = scenarioDocument({
  id: 'nested-transactions',
  revision: 2,
  title: 'Nested transactions',
  subtitle: 'Failing in part',
  section: 'Fault tolerance',
  minutes: 6,
  asks: 'Can a part of a transaction fail without taking the whole with it?',
  from: 'S2 Fault tolerance ¶8: transactions within transactions; Moss 1981.',
  switches: parameters,
  effects,
  byHand,
  network: { preset: 'eth10', metres: 500 },
  pair: 'nesting',
  kernel: { dialect: 'v', options: { aliens: 128 } },
  hosts: [
    { name: 'W', role: 'workstation', label: 'client', metre: 30, ...machine },
    ...SERVERS.map(
      ({ name, label }, i): HostSpec => ({
        name,
        role: 'server',
        label,
        metre: 130 + 100 * i,
        ...machine,
      }),
    ),
  ],
  processes: [
    process('W.coordinator', 'commit-coordinator', {
      restarts: true,
      args: { participants, fanOut: parameter('fanOut') },
    }),
    process('W.client', 'trip-client', {
      count: parameter('clients'),
      startMs: 47,
      args: {
        coordinator,
        participants,
        ...bound('nesting', 'children', 'depth', 'trips', 'end', 'byHand'),
        firstHotel: parameter('failure', { crash: 'accept', rejected: 'reject', none: 'accept' }),
      },
    }),
    ...SERVERS.flatMap(({ name, item }): ProcessSpec[] => [
      process(`${name}.server`, 'booking-server', {
        restarts: true,
        args: {
          participants,
          item,
          watcher: { process: 'watcher' },
          childCommit: parameter('childCommit'),
        },
      }),
      process(`${name}.watcher`, 'commit-watcher', {
        restarts: true,
        args: {
          coordinator,
          participants,
          watchers: { processes: 'watcher' },
          patienceMs: parameter('byHand', { off: 500, on: 2000 }),
        },
      }),
    ]),
  ],
  interventions: [
    { timeMs: 83, action: 'crash', target: 'B', when: B_CRASHES },
    { timeMs: 2083, action: 'reboot', target: 'B', when: B_CRASHES },
  ],
  until: { quiescent: true, atMostMs: 120_000 },
  checks: [
    'no-child-survives-top-abort',
    'locks-inherited',
    'transactions-serializable',
    'one-decision',
    'transactions-terminate',
    'transaction-requests-finish',
  ],
  promisedWhen: {
    'no-child-survives-top-abort': PROVISIONAL,
    'locks-inherited': PROVISIONAL,
    'transactions-serializable': PROVISIONAL,
  },
  metrics: [
    metric('actionsRedone', 'Bookings repeated'),
    metric('childAborts', 'Subtransactions aborted'),
    metric('topAborts', 'Top-level transactions aborted'),
    metric('bookingMs', 'Time for a trip', 'ms'),
    metric('recoveredState', 'The seat at the end'),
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
