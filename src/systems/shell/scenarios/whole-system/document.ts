import {
  above,
  atLeast,
  is,
  metric,
  parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { type Condition, scenarioDocument } from '../../../../scenario/document/document.ts'
import {
  deviceProcess,
  fileServerProcesses,
  MACHINE,
  ON_TOUR,
  SHELL_GROUPS,
  SHELL_KERNEL,
  SHELL_TOLERATES,
  scripted,
  service,
  WITH_DISK,
  workstationProcesses,
} from '../shared.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { SHARING_QUESTIONS } from './other-users.ts'
import { parameters } from './parameters.ts'
import { PROJECT } from './project.ts'

const SECOND_SITE: readonly Condition[] = [above('remoteServers', 0)]
/** Other users take the place of the tour. */
const ALONE = is('otherUsers', 'off')
const F1_CRASHES: readonly Condition[] = [
  ON_TOUR,
  ALONE,
  atLeast('fileServers', 3),
  is('serverCrash', 'on'),
]
const runServers = { processes: 'placement' }
const managers = { processes: 'host' }
const dirtyKBps = parameter('dirtyKBps')
const capacityKB = parameter('diskKB')

export const wholeSystem = scenarioDocument({
  id: 'whole-system',
  revision: 2,
  title: 'The whole system',
  subtitle: 'A distributed OS you can type into',
  section: 'Structure',
  minutes: 6,
  asks: 'Can fifteen machines behave like one, even when some of them crash?',
  from: 'The typical system of the survey: workstations, file servers and a processor pool on one Ethernet.',
  switches: parameters,
  names: '',
  effects,
  network: { preset: 'eth10', metres: 500, lossPercent: parameter('lossPercent') },
  networks: [
    {
      name: 'site2',
      preset: 'eth10',
      metres: 200,
      attach: [{ host: 'G', metre: 10 }],
      when: SECOND_SITE,
    },
  ],
  kernel: SHELL_KERNEL,
  hosts: [
    {
      name: 'W',
      role: 'workstation',
      count: parameter('workstations'),
      metre: 10,
      spacing: 10,
      ...WITH_DISK,
    },
    { name: 'P', role: 'pool', count: parameter('pool'), metre: 60, spacing: 3, ...MACHINE },
    {
      name: 'RS',
      role: 'server',
      label: 'run server',
      metre: 310,
      when: [is('runServers', 1)],
      ...MACHINE,
    },
    {
      name: 'F',
      role: 'file-server',
      count: parameter('fileServers'),
      metre: 340,
      spacing: 20,
      ...WITH_DISK,
    },
    {
      name: 'L',
      role: 'server',
      label: 'printer',
      count: parameter('printers'),
      metre: 450,
      spacing: 10,
      ...MACHINE,
    },
    { name: 'G', role: 'gateway', metre: 490, when: SECOND_SITE, ...MACHINE },
    {
      name: 'R',
      role: 'file-server',
      label: 'remote file server',
      count: parameter('remoteServers'),
      network: 'site2',
      metre: 60,
      spacing: 40,
      when: SECOND_SITE,
      ...WITH_DISK,
    },
  ],
  groups: SHELL_GROUPS,
  processes: [
    ...workstationProcesses(
      'W',
      {
        directory: '/src',
        runServers,
        copies: parameter('fileServers'),
        remoteFiles: { process: 'remote-servers' },
        remoteCopies: parameter('remoteServers'),
      },
      {},
      { fanOut: parameter('fanOut') },
      { dirtyKBps },
    ),
    service('P', 'host', 'task-manager', { group: { process: 'managers' }, runServers, dirtyKBps }),
    service('RS', 'placement', 'run-server', { managers }),
    service('RS', 'poller', 'run-poller', {
      managers,
      server: { process: 'placement' },
      rounds: 1,
    }),
    ...fileServerProcesses('F', 'file-servers', {
      copies: parameter('fileServers'),
      capacityKB,
      files: PROJECT,
    }),
    deviceProcess('L', 'laser'),
    service('G', 'bridge', 'learning-bridge'),
    ...fileServerProcesses('R', 'remote-servers', {
      copies: parameter('remoteServers'),
      capacityKB,
      files: [{ path: '/remote/hello', lines: ['Hello from the second site.'] }],
    }),
  ],
  interventions: [
    scripted(500, 'W1', 'echo hello > note', ALONE),
    scripted(1500, 'W2', 'cat note', ALONE, atLeast('workstations', 2)),
    scripted(1600, 'W1', 'lpr note', ALONE, atLeast('printers', 1)),
    scripted(2000, 'W1', 'make -j4', ALONE),
    { timeMs: 3200, action: 'crash', target: 'F1', when: F1_CRASHES },
    { timeMs: 9000, action: 'reboot', target: 'F1', when: F1_CRASHES },
  ],
  until: { quiescent: true },
  checks: [
    'reads-see-commits',
    'commits-are-serial',
    'commands-end',
    'printed-once',
    'servers-agree',
    'voters-are-current',
    'killed-jobs-end',
    'texts-taken-once',
    'members-answer',
    'members-join',
  ],
  tolerates: SHELL_TOLERATES,
  phases: [
    { name: 'writing', begins: { kind: 'commandBegun' } },
    { name: 'building', begins: { kind: 'taskBegun', entity: 'P*' } },
  ],
  metrics: [
    metric('scriptMs', 'Time spent in commands', 'ms'),
    metric('commandsRun', 'Command lines, including empty ones'),
    metric('commandsFailed', 'Commands that failed'),
    metric('recipesRetried', 'Recipes retried'),
    metric('otherBuildMs', 'Other users’ median build', 'ms'),
    metric('otherCommandsRun', 'Other users’ commands'),
    metric('otherCommandsFailed', 'Other users’ commands that failed'),
    metric('poolBusyPercent', 'Load of the pool', '%'),
    metric('disksBusyPercent', 'Load of the disks', '%'),
    metric('cableBusyPercent', 'Load of the cable', '%'),
  ],
  sessionParameters: { fanOut: 'parallel', dirtyKBps: 80 },
  sessionCommands: [
    // Without -B, a second press would find nothing to compile.
    { label: 'Run the build', text: 'make -B' },
    { label: 'Save a file', text: 'echo draft {n} > note' },
    { label: 'Read the saved file', text: 'cat note' },
    { label: 'Run a pipeline', text: 'cat main.c | sort | wc' },
    { label: 'Start a background job', text: 'primes 100000 @ * &' },
    { label: 'Copy a file to the second site', text: 'cp main.c /remote', when: SECOND_SITE },
  ],
  byHand: {
    questions: [
      {
        question:
          'During a build, select a machine and crash it, or select the cable and cut it. Does the build still finish?',
        answer:
          'Here the file server F1 crashes, and the build finishes. The other two servers are a majority, so every file still commits.',
        steps: ['type:W1:make -B', { afterMs: 1200, do: 'crash:F1' }],
        shows: [
          'skips a file server, because F1',
          'commits its change to calc*(F2 and F3)',
          '“make -B” succeeds',
        ],
      },
      ...SHARING_QUESTIONS,
    ],
  },
  view: { wireTab: true, figure: 'activity' },
  ...lesson,
})
