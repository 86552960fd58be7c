import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { type Condition, scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { LESSON_MAKEFILE } from './lesson-makefile.ts'
import { LUA_MAKEFILE } from './lua-graph.ts'
import { parameters, VIRTUAL_MAX } from './parameters.ts'

const PAGE_BYTES = 4096
/** A compile reads two files and writes one, at 20 ms per page. */
const MS_OF_THREE_PAGES = 60
const IO_STEPS = Array.from({ length: 33 }, (_, i) => i + 1)
const PAGES = parameter(
  'ioMsPerCompile',
  Object.fromEntries(IO_STEPS.map((pages) => [String(pages * MS_OF_THREE_PAGES), pages])),
)
/** Enough for the largest of the makefiles. */
const FILES = 140
const MASTER = { process: 'master' }
const SERVER = { process: 'files' }
const FILES_OF_IT = { server: SERVER, filePages: PAGES, pageBytes: PAGE_BYTES }
const COMPLETE = is('graph', 'complete')
const REPLIES_WHEN_DONE = is('answers', 'when-done')
const ASK: readonly Condition[] = [is('placement', 'asks')]
const NAMED: readonly Condition[] = [is('placement', 'run-server')]
/** Job slots per host. */
const PLACES = 8
const VIRTUAL = Array.from({ length: VIRTUAL_MAX }, (_, i) => i + 1)

export const parallelMake = scenarioDocument({
  id: 'parallel-make',
  revision: 6,
  title: 'Parallel make',
  subtitle: 'As long as the biggest file',
  section: 'Parallelism',
  minutes: 6,
  pair: 'graph',
  asks: 'Why do sixteen processors not compile sixteen times as fast?',
  from: 'S2 Parallelism ¶3–4: independent compilations, the biggest file, make and its graph of dependencies. Citation: Baalbergen 1986.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 500 },
  kernel: {
    dialect: 'v',
    // Cached replies outlive the longest probe interval.
    options: {
      aliens: 80,
      retransmitMs: 200,
      liveness: 'probe',
      // Scaled down for teaching: Amoeba gives a silent server 220 s.
      enquireMs: 1000,
      alienRetentionMs: 60_000,
      // Virtual processors rely on this timeout to detect a crashed host.
      silenceMs: parameter('placement', { asks: 20_000, 'run-server': 6000 }),
    },
  },
  hosts: [
    { name: 'M', role: 'workstation', metre: 20, processor: 'survey', buffers: 32 },
    {
      name: 'F',
      role: 'file-server',
      metre: 40,
      processor: 'survey',
      buffers: 32,
      disk: {
        preset: 'constant',
        accessMs: parameter('diskMs'),
        blockBytes: PAGE_BYTES,
        files: FILES,
        filePages: PAGES,
      },
    },
    {
      name: 'P',
      count: parameter('processors'),
      role: 'pool',
      metre: 60,
      spacing: 6,
      processor: 'survey',
      buffers: 8,
    },
    { name: 'R', role: 'server', metre: 30, processor: 'survey', buffers: 32, when: NAMED },
  ],
  processes: [
    process.restarting('F.files', 'file-server', {
      args: {
        readAhead: 'off',
        cacheKB: parameter('cacheKB'),
        blockBytes: PAGE_BYTES,
        times: parameter('touched', { nothing: 'off', one: 'on', some: 'on', most: 'on' }),
      },
    }),
    process('M.master', 'make-master', {
      args: {
        makefile: [parameter('program', { lesson: LESSON_MAKEFILE, lua: LUA_MAKEFILE })],
        set: [
          { name: 'FILES', value: parameter('files') },
          { name: 'FACTOR', value: parameter('biggestFactor') },
          { name: 'CPU', value: parameter('cpuMsPerCompile') },
        ],
        server: SERVER,
        filePages: PAGES,
        pageBytes: PAGE_BYTES,
        order: parameter('order'),
        touch: parameter('touched'),
        workers: parameter('placement', { asks: 'machines', 'run-server': 'processes' }),
      },
    }),
    process('M.editor', 'make-editor', {
      count: parameter('touched', { nothing: 0, one: 1, some: 1, most: 1 }),
      args: { master: MASTER, server: SERVER, filePages: PAGES, pageBytes: PAGE_BYTES },
    }),
    process('M.watcher', 'make-watcher', { args: { master: MASTER } }),
    process('P.builder', 'builder', {
      args: { master: MASTER, ...FILES_OF_IT },
      restarts: true,
      when: ASK,
    }),
    process('M.virtual', 'virtual-processor', {
      count: parameter('virtualProcessors'),
      args: { master: MASTER, runServer: { process: 'run' } },
      when: NAMED,
    }),
    process('R.run', 'run-server', {
      args: {
        managers: { processes: 'manager' },
        placements: parameter('placements'),
        equivPercent: 5,
      },
      restarts: true,
      when: NAMED,
    }),
    process('R.poller', 'run-poller', {
      args: {
        managers: { processes: 'manager' },
        server: { process: 'run' },
        everySeconds: parameter('pollSeconds'),
        rounds: 1_000_000,
        restsSeconds: 10,
      },
      restarts: true,
      when: NAMED,
    }),
    process('P.manager', 'job-manager', {
      args: { places: { processes: 'place' } },
      restarts: true,
      when: NAMED,
    }),
    process('P.place', 'job-place', {
      count: parameter(
        'virtualProcessors',
        Object.fromEntries(VIRTUAL.map((n) => [String(n), Math.min(n, PLACES)])),
      ),
      args: { managers: { processes: 'manager' }, ...FILES_OF_IT, answers: parameter('answers') },
      restarts: true,
      when: NAMED,
    }),
  ],
  until: { quiescent: true, atMostMs: 2_000_000 },
  checks: [
    'prerequisites-first',
    'made-once',
    'same-output',
    'speedup-bounded',
    'nothing-older',
    'virtual-processors',
    'make-finishes',
  ],
  promisedWhen: {
    'prerequisites-first': [COMPLETE, REPLIES_WHEN_DONE],
    'same-output': [COMPLETE, REPLIES_WHEN_DONE],
    'nothing-older': [COMPLETE, REPLIES_WHEN_DONE],
    'speedup-bounded': [REPLIES_WHEN_DONE],
    'virtual-processors': [REPLIES_WHEN_DONE],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 5 },
    { fault: 'crash', at: ['P'] },
  ],
  swept: { placement: ['asks', 'run-server'], virtualProcessors: [4, 2, 8] },
  phases: [
    { name: 'graph known', begins: { kind: 'makeBegun' } },
    { name: 'jobs out', begins: { kind: 'jobGiven' } },
    { name: 'a job done', begins: { kind: 'jobDone' } },
    { name: 'all made', begins: { kind: 'makeEnded' } },
  ],
  metrics: [
    metric('makespanSeconds', 'Build time', 's'),
    {
      name: 'speedupRatio',
      kind: 'pair',
      pair: { metric: 'jobsPerMinute', against: { processors: 1, placement: 'asks' } },
      label: 'Speedup (invented job times)',
      unit: 'times',
    },
    metric('criticalPathSeconds', 'Critical path', 's'),
    metric('workSeconds', 'Total work', 's'),
    metric('fileServerSeconds', 'File server busy time', 's'),
    metric('fileServerBusyPercent', 'File server utilisation', '%'),
    metric('processorsIdlePercent', 'Processor idle time', '%'),
    metric('idleWhileSharedPercent', 'One machine idle while another has several jobs', '%'),
    metric('jobsOnOneMachine', 'Most jobs on one host'),
    {
      name: 'againstAsking',
      kind: 'pair',
      pair: { metric: 'makespanSeconds', against: { placement: 'asks' } },
      label: 'Build time relative to self-scheduling',
      unit: 'times',
    },
    metric('targetsRebuilt', 'Jobs restarted'),
    metric('programState', 'Checksum of the program'),
    metric('jobsMadeAgain', 'Targets rebuilt after the edit'),
    metric('remakeSeconds', 'Rebuild time', 's'),
    metric('jobsPerMinute', 'Jobs per minute'),
    metric('speedupByPath', 'Build time ÷ critical path'),
    metric('speedupByServer', 'Build time ÷ file server busy time'),
    {
      name: 'processorsAtKnee',
      kind: 'sweep',
      label: 'Processors at which idle time exceeds 50%',
      finds: { switch: 'processors', metric: 'processorsIdlePercent', above: 50 },
    },
  ],
  figures: [
    referenceValue('speedupRatio', 3, 'times', {
      category: 'illustration',
      to: 6,
      source:
        'Douglis, on Sprite’s pmake: three to six, held up by the file servers that all share',
      tag: '[ABS]',
      when: { processors: 12, biggestFactor: 1 },
      tolerancePercent: 0,
      headline: true,
      note: 'The workload and the twelve processors are our invention, so agreement does not validate the model.',
    }),
    referenceValue('speedupRatio', 8, 'times', {
      category: 'illustration',
      source: 'Douglis: simulations of pmake without the contention, up to eight',
      tag: '[ABS]',
      when: { processors: 12, biggestFactor: 1, files: 64, ioMsPerCompile: 60 },
      tolerancePercent: 20,
    }),
    referenceValue('speedupRatio', 4, 'times', {
      category: 'illustration',
      source:
        'Distributed Make, abstract: close to linear in certain cases; here: where the file server is at work under 5 %',
      tag: 'D',
      when: {
        processors: 4,
        biggestFactor: 1,
        files: 64,
        ioMsPerCompile: 60,
        cpuMsPerCompile: 10_000,
      },
      tolerancePercent: 10,
    }),
    referenceValue.derived('criticalPathSeconds', 13, 's', {
      source: 'The biggest file, 12 s, and the link, 1 s',
    }),
    referenceValue.derived('jobsMadeAgain', 3, 'jobs', {
      source: 'What depends on the table that is edited: its header, one object, the program',
      when: { touched: 'one' },
    }),
  ],
  sweeps: [
    {
      id: 'speed-up',
      title: 'Speedup versus processors',
      x: { switch: 'processors', values: [1, 2, 3, 4, 6, 8, 10, 12, 16, 20, 24, 32, 48, 64] },
      lines: [{ switch: 'order', values: ['as-given', 'longest-first'] }],
      metrics: ['speedupRatio', 'fileServerBusyPercent'],
      seeds: 1,
      bounds: [
        { name: 'bound: number of processors' },
        { name: 'bound: critical path', metric: 'speedupByPath', set: { processors: 1 } },
        { name: 'bound: file server', metric: 'speedupByServer', set: { processors: 1 } },
      ],
      note: 'The job times are invented. Speedup cannot exceed the lowest bound. A bound that lies far above the results is not drawn.',
    },
    {
      id: 'virtual',
      title: 'Run server versus self-scheduling',
      x: { switch: 'virtualProcessors', values: [1, 2, 4, 6, 8, 12, 16, 32] },
      lines: [{ switch: 'pollSeconds', values: [1, 5, 30] }],
      metrics: ['againstAsking', 'idleWhileSharedPercent'],
      seeds: 3,
      set: { placement: 'run-server' },
      note: 'The job times are invented. The run server learns of completions only by polling, so it sometimes doubles up jobs while a host is idle.',
    },
  ],
  ...lesson,
})
