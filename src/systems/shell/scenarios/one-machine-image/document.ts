import { is, metric, parameter } from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import {
  deviceProcess,
  fileServerProcesses,
  MACHINE,
  SHELL_GROUPS,
  SHELL_TOLERATES,
  scripted,
  service,
  WITH_DISK,
  workstationProcesses,
} from '../shared.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

/** What each line of a script does. */
const JOBS = [
  'Edit the paper',
  'Format it',
  'Print the formatted paper',
  'Copy the paper to tape',
  'Count primes',
]
const SCRIPTS = {
  distributed: [
    'echo The end. >> paper',
    'fmt paper > proof',
    'lpr proof',
    'lpr -P tape paper',
    'primes 5000 @ *',
  ],
  network: [
    'echo The end. >> F1:paper',
    'fmt F1:paper > F1:proof',
    'lpr -P L:laser F1:proof',
    'lpr -P T:tape F1:paper',
    'primes 5000 @ N1',
  ],
}
const naming = { naming: parameter('regime'), copies: parameter('copies') }
const pool = { group: { process: 'managers' }, runServers: [] }
const administrator = { host: 'W', name: 'admin', program: 'file-administrator', startMs: 4000 }
const servers = { processes: 'files' }

export const oneMachineImage = scenarioDocument({
  id: 'one-machine-image',
  revision: 2,
  title: 'Single-system image',
  subtitle: 'Whose machine is this?',
  section: 'Structure',
  minutes: 4,
  asks: 'What must the system hide before many machines look like one?',
  from: 'The survey’s introduction: network and distributed operating systems, shared devices, no addresses in programs.',
  switches: parameters,
  effects,
  constraints: [
    {
      left: parameter('copies'),
      is: '<=',
      right: parameter('fileServers'),
      says: 'Each replica needs its own file server.',
    },
  ],
  network: { preset: 'eth10', metres: 500 },
  kernel: { dialect: 'v', options: { aliens: 32 } },
  hosts: [
    { name: 'W', role: 'workstation', metre: 20, ...WITH_DISK },
    {
      name: 'F',
      role: 'file-server',
      count: parameter('fileServers'),
      metre: 80,
      spacing: 30,
      ...WITH_DISK,
    },
    { name: 'L', role: 'server', label: 'printer', metre: 240, ...MACHINE },
    { name: 'P', role: 'server', label: 'typesetter', metre: 280, ...MACHINE },
    { name: 'T', role: 'server', label: 'tape drive', metre: 320, ...MACHINE },
    { name: 'N1', role: 'server', label: 'compute server', metre: 400, ...MACHINE },
    {
      name: 'N2',
      role: 'server',
      label: 'compute server',
      metre: 440,
      options: { speedup: 4 },
      when: [is('change', 'faster')],
      ...MACHINE,
    },
  ],
  groups: SHELL_GROUPS,
  processes: [
    ...workstationProcesses('W', naming, { hints: parameter('hints') }),
    ...fileServerProcesses('F', 'file-servers', {
      ...naming,
      files: [
        {
          path: '/paper',
          lines: ['Many machines can look like one', 'if no name says where anything is.'],
        },
      ],
    }),
    deviceProcess('L', 'laser'),
    deviceProcess('P', 'photo'),
    deviceProcess('T', 'tape'),
    service('N1', 'host', 'task-manager', pool),
    { ...service('N2', 'host', 'task-manager', pool), startMs: 4000 },
    { ...administrator, args: { servers }, when: [is('change', 'move')] },
    {
      ...administrator,
      name: 'renamer',
      args: { servers, rename: 'Oak' },
      when: [is('change', 'rename')],
    },
  ],
  interventions: [
    ...[500, 5000].flatMap((start) =>
      Object.entries(SCRIPTS).flatMap(([regime, lines]) =>
        lines.map((line, i) => scripted(start + 500 * i, 'W', line, is('regime', regime))),
      ),
    ),
    { timeMs: 4000, action: 'crash', target: 'F1', when: [is('change', 'crash')] },
  ],
  until: { quiescent: true },
  checks: ['no-address-in-program', 'printed-once', 'reads-see-commits', 'commands-end'],
  promisedWhen: { 'no-address-in-program': [is('regime', 'distributed')] },
  tolerates: SHELL_TOLERATES,
  phases: [
    { name: 'editing', begins: { kind: 'commandBegun' } },
    { name: 'printing', begins: { kind: 'printBegun' } },
  ],
  metrics: [
    metric('commandsRun', 'Commands'),
    metric('commandsFailed', 'Commands that failed'),
    metric('hostNamesTyped', 'Host names typed'),
    metric('lookupFrames', 'Frames spent finding file servers'),
    metric('scriptMs', 'Time spent in commands', 'ms'),
  ],
  sessionCommands: Object.entries(SCRIPTS).flatMap(([regime, lines]) =>
    lines.map((text, i) => ({ label: JOBS[i] ?? text, text, when: [is('regime', regime)] })),
  ),
  byHand: {
    values: { change: 'none' },
    questions: [
      {
        question: 'How does W find the machine that has the paper?',
        answer:
          'W multicasts LOCATE to the file servers’ group, and F1, which has the paper, answers. The command names no machine.',
        steps: ['type:W:cat paper'],
        shows: ['F1 has answered LOCATE, and a group Send', '“cat paper” succeeds'],
      },
      {
        question:
          'Crash that machine. Can the system hide this too? Try again with three file servers and three replicas, under Parameters.',
        answer:
          'Only replicas can hide a crash. Here the paper has three, so W still reads it from the two servers that are left.',
        values: { fileServers: 3, copies: 3 },
        steps: ['crash:F1', 'type:W:cat paper'],
        shows: ['W goes on with 2 of the 3 file servers', '“cat paper” succeeds'],
      },
    ],
  },
  view: { stage },
  ...lesson,
})
