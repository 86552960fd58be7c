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

const JOB = { process: 'job' }
const SHARE = parameter('share')
const restarting = { restarts: true, restartsWhen: [is('byHand', 'on'), is('restart', 'on')] }
const worker = {
  ...restarting,
  program: 'search-worker',
  args: { group: JOB, master: { process: 'master' }, share: SHARE, ...bound('byHand') },
}
const after = (off: number) => parameter('byHand', { off, on: 0 })
const calm = { lossPercent: 0 }

export const jobAsAGroup = scenarioDocument({
  id: 'job-as-a-group',
  revision: 4,
  title: 'Job control with process groups',
  subtitle: 'Suspend, resume and destroy by multicast',
  section: 'Process groups',
  minutes: 6,
  asks: 'How can one operation suspend or terminate a job that runs on many machines?',
  from: 'S1: a group that executes a job, a group that executes a distributed parallel computation, process management.',
  switches: parameters,
  effects,
  byHand,
  network: { preset: 'eth10', metres: 500, lossPercent: parameter('lossPercent') },
  kernel: { dialect: 'v', options: { aliens: 32 } },
  hosts: [
    { name: 'O', role: 'workstation', metre: 20, processor: 'sun10', buffers: 32 },
    {
      name: 'W',
      role: 'workstation',
      metre: 60,
      spacing: 30,
      count: parameter('workers'),
      processor: 'sun10',
      buffers: 16,
    },
    { name: 'X', role: 'workstation', metre: 450, processor: 'sun10', buffers: 16 },
  ],
  groups: [{ name: 'job', number: 25 }],
  processes: [
    process('W1.master', 'search-master', {
      args: { group: JOB, share: SHARE, ...bound('ends', 'byHand') },
    }),
    { ...worker, name: 'worker', host: 'W', startMs: after(5) },
    {
      ...worker,
      name: 'late',
      host: 'X',
      count: parameter('extra', { no: 0, 'mid-search': 1 }),
      startMs: after(150),
    },
    process('O.operator', 'job-operator', {
      ...restarting,
      args: {
        job: JOB,
        master: { process: 'master' },
        members: { processes: 'worker' },
        late: { processes: 'late' },
        sure: parameter('destroy'),
        ...bound('suspendAtMs', 'destroyAtMs', 'byHand'),
      },
      startMs: after(10),
    }),
    process.restarting('W.starter', 'worker-starter', {
      args: { group: JOB, workers: { processes: 'worker' } },
      when: restarting.restartsWhen,
    }),
  ],
  // A Send to a process that stays suspended never returns.
  until: { quiescent: true, atMostMs: 20_000 },
  checks: ['same-optimum', 'job-gone', 'job-finishes'],
  promisedWhen: {
    'same-optimum': [is('ends', 'all-parts')],
    'job-gone': [is('destroy', 'all-reliable')],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 20 },
    { fault: 'cut' },
    // Only O resumes the job, so a crash of O is not tolerated.
    { fault: 'crash', at: ['W', 'X'] },
    ...tolerated('duplicate', 'delay'),
  ],
  phases: [
    { name: 'search begun', begins: { kind: 'searchBegun' } },
    { name: 'better tour found', begins: { kind: 'boundKnown' } },
    { name: 'suspend requested', begins: { kind: 'controlAsked', entity: 'O.operator/suspend*' } },
    { name: 'suspended', begins: { kind: 'change:state', where: { after: 'suspended' } } },
    { name: 'resume requested', begins: { kind: 'controlAsked', entity: 'O.operator/resume*' } },
  ],
  metrics: [
    metric('processesAlive', 'Processes of the job alive at the end'),
    metric('jobState', 'State of the job at the end'),
    metric('stopMs', 'Time from DESTROY to the last termination', 'ms'),
    metric('nodesExpanded', 'Steps of the search'),
    {
      name: 'speedupRatio',
      kind: 'pair',
      pair: { metric: 'searchesPerSecond', against: { workers: 1 } },
      label: 'Speedup over one worker',
      unit: 'times',
    },
    metric('searchMs', 'Search time, excluding suspension', 'ms'),
    metric('boundFrames', 'Multicasts of a better search result'),
  ],
  figures: [
    referenceValue.derived('processesAlive', 0, '', {
      source: 'Without loss one DESTROY reaches every process',
      when: calm,
    }),
    referenceValue.derived('boundFrames', 0, '', {
      source: 'Bounds are not shared',
      when: { ...calm, share: 'never' },
    }),
  ],
  sweeps: [
    {
      id: 'time',
      title: 'Sharing bounds: search time',
      x: { switch: 'share', values: ['never', 'on-improvement'] },
      seeds: 1,
      set: { workers: 3, suspendAtMs: 0 },
      metrics: ['searchMs'],
    },
  ],
  view: { stage },
  ...lesson,
})
