import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  atLeast,
  below,
  bound,
  is,
  isNot,
  metric,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'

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

export const document = scenarioDocument({
  id: 'hosted-or-bare',
  revision: 3,
  title: 'Kernel structure: hosted, monolithic, microkernel',
  subtitle: 'Where the time goes',
  section: 'Structure',
  minutes: 6,
  asks: 'What does it cost to build a distributed system on top of another operating system?',
  from: 'Mullender 1988, Structure: systems on top of Unix, on bare hardware, and with small kernels.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 200 },
  hosts: [
    { name: 'A', role: 'workstation', metre: 50, processor: 'survey' },
    { name: 'S', role: 'server', metre: 150, processor: 'survey' },
  ],
  processes: [
    process('A.client', 'layered-client', {
      startMs: 2,
      args: { ...ROUTE, ...bound('requests') },
    }),
    ...DAEMONS.map(([name, host, legs]) =>
      process(`${host}.${name}`, 'relay-daemon', {
        restarts: true,
        args: { ...ROUTE, ...bound('slowDaemonMs') },
        when: [
          is('build', 'hosted'),
          below('layersRemoved', 4),
          atLeast('legsPerInvocation', legs),
        ],
      }),
    ),
    ...['mail', 'print'].map((name) => process(`S.${name}`, 'other-service', { restarts: true })),
    process('S.files', 'layered-service', { restarts: true, args: BUILD }),
  ],
  until: { quiescent: true },
  checks: ['same-answer', 'fault-isolation', 'requests-finish'],
  promisedWhen: { 'fault-isolation': [isNot('build', 'monolithic')] },
  tolerates: [{ fault: 'lose', highestRatePercent: 20 }, { fault: 'reboot' }],
  metrics: [
    metric('invocationMs', 'Time per read', 'ms'),
    metric('contextSwitches', 'Context switches'),
    metric('hostSharePercent', 'Time spent in Unix', '%'),
    metric('processesAlive', 'Services still running'),
    {
      name: 'slowdownRatio',
      kind: 'pair',
      label: 'Slowdown against the microkernel',
      pair: { metric: 'invocationMs', against: { build: 'microkernel' } },
    },
  ],
  ...lesson,
})
