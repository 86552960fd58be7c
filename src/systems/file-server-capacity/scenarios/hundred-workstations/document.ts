import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const WARM_UP_MS = 5000
const BLOCK_BYTES = Object.fromEntries(
  Array.from({ length: 32 }, (_, i) => [(i + 1) / 2, (i + 1) * 512]),
)
const WORKLOADS = [
  { mix: 'lazowska', name: 'user', server: 'files', thinkMs: 937.6 },
  { mix: 'v', name: 'client', server: 'server', thinkMs: 320 },
]
const CURVES = [
  ['throughput', 'Throughput', 'requestsPerSecond', 'mvaRequestsPerSecond'],
  ['response', 'Response time', 'responseMs', 'mvaResponseMs'],
] as const
const THROUGHPUT_BOUNDS = [
  { name: 'no queueing', metric: 'unqueuedRequestsPerSecond' },
  { name: 'saturation', metric: 'saturatedRequestsPerSecond' },
]
const SATURATED = {
  source: 'Bottleneck analysis of the demands of Lazowska et al. 1986',
  tag: 'D',
  category: 'analytic',
  when: { workstations: 40, seconds: 30 },
  tolerancePercent: 2,
} as const

export const hundredWorkstations = scenarioDocument({
  id: 'hundred-workstations',
  revision: 2,
  title: 'File server scalability',
  subtitle: 'What breaks first',
  section: 'Structure',
  minutes: 5,
  asks: 'How many diskless workstations can one server carry, and which resource saturates?',
  from: 'Lazowska, Zahorjan, Cheriton and Zwaenepoel 1986: File access performance of diskless workstations.',
  switches: parameters,
  effects,
  network: { preset: parameter('network'), metres: 500 },
  // For page reads the timeout exceeds the queueing delay of 100 workstations, so retransmissions add no load.
  kernel: {
    dialect: 'v',
    options: {
      aliens: 128,
      retransmitMs: parameter('mix', { lazowska: 5000, v: 500 }),
      retriesMax: parameter('mix', { lazowska: 2, v: 5 }),
      alienRetentionMs: 20_000,
    },
  },
  hosts: [
    {
      name: 'F',
      count: parameter('servers'),
      role: 'file-server',
      metre: 10,
      spacing: 10,
      processor: 'sun10',
      buffers: 64,
      options: { speedup: parameter('serverSpeedup') },
      disk: {
        preset: 'constant',
        accessMs: parameter('diskMs'),
        blockBytes: parameter('transferKB', BLOCK_BYTES),
        files: 1,
        filePages: 16,
      },
    },
    {
      name: 'W',
      count: parameter('workstations'),
      role: 'workstation',
      metre: 80,
      spacing: 4,
      processor: 'sun10',
      buffers: 64,
      options: { speedup: parameter('clientSpeedup') },
    },
  ],
  processes: [
    process.restarting('F.files', 'file-server', {
      when: [is('mix', 'lazowska')],
      args: { threads: parameter('threads'), readAhead: 'off', serviceMicros: 27_400 },
    }),
    process.restarting('F.server', 'mixed-server', {
      when: [is('mix', 'v')],
      args: { pageMicros: 3720 },
    }),
    ...WORKLOADS.map(({ mix, name, server, thinkMs }) =>
      process(`W.${name}`, 'thinking-client', {
        when: [is('mix', mix)],
        startMs: 200,
        restarts: true,
        args: {
          servers: { processes: server },
          clients: { processes: name },
          thinkMs,
          transferKB: parameter('transferKB'),
          mix,
        },
      }),
    ),
  ],
  until: { timeMs: { sum: [WARM_UP_MS, { product: [1000, parameter('seconds')] }] } },
  warmUpMs: WARM_UP_MS,
  checks: ['bottleneck-law', 'response-time-law', 'load-is-served'],
  tolerates: [
    { fault: 'lose', highestRatePercent: 2 },
    ...tolerated('duplicate', 'crash', 'reboot', 'cut'),
  ],
  swept: { workstations: [3] },
  metrics: [
    metric('requestsPerSecond', 'Requests per second'),
    metric('responseMs', 'Response time', 'ms'),
    metric('serverCpuPercent', 'Server processor utilization', '%'),
    metric('diskBusyPercent', 'Disk utilization', '%'),
    metric('wireBusyPercent', 'Network utilization', '%'),
    metric('mvaRequestsPerSecond', 'Requests per second by MVA'),
    metric('mvaResponseMs', 'Response time by MVA', 'ms'),
    metric('unqueuedRequestsPerSecond', 'Requests per second without queueing'),
    metric('saturatedRequestsPerSecond', 'Requests per second at saturation'),
  ],
  figures: [
    referenceValue('requestsPerSecond', 9.87, '', {
      source: 'Flynn’s queueing model of Lazowska et al. 1986, ten workstations',
      tag: 'F',
      category: 'analytic',
      when: { seconds: 600 },
      tolerancePercent: 2,
    }),
    referenceValue('requestsPerSecond', 25, '', { ...SATURATED }),
    referenceValue('diskBusyPercent', 47, '%', { ...SATURATED }),
    referenceValue('requestsPerSecond', 28, '', {
      source: 'Cheriton and Zwaenepoel 1983, section 7: an estimate from processor time alone',
      tag: 'F',
      category: 'analytic',
      when: { mix: 'v', network: 'eth3', workstations: 20, seconds: 15 },
      note: 'No V file server had been measured. Our server also waits for transfers and handles retransmissions.',
    }),
  ],
  sweeps: CURVES.flatMap(([id, title, metric, predicted]) => [
    {
      id,
      title: `${title} against mean-value analysis`,
      x: { switch: 'workstations', values: [1, 10, 20, 30, 40, 70, 100] },
      metrics: [metric],
      seeds: 1,
      bounds: [{ name: 'Mean-value analysis', metric: predicted }],
    },
    // Short enough to be simulated for a slide.
    {
      id: `knee-${id}`,
      title,
      x: { switch: 'workstations', values: [1, 10, 20, 30, 40, 50] },
      ...(id === 'throughput' && { bounds: THROUGHPUT_BOUNDS }),
      set: { seconds: 9 },
      metrics: [metric],
      seeds: 1,
    },
  ]),
  view: { stage },
  ...lesson,
})
