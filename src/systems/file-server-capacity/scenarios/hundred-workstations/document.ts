import type { ScenarioDocument } from '../../../../document/document.ts'
import { choice, is, range } from '../../../files/scenarios/authoring.ts'
import { lesson } from './story.ts'

const WARM_UP_MS = 5000
const BLOCK_BYTES = Object.fromEntries(
  Array.from({ length: 32 }, (_, i) => [(i + 1) / 2, (i + 1) * 512]),
)
const WORKLOADS = [
  { mix: 'lazowska', name: 'user', server: 'files', thinkMs: 937.6 },
  { mix: 'v', name: 'client', server: 'server', thinkMs: 320 },
]
const SATURATED = {
  source: 'Bottleneck analysis of the demands of Lazowska et al. 1986',
  tag: 'D',
  category: 'analytic',
  when: { workstations: 40, seconds: 30 },
  tolerancePercent: 2,
} as const

export const hundredWorkstations: ScenarioDocument = {
  format: 1,
  id: 'hundred-workstations',
  revision: 1,
  title: 'File server scalability',
  subtitle: 'What breaks first',
  section: 'Structure',
  minutes: 5,
  asks: 'How many diskless workstations can one server carry, and which resource saturates?',
  from: 'Lazowska, Zahorjan, Cheriton and Zwaenepoel 1986: File access performance of diskless workstations.',
  switches: [
    range('workstations', 'Workstations', [1, 10, 100]),
    range('servers', 'File servers', [1, 1, 4]),
    range('threads', 'Server threads', [1, 8, 16], {
      says: 'With one thread, processor and disk take turns.',
    }),
    range('serverSpeedup', 'Server processor speed', [1, 1, 4], { unit: '×' }),
    range('clientSpeedup', 'Workstation processor speed', [1, 1, 4], { unit: '×' }),
    range('diskMs', 'Disk access time', [1, 18.8, 60], { unit: 'ms', step: 0.1 }),
    range('transferKB', 'Transfer size', [0.5, 4, 16], { unit: 'KB', step: 0.5 }),
    choice('network', 'Network', { eth10: '10 Mb/s Ethernet', eth3: '3 Mb/s Ethernet' }),
    choice(
      'mix',
      'Workload',
      { lazowska: 'page reads from disk', v: '90% pages, 10% program loads' },
      { says: 'The second workload is served from memory by one thread, with fixed sizes.' },
    ),
    range('seconds', 'Measured time', [5, 60, 600], { unit: 's' }),
  ],
  network: { preset: { switch: 'network' }, metres: 500 },
  // For page reads the timeout exceeds the queueing delay of 100 workstations, so retransmissions add no load.
  kernel: {
    dialect: 'v',
    options: {
      aliens: 128,
      retransmitMs: { switch: 'mix', map: { lazowska: 5000, v: 500 } },
      retriesMax: { switch: 'mix', map: { lazowska: 2, v: 5 } },
      alienRetentionMs: 20_000,
    },
  },
  hosts: [
    {
      name: 'F',
      count: { switch: 'servers' },
      role: 'file-server',
      metre: 10,
      spacing: 10,
      processor: 'sun10',
      buffers: 64,
      options: { speedup: { switch: 'serverSpeedup' } },
      disk: {
        preset: 'constant',
        accessMs: { switch: 'diskMs' },
        blockBytes: { switch: 'transferKB', map: BLOCK_BYTES },
        files: 1,
        filePages: 16,
      },
    },
    {
      name: 'W',
      count: { switch: 'workstations' },
      role: 'workstation',
      metre: 80,
      spacing: 4,
      processor: 'sun10',
      buffers: 64,
      options: { speedup: { switch: 'clientSpeedup' } },
    },
  ],
  processes: [
    {
      name: 'files',
      host: 'F',
      program: 'file-server',
      when: [is('mix', 'lazowska')],
      args: { threads: { switch: 'threads' }, readAhead: 'off', serviceMicros: 27_400 },
      restarts: true,
    },
    {
      name: 'server',
      host: 'F',
      program: 'mixed-server',
      when: [is('mix', 'v')],
      args: { pageMicros: 3720 },
      restarts: true,
    },
    ...WORKLOADS.map(({ mix, name, server, thinkMs }) => ({
      name,
      host: 'W',
      program: 'thinking-client',
      when: [is('mix', mix)],
      startMs: 200,
      restarts: true,
      args: {
        servers: { processes: server },
        clients: { processes: name },
        thinkMs,
        transferKB: { switch: 'transferKB' },
        mix,
      },
    })),
  ],
  until: { timeMs: { sum: [WARM_UP_MS, { product: [1000, { switch: 'seconds' }] }] } },
  warmUpMs: WARM_UP_MS,
  checks: ['bottleneck-law', 'response-time-law', 'load-is-served'],
  tolerates: [
    { fault: 'lose', highestRatePercent: 2 },
    { fault: 'duplicate' },
    { fault: 'crash' },
    { fault: 'reboot' },
    { fault: 'cut' },
  ],
  swept: { workstations: [3] },
  metrics: [
    { name: 'requestsPerSecond', kind: 'run', label: 'Requests per second' },
    { name: 'responseMs', kind: 'run', label: 'Response time', unit: 'ms' },
    { name: 'serverCpuPercent', kind: 'run', label: 'Server processor utilization', unit: '%' },
    { name: 'diskBusyPercent', kind: 'run', label: 'Disk utilization', unit: '%' },
    { name: 'wireBusyPercent', kind: 'run', label: 'Network utilization', unit: '%' },
    { name: 'mvaRequestsPerSecond', kind: 'run', label: 'Requests per second by MVA' },
    { name: 'mvaResponseMs', kind: 'run', label: 'Response time by MVA', unit: 'ms' },
  ],
  figures: [
    {
      metric: 'requestsPerSecond',
      value: 9.87,
      unit: '',
      source: 'Flynn’s queueing model of Lazowska et al. 1986, ten workstations',
      tag: 'F',
      category: 'analytic',
      when: { seconds: 600 },
      tolerancePercent: 2,
    },
    { ...SATURATED, metric: 'requestsPerSecond', value: 25, unit: '' },
    { ...SATURATED, metric: 'diskBusyPercent', value: 47, unit: '%' },
    {
      metric: 'requestsPerSecond',
      value: 28,
      unit: '',
      source: 'Cheriton and Zwaenepoel 1983, in lecture notes: about 28 requests a second',
      tag: 'F',
      category: 'analytic',
      when: { mix: 'v', network: 'eth3', workstations: 20, seconds: 15 },
      tolerancePercent: 5,
      note: 'The model misses this estimate, which counts only processor time. Our server also waits for transfers and handles retransmissions.',
    },
  ],
  sweeps: (
    [
      ['throughput', 'Throughput', 'requestsPerSecond', 'mvaRequestsPerSecond'],
      ['response', 'Response time', 'responseMs', 'mvaResponseMs'],
    ] as const
  ).map(([id, title, metric, predicted]) => ({
    id,
    title: `${title} against mean-value analysis`,
    x: { switch: 'workstations', values: [1, 10, 20, 30, 40, 70, 100] },
    metrics: [metric],
    seeds: 1,
    bounds: [{ name: 'Mean-value analysis', metric: predicted }],
  })),
  ...lesson,
}
