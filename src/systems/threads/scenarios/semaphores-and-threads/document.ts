import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import { bound, is, metric, parameter } from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'

export const document = scenarioDocument({
  id: 'semaphores-and-threads',
  revision: 2,
  title: 'Threads and semaphores',
  subtitle: 'A server that may block',
  section: 'Structure',
  minutes: 5,
  pair: 'semaphores',
  asks: 'If every call blocks, how can one server attend to many clients?',
  from: 'Mullender 1988, Structure: blocking communication, lightweight threads and semaphores.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 500 },
  kernel: { dialect: 'v', options: { aliens: 32, retransmitMs: 1000, alienRetentionMs: 10_000 } },
  hosts: [
    {
      name: 'C',
      count: parameter('clients'),
      role: 'workstation',
      label: 'client',
      metre: 20,
      spacing: 20,
      processor: 'survey',
    },
    {
      name: 'S',
      role: 'file-server',
      metre: 450,
      processor: 'survey',
      buffers: 16,
      disk: { preset: 'constant', accessMs: parameter('diskMs'), count: parameter('disks') },
      options: { ...bound('timeSliceMs'), threadSwitchMicros: 20 },
    },
  ],
  processes: [
    process('S.server', 'threaded-server', {
      restarts: true,
      args: bound('semaphores', 'threads', 'disks', 'cpuMs', 'forgetAt', 'slowMs'),
    }),
    process('C.client', 'block-client', {
      args: {
        server: { process: 'server' },
        clients: { processes: 'client' },
        ...bound('requests', 'passes'),
      },
    }),
  ],
  until: { quiescent: true, atMostMs: 30_000 },
  checks: ['mutual-exclusion', 'workers-respond', 'sequence-matches'],
  promisedWhen: {
    'mutual-exclusion': [is('semaphores', 'on')],
    'workers-respond': [is('forgetAt', 0)],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 10 },
    { fault: 'duplicate', highestRatePercent: 10 },
    { fault: 'reboot' },
  ],
  metrics: [
    metric('requestsPerSecond', 'Throughput', 'requests/s'),
    metric('cpuIdlePercent', 'Server processor idle', '%'),
    metric('queueMs', 'Mean wait for a thread', 'ms'),
    metric('lostUpdates', 'Lost updates'),
    metric('requestsAfterFault', 'Requests served after the omitted V'),
  ],
  ...lesson,
})
