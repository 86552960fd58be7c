import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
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
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

const CLERK = {
  server: { process: 'files' },
  clerks: { processes: 'clerk' },
  ...bound('pages', 'pagesTouched', 'rounds', 'workload', 'slowMs', 'byHand'),
}
const MACHINE = { processor: 'amoeba', buffers: 16 }

export const optimisticPages = scenarioDocument({
  id: 'optimistic-pages',
  revision: 2,
  title: 'Optimistic concurrency control',
  subtitle: 'Work first, compare later',
  section: 'Structure',
  minutes: 6,
  pair: 'validation',
  asks: 'If conflicts are rare, why lock?',
  from: 'Mullender and Tanenbaum 1985: A distributed file service based on optimistic concurrency control.',
  switches: parameters,
  effects,
  byHand,
  network: { preset: 'eth10', metres: 300 },
  kernel: { dialect: 'v', options: { aliens: 32, retransmitMs: 500, alienRetentionMs: 5000 } },
  hosts: [
    { ...MACHINE, name: 'C', count: parameter('clerks'), role: 'clerk', metre: 20, spacing: 20 },
    { ...MACHINE, name: 'F', role: 'file-server', metre: 220 },
    {
      ...MACHINE,
      name: 'B',
      role: 'block-server',
      label: 'block server',
      metre: 280,
      disk: { preset: 'constant', accessMs: 10, count: 2 },
    },
  ],
  processes: [
    process.restarting('B.blocks', 'tree-block-server'),
    process.restarting('F.files', 'tree-server', {
      args: { blocks: { process: 'blocks' }, ...bound('pages', 'validation', 'testAndSet') },
    }),
    process('C.clerk', 'booking-clerk', { args: CLERK }),
    process('F.auditor', 'booking-auditor', { args: CLERK, restarts: true }),
  ],
  until: { quiescent: true },
  checks: ['serializable-versions', 'one-chain', 'pages-immutable', 'bookings-finish'],
  promisedWhen: {
    'serializable-versions': [is('validation', 'reads-and-writes'), is('testAndSet', 'atomic')],
    'one-chain': [is('testAndSet', 'atomic')],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 5 },
    ...tolerated('duplicate', 'crash', 'reboot', 'cut'),
  ],
  metrics: [
    metric('commits', 'Commits'),
    metric('aborts', 'Aborts'),
    metric('conflictPercent', 'Validations that find a conflict', '%'),
    metric('lostUpdates', 'Lost updates'),
    metric('pagesCopied', 'Pages copied'),
  ],
  figures: [
    referenceValue('conflictPercent', 19.5, '%', {
      source: '1 − C(18, 2) / C(20, 2): two random pairs of 20 pages overlap',
      tag: '[DER]',
      category: 'analytic',
      when: { workload: 'every-pair', rounds: 190 },
      tolerancePercent: 2,
      note: 'C1 keeps one pair while C2 tries all 190, so there is no sampling error.',
    }),
  ],
  view: { stage },
  ...lesson,
})
