import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  faultWhen,
  is,
  metric,
  NOT_BY_HAND,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { type ProcessSpec, scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'

const published = {
  source: 'Amoeba’s run server, as its manual page (run.n) gives formula and defaults',
  tag: '[SRC]',
  calibrated: true,
  tolerancePercent: 0,
} as const

/** Eight idle hosts, as in the sample listing, and too few jobs to overlap. */
const IDLE = { pool: 8, users: 1, jobsPerMinute: 1, jobSeconds: 1, pollSeconds: 1 } as const
/** Time of the selected event. */
const HAPPENS_S = 60
const RETURNS_S = 90

const atWorkstation = parameter('compute', { workstation: 1, pool: 0 })
const inPool = parameter('compute', { workstation: 0, pool: 1 })
const polled = parameter('processors', { private: 0, pooled: 1, 'one-queue': 0 })

const OF_A_JOB = bound('jobKB', 'textKB')
const MEMORY = { memoryKB: parameter('memoryKB'), ...OF_A_JOB, room: parameter('room') } as const
const QUEUE = { free: parameter('freeProcessor'), ...MEMORY } as const

const worker = (host: string, queues: string, own: boolean): ProcessSpec => ({
  name: own ? 'local' : 'job',
  host,
  program: 'job-worker',
  count: own ? atWorkstation : inPool,
  restarts: true,
  args: {
    queues: { processes: queues },
    central: { process: 'R.all' },
    receivers: { processes: 'results' },
    againSeconds: parameter('pollSeconds'),
    ...MEMORY,
    order: own
      ? 'own'
      : parameter('processors', { private: 'own', pooled: 'own', 'one-queue': 'central' }),
  },
})

const workstations: readonly ProcessSpec[] = [
  process('W.window', 'window-manager'),
  process('W.editor', 'screen-editor', { args: { windows: { processes: 'window' } } }),
  process('W.keys', 'typist', {
    args: { editors: { processes: 'editor' } },
    when: [NOT_BY_HAND],
  }),
  process('W.own', 'job-queue', { args: QUEUE }),
  worker('W', 'own', true),
]

const user = process('W.user', 'pool-user', {
  args: {
    users: { processes: 'user' },
    ...bound('compute', 'processors'),
    own: { processes: 'own' },
    pool: { processes: 'queue' },
    server: { process: 'R.run' },
    central: { process: 'R.all' },
    ...bound('jobsPerMinute', 'jobSeconds', 'byHand'),
    togetherSeconds: parameter('happens', {
      nothing: 0,
      together: HAPPENS_S,
      'server-dies': 0,
      'server-returns': 0,
      'processor-dies': 0,
    }),
    unsure: parameter('unsure'),
    ...OF_A_JOB,
  },
})

const servers: readonly ProcessSpec[] = [
  process('R.run', 'run-server', {
    restarts: true,
    args: { managers: { processes: 'queue' }, ...bound('placements', 'equivPercent') },
  }),
  process('R.all', 'job-queue', {
    restarts: true,
    args: { ...QUEUE, serves: 'many' },
  }),
  process('R.poller', 'run-poller', {
    restarts: true,
    count: polled,
    args: {
      managers: { processes: 'queue' },
      server: { process: 'R.run' },
      everySeconds: parameter('pollSeconds'),
      rounds: 1_000_000,
    },
  }),
]

export const processorPool = scenarioDocument({
  id: 'processor-pool',
  revision: 6,
  title: 'The processor pool',
  subtitle: 'Mine or ours',
  section: 'Parallelism',
  minutes: 5,
  pair: 'processors',
  asks: 'With the same number of processors, should each user own one, or all share them?',
  from: 'S2 Introduction ¶3–4: personal computers, or a pool of processors beside workstations for windows and editor. S2 Parallelism ¶7.',
  switches: parameters,
  effects,
  byHand,
  constraints: [
    {
      left: { sum: [parameter('jobKB'), parameter('textKB')] },
      is: '<',
      right: parameter('memoryKB'),
      says: 'A job and its program must be smaller than a processor’s memory, or the run server can never place it.',
    },
    {
      left: { product: [parameter('users'), parameter('minutes')] },
      is: '<=',
      right: 400,
      says: 'Users times minutes may be 400 at most: a longer run has more records than the page can hold.',
    },
  ],
  network: { preset: 'eth10', metres: 500 },
  kernel: { dialect: 'v', options: { aliens: 32, retransmitMs: 500, alienRetentionMs: 4000 } },
  hosts: [
    {
      name: 'W',
      role: 'workstation',
      metre: 15,
      spacing: 12,
      count: parameter('users'),
      processor: 'survey',
      buffers: 32,
    },
    { name: 'R', role: 'server', metre: 250, processor: 'survey', buffers: 32 },
    {
      name: 'P',
      role: 'processor',
      metre: 262,
      spacing: 12,
      count: parameter('pool'),
      processor: 'survey',
      buffers: 32,
    },
  ],
  processes: [
    ...servers,
    process('P.queue', 'job-queue', { restarts: true, args: QUEUE }),
    worker('P', 'queue', false),
    ...workstations,
    user,
    process('W.results', 'result-receiver', { restarts: true, when: [is('results', 'on')] }),
  ],
  interventions: [
    faultWhen('crash', 'R', HAPPENS_S * 1000, [is('happens', 'server-dies'), NOT_BY_HAND]),
    faultWhen('crash', 'R', HAPPENS_S * 1000, [is('happens', 'server-returns'), NOT_BY_HAND]),
    faultWhen('reboot', 'R', RETURNS_S * 1000, [is('happens', 'server-returns'), NOT_BY_HAND]),
    faultWhen('crash', 'P1', HAPPENS_S * 1000, [is('happens', 'processor-dies'), NOT_BY_HAND]),
  ],
  until: { timeMs: { product: [60_000, parameter('minutes')] } },
  checks: [
    'job-on-one-processor',
    'no-idle-while-queued',
    'memory-not-overcommitted',
    'jobs-finish',
  ],
  promisedWhen: {
    'job-on-one-processor': [is('unsure', 'told')],
    'no-idle-while-queued': [is('freeProcessor', 'waits')],
    'memory-not-overcommitted': [is('room', 'looked-for')],
  },
  tolerates: [{ fault: 'lose', highestRatePercent: 10 }],
  swept: { memoryKB: [4096, 512, 1000] },
  phases: [
    { name: 'job begun', begins: { kind: 'jobStarted' } },
    { name: 'job done', begins: { kind: 'jobFinished' } },
    { name: 'job submitted', begins: { kind: 'jobSubmitted' } },
  ],
  metrics: [
    metric('jobsRefused', 'Jobs rejected'),
    metric('responseSeconds', 'Mean response time (lower bound)', 's'),
    metric('responseP95Seconds', '95th-percentile response time (lower bound)', 's'),
    metric('jobsOpen', 'Unfinished jobs'),
    metric('keystrokeP95Ms', '95th-percentile keystroke latency', 'ms'),
    metric('idleWhileQueuedPercent', 'Time with an idle processor and a waiting job', '%'),
    metric('jobsOnBusiestHost', 'Jobs at the busiest processor'),
    metric('programCachedPercent', 'Program cache hit rate', '%'),
    metric('busiestSharePercent', 'Share of jobs at the most used processor', '%'),
    metric('fewestAsGood', 'Fewest equivalent candidates'),
    metric('memoryCountedKB', 'Largest memory term in a score', 'KB'),
    metric('bestSuitability', 'Highest suitability score', 'KIPS·KB'),
    {
      name: 'privateOverShared',
      kind: 'pair',
      pair: { metric: 'responseSeconds', against: { processors: 'private' } },
      label: 'Response time relative to private processors',
      unit: '×',
    },
  ],
  figures: [
    referenceValue('bestSuitability', 6_144_000, 'KIPS·KB', {
      ...published,
      tag: 'D',
      when: { ...IDLE, textKB: 0 },
      note: 'The product for a host of the sample listing, idle: PREF 100 % of 3.0 MIPS, and MEMTRUNC 2,048 KB.',
    }),
    referenceValue('memoryCountedKB', 2048, 'KB', {
      ...published,
      when: { ...IDLE, textKB: 0, memoryKB: 8192 },
      note: 'MEMTRUNC caps the 8,192 KB.',
    }),
    referenceValue('fewestAsGood', 8, '', {
      ...published,
      tag: 'D',
      when: { ...IDLE, textKB: 26 },
      note: 'EQUIVPERC 5 %: with 26 KB cached on one host, the others score 4.9 % lower.',
    }),
    referenceValue('fewestAsGood', 1, '', {
      ...published,
      tag: 'D',
      when: { ...IDLE, textKB: 27 },
      note: 'EQUIVPERC 5 %: with 27 KB cached on one host, the others score 5.1 % lower.',
    }),
  ],
  sweeps: [
    {
      id: 'response',
      title: 'Response time versus load',
      x: { switch: 'jobsPerMinute', values: [1, 2, 3] },
      lines: [
        {
          switch: 'processors',
          values: ['private', 'pooled', 'one-queue'],
          names: ['private', 'run server', 'one queue'],
        },
      ],
      metrics: ['responseSeconds', 'idleWhileQueuedPercent'],
      seeds: 5,
      set: { jobSeconds: 15 },
      note: 'A job unfinished after three minutes counts with its age.',
    },
    {
      id: 'news',
      title: 'Response time versus polling interval',
      x: { switch: 'pollSeconds', values: [1, 3, 10, 30] },
      lines: [{ switch: 'equivPercent', values: [5, 50], names: ['5 % margin', '50 % margin'] }],
      metrics: ['responseSeconds', 'jobsOnBusiestHost'],
      seeds: 5,
      set: { users: 20, jobSeconds: 10 },
      note: 'The workload is synthetic. The run server counts its placements but learns of completions only by polling.',
    },
  ],
  ...lesson,
})
