import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import { bound, is, metric, parameter } from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const nodes = { processes: 'node' }

export const document = scenarioDocument({
  id: 'eden-ejects',
  revision: 2,
  title: 'Distributed objects: Eden',
  subtitle: 'Checkpoint and reactivation',
  section: 'Structure',
  minutes: 4,
  asks: 'What does an object still know after its machine has crashed?',
  from: 'Mullender 1988, Future directions: object orientation; Lazowska et al. 1981.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 500 },
  hosts: [
    { name: 'A', role: 'workstation', label: 'client', metre: 20, processor: 'survey' },
    {
      name: 'H',
      count: parameter('hosts'),
      role: 'server',
      label: 'node',
      metre: 100,
      spacing: 50,
      processor: 'survey',
    },
    {
      name: 'K',
      role: 'file-server',
      label: 'checksite',
      metre: 400,
      processor: 'survey',
      disk: { preset: 'constant', accessMs: parameter('checkpointMs') },
    },
    { name: 'B', role: 'workstation', label: 'client', metre: 480, processor: 'survey' },
  ],
  processes: [
    process('K.checksite', 'eden-checksite', { restarts: true, args: { nodes } }),
    process('H.node', 'eden-node', {
      restarts: true,
      args: { nodes, checksite: { process: 'checksite' }, ...bound('checkpoint', 'k') },
    }),
    process('A.sender', 'eden-client', {
      startMs: 250,
      args: { nodes, readAtMs: 3100, ...bound('deliveries', 'moveAfter') },
    }),
    process('B.reader', 'eden-client', { args: { nodes, readAtMs: 3110, fallback: 2 } }),
  ],
  interventions: [
    { timeMs: 3000, action: 'crash', target: 'H1', when: [is('failure', 'crash')] },
    {
      timeMs: 3000,
      action: 'cut',
      target: 'cable',
      amount: 125,
      when: [is('failure', 'partition')],
    },
  ],
  until: { quiescent: true },
  checks: ['last-checkpoint', 'one-incarnation', 'capability-works'],
  tolerates: [
    { fault: 'lose', highestRatePercent: 10 },
    { fault: 'duplicate', highestRatePercent: 20 },
    { fault: 'reboot' },
  ],
  metrics: [
    metric('lettersRecovered', 'Messages recovered'),
    metric('lettersLost', 'Acknowledged messages lost'),
    metric('incarnations', 'Copies active at once'),
    metric('reactivationMs', 'Time to reactivate', 'ms'),
    metric('checkpoints', 'Checkpoints'),
  ],
  view: { stage },
  ...lesson,
})
