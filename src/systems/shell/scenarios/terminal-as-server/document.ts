import {
  above,
  bound,
  is,
  metric,
  parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { MACHINE, SHELL_TOLERATES, service } from '../shared.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'

const APPLICATIONS = [
  ['E', 'editor'],
  ['M', 'mailer'],
  ['C', 'shell'],
  ['F', 'formatter'],
  ['D', 'debugger'],
] as const
/** Forty keys each, with Enter. */
const LINES = [
  'First line: many machines look like one',
  'Second line: the draft is ready to read',
  'Third line: print it on the laser, once',
]
const common = { ...bound('style', 'screenKbit'), terminal: { process: 'terminal' } }

export const terminalAsServer = scenarioDocument({
  id: 'terminal-as-server',
  revision: 3,
  title: 'The terminal as a server',
  subtitle: 'Who asks for the keystroke?',
  section: 'Communication',
  minutes: 4,
  asks: 'Who should own the keyboard when each command runs on another machine?',
  from: 'The survey on remote login, the terminal as a server, and bit-mapped displays.',
  switches: parameters,
  effects,
  constraints: [
    {
      left: {
        product: [
          parameter('screenKbit'),
          parameter('lines'),
          { sum: [1, parameter('mouseMoves')] },
        ],
      },
      is: '<=',
      right: 6144,
      says: 'That is too many pixels for one run: use a smaller bitmap, fewer lines or fewer mouse movements.',
    },
  ],
  network: { preset: 'eth10', metres: 500 },
  // A program may wait long for a line, so its kernel probes rarely instead of retransmitting.
  kernel: {
    dialect: 'v',
    options: { liveness: 'probe', enquireMs: 200, alienRetentionMs: 30_000 },
  },
  hosts: [
    { name: 'W', role: 'workstation', metre: 20, ...MACHINE },
    {
      name: 'L',
      role: 'server',
      label: 'login host',
      metre: 90,
      when: [is('style', 'circuit')],
      ...MACHINE,
    },
    ...APPLICATIONS.map(([name, label], i) => ({
      name,
      label,
      role: 'server',
      metre: 160 + 70 * i,
      when: [above('hosts', i)],
      ...MACHINE,
    })),
  ],
  processes: [
    service('W', 'terminal', 'terminal-server'),
    service('L', 'login', 'login-relay'),
    ...APPLICATIONS.map(([name], i) => ({
      ...service(name, 'reader', 'line-reader', common),
      startMs: 5 * i,
    })),
    {
      host: 'W',
      name: 'user',
      program: 'line-typist',
      args: {
        ...common,
        login: { processes: 'login' },
        applications: { processes: 'reader' },
        lines: LINES,
        count: parameter('lines'),
        ...bound('charsPerSecond', 'mouseMoves', 'handover'),
      },
    },
  ],
  until: { timeMs: { sum: [5000, { product: [20_000, parameter('lines')] }] } },
  checks: ['one-reader', 'input-outlives-reader', 'lines-are-read'],
  tolerates: SHELL_TOLERATES,
  phases: [
    { name: 'typing', begins: { kind: 'keyPressed' } },
    { name: 'reading', begins: { kind: 'lineConsumed' } },
  ],
  metrics: [
    metric('framesPerLine', 'Frames per line'),
    metric('echoP95Ms', '95th-percentile echo time', 'ms'),
    metric('keysNotEchoed', 'Keys never echoed'),
    metric('displayMbps', 'Display traffic', 'Mb/s'),
    metric('linesLost', 'Lines lost'),
  ],
  ...lesson,
})
