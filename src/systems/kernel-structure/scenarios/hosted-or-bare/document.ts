import type { ScenarioDocument } from '../../../../document/document.ts'
import { bound, choice, is, measure, range } from '../../../../document/shorthand.ts'
import { lesson } from './lesson.ts'

/** Each daemon, with its host and the number of legs from which it is on the route. */
const DAEMONS = [
  ['invoke', 'A', 12],
  ['locate', 'A', 8],
  ['net-out', 'A', 4],
  ['net-in', 'S', 6],
  ['check', 'S', 10],
  ['dispatch', 'S', 14],
] as const
const BUILD = bound('build', 'hostSwitchMicros', 'copyMicrosPerKB', 'layersRemoved')
const ROUTE = {
  ...BUILD,
  service: { process: 'files' },
  daemons: DAEMONS.map(([name]) => ({ processes: name })),
}

export const document: ScenarioDocument = {
  format: 1,
  id: 'hosted-or-bare',
  revision: 1,
  title: 'Kernel structure: hosted, monolithic, microkernel',
  subtitle: 'Where the time goes',
  section: 'Structure',
  wave: 2,
  minutes: 6,
  asks: 'What does it cost to build a distributed system on top of another operating system?',
  from: 'Mullender 1988, Structure: systems on top of Unix, on bare hardware, and with small kernels.',
  switches: [
    choice('build', 'Kernel structure', {
      hosted: 'hosted on Unix',
      monolithic: 'monolithic kernel',
      microkernel: 'microkernel',
    }),
    range('legsPerInvocation', 'Messages per read (hosted)', [2, 14, 14], '', 2),
    range('hostSwitchMicros', 'Unix process switch', [250, 1000, 5000], 'µs', 50),
    range('copyMicrosPerKB', 'Pipe copy', [0, 250, 2000], 'µs/KB', 50),
    {
      ...range('layersRemoved', 'Layers removed', [0, 0, 4]),
      says: 'In order: pipe copies, system calls, process switches, daemons.',
    },
    range('slowDaemonMs', 'Extra work in the first daemon', [0, 0, 50], 'ms'),
    range('requests', 'Reads', [1, 1, 50]),
  ],
  network: { preset: 'eth10', metres: 200 },
  hosts: [
    { name: 'A', role: 'workstation', metre: 50, processor: 'survey' },
    // A service in the kernel runs without a switch of address space.
    {
      name: 'S',
      role: 'server',
      metre: 150,
      processor: 'survey',
      options: {
        threadSwitchMicros: {
          switch: 'build',
          map: { hosted: 250, microkernel: 250, monolithic: 0 },
        },
      },
    },
  ],
  processes: [
    {
      name: 'client',
      host: 'A',
      program: 'layered-client',
      startMs: 2,
      args: { ...ROUTE, ...bound('requests') },
    },
    ...DAEMONS.map(([name, host, legs]) => ({
      name,
      host,
      program: 'relay-daemon',
      restarts: true,
      args: { ...ROUTE, ...bound('slowDaemonMs') },
      when: [
        is('build', 'hosted'),
        is('layersRemoved', 4, '<'),
        is('legsPerInvocation', legs, '>='),
      ],
    })),
    ...['mail', 'print'].map((name) => ({
      name,
      host: 'S',
      program: 'other-service',
      restarts: true,
    })),
    { name: 'files', host: 'S', program: 'layered-service', restarts: true, args: BUILD },
  ],
  until: { quiescent: true },
  checks: ['same-answer', 'fault-isolation', 'requests-finish'],
  promisedWhen: { 'fault-isolation': [is('build', 'monolithic', '!=')] },
  tolerates: [{ fault: 'lose', highestRatePercent: 20 }, { fault: 'reboot' }],
  metrics: [
    measure('invocationMs', 'Time per read', 'ms'),
    measure('contextSwitches', 'Context switches'),
    measure('hostSharePercent', 'Time spent in Unix', '%'),
    measure('processesAlive', 'Services still running'),
    {
      name: 'slowdownRatio',
      kind: 'pair',
      label: 'Slowdown against the microkernel',
      pair: { metric: 'invocationMs', against: { build: 'microkernel' } },
    },
  ],
  ...lesson,
}
