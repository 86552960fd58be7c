import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  atLeast,
  bound,
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'

const caller = { program: 'room-caller', args: { server: { process: 'M1.server' } } }

export const computerRoom = scenarioDocument({
  id: 'computer-room',
  revision: 1,
  title: 'Multiprocessors and cache coherence',
  subtitle: 'Why processors huddle',
  section: 'Wide area and future',
  minutes: 6,
  pair: 'coherence',
  asks: 'How can processors with private caches share one memory, and what does it cost?',
  from: 'S2 Future ¶5–6: the computer room, multiprocessors with coherent caches, fast networks and short distances.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 20 },
  networks: [
    {
      name: 'spare',
      preset: 'eth10',
      metres: 20,
      attach: [{ host: 'M' }],
      when: [is('networks', 2)],
    },
    {
      name: 'line',
      preset: 'wan',
      metres: parameter('distanceMetres'),
      options: { kbps: 10_000 },
      attach: [{ host: 'M1' }],
    },
  ],
  kernel: { dialect: 'v' },
  hosts: [
    {
      name: 'M',
      count: parameter('machines'),
      role: 'multiprocessor',
      metre: 2,
      spacing: 5,
      processor: 'survey',
      processors: parameter('processors'),
      buffers: 8,
    },
    { name: 'W', role: 'workstation', network: 'line', metre: 1, processor: 'survey' },
  ],
  processes: [
    process.restarting('M.server', 'room-server'),
    process('M.work', 'cache-workload', {
      args: bound('coherence', 'data', 'processors', 'lineBytes', 'increments'),
    }),
    { ...caller, name: 'client', host: 'W', startMs: 12 },
    { ...caller, name: 'peer', host: 'M', startMs: 25, when: [atLeast('machines', 2)] },
  ],
  until: { quiescent: true },
  checks: ['single-writer-or-readers', 'last-store-loaded', 'processors-finish'],
  promisedWhen: {
    'single-writer-or-readers': [is('coherence', 'on')],
    'last-store-loaded': [is('coherence', 'on')],
    'processors-finish': [is('coherence', 'on')],
  },
  tolerates: [{ fault: 'lose', highestRatePercent: 10 }, ...tolerated('duplicate', 'delay')],
  metrics: [
    metric('busTransactions', 'Bus transactions'),
    metric('invalidations', 'Invalidations'),
    metric('staleReads', 'Stale reads'),
    metric('readSourceState', 'Source of the first read after a write'),
    metric('writerCopyState', 'State of the writer’s copy after that read'),
    metric('rpcMs', 'Remote call', 'ms'),
    metric('propagationMs', 'Propagation, both ways', 'ms'),
    metric('breakEvenKm', 'Break-even distance', 'km'),
  ],
  figures: [
    referenceValue('breakEvenKm', 162, 'km', {
      source: 'A call of 1.4 ms, and 4.33 ns per metre each way',
      tag: 'D',
      tolerancePercent: 3,
    }),
  ],
  view: { states: ['states'] },
  ...lesson,
})
