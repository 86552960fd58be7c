import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  atLeast,
  bound,
  faultWhen,
  is,
  isNot,
  metric,
  NOT_BY_HAND,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

const CRASH_MS = 240
const BACK_MS = 740
/** While S3 is the one server that has both the writer's last version and B for a reader. */
const EMPTY_MS = 450
const PARTITION_METRE = 225

const ALL = { processes: 'copy' } as const
const COURIERS = { processes: 'courier' } as const
const WRITER = { process: 'writer' } as const
const WRITERS = { processes: 'writer' } as const
const QUORUM_ARGS = { ...bound('scheme', 'r', 'w', 'fanOut'), replicas: ALL } as const

const writer = {
  args: { ...QUORUM_ARGS, writers: WRITERS },
  restarts: true,
  restartsWhen: [is('restart', 'on')],
}

const INTERSECTING_QUORUMS = [
  is('scheme', 'quorum'),
  is('catchUp', 'on'),
  { left: { sum: [parameter('r'), parameter('w')] }, is: '>', right: parameter('replicas') },
] as const
const exact = { tag: 'D', tolerancePercent: 0 } as const

export const priceOfConsistency = scenarioDocument({
  id: 'price-of-consistency',
  revision: 3,
  title: 'Quorum replication',
  subtitle: 'Cheap reads or cheap writes',
  section: 'Fault tolerance',
  minutes: 6,
  pair: 'catchUp',
  asks: 'How many replicas must a read and a write contact for reads to be consistent?',
  from: 'S2 Fault tolerance ¶3, ¶10: files on several servers, consistency against efficiency, any single failure; Introduction ¶7.',
  switches: parameters,
  effects,
  byHand,
  constraints: [
    {
      left: parameter('r'),
      is: '<=',
      right: parameter('replicas'),
      says: 'The read quorum R cannot exceed the number of replicas N.',
    },
    {
      left: parameter('w'),
      is: '<=',
      right: parameter('replicas'),
      says: 'The write quorum W cannot exceed the number of replicas N.',
    },
  ],
  network: { preset: 'eth10', metres: 500 },
  // A server writes for 20 ms; after 200 ms of silence it counts as down.
  kernel: { dialect: 'v', options: { aliens: 32, retransmitMs: 40, retriesMax: 4 } },
  hosts: [
    { name: 'A', role: 'workstation', metre: 30, processor: 'sun10' },
    {
      name: 'S',
      role: 'server',
      metre: 100,
      spacing: 50,
      count: parameter('replicas'),
      processor: 'sun10',
      disk: { preset: 'constant', accessMs: 20 },
    },
    { name: 'B', role: 'workstation', metre: 470, processor: 'sun10' },
  ],
  processes: [
    process('A.writer', 'copy-writer', writer),
    process('B.writer', 'copy-writer', {
      ...writer,
      when: [is('writers', 'each'), is('scheme', 'quorum')],
    }),
    process('A.near', 'copy-client', {
      startMs: 200,
      args: {
        ...QUORUM_ARGS,
        writer: WRITER,
        readPercent: parameter('readPercent'),
        mark: 'a',
        ...bound('writeBack', 'byHand'),
      },
    }),
    process('B.far', 'copy-client', {
      startMs: 215,
      args: {
        ...QUORUM_ARGS,
        writer: WRITER,
        readPercent: parameter('readPercent'),
        mark: 'b',
        order: 'last-to-first',
        shift: 3,
        ...bound('writeBack', 'byHand'),
      },
    }),
    process('S.copy', 'copy-server', {
      restarts: true,
      args: { ...bound('scheme', 'catchUp'), replicas: ALL, couriers: COURIERS },
    }),
    process('S.courier', 'copy-courier', {
      restarts: true,
      args: {
        scheme: parameter('scheme'),
        replicas: ALL,
        couriers: COURIERS,
        writer: { process: 'A.writer' },
        writers: WRITERS,
      },
    }),
  ],
  interventions: [
    faultWhen('crash', 'S1', CRASH_MS, [is('happens', 'one-crashes')]),
    faultWhen('crash', 'S1', CRASH_MS, [is('happens', 'two-crash')]),
    faultWhen('crash', 'S2', CRASH_MS, [is('happens', 'two-crash'), atLeast('replicas', 2)]),
    faultWhen('crash', 'S1', CRASH_MS, [is('happens', 'comes-back')]),
    faultWhen('reboot', 'S1', BACK_MS, [is('happens', 'comes-back')]),
    faultWhen('crash', 'S3', EMPTY_MS, [is('happens', 'comes-back-empty'), atLeast('replicas', 3)]),
    faultWhen('replace', 'S3/disk', EMPTY_MS + 1, [
      is('happens', 'comes-back-empty'),
      atLeast('replicas', 3),
    ]),
    faultWhen('reboot', 'S3', EMPTY_MS + 150, [
      is('happens', 'comes-back-empty'),
      atLeast('replicas', 3),
    ]),
    faultWhen('cut', 'cable', CRASH_MS, [is('happens', 'partition')], PARTITION_METRE),
    faultWhen('heal', 'cable', CRASH_MS + 2000, [is('happens', 'partition')]),
  ].map((fault) => ({ ...fault, when: [...(fault.when ?? []), NOT_BY_HAND] })),
  until: { quiescent: true },
  checks: [
    'reads-latest',
    'serves-only-when-current',
    'versions-monotone',
    'minority-refuses',
    'linearizable',
    'replica-operations-finish',
  ],
  promisedWhen: {
    'reads-latest': INTERSECTING_QUORUMS,
    linearizable: [...INTERSECTING_QUORUMS, is('writeBack', 'on')],
    // With quorums, a restarted replica serves at once and relies on being compared with others, which R = 1 does not do.
    'serves-only-when-current': [isNot('scheme', 'lazy'), is('catchUp', 'on'), atLeast('r', 2)],
  },
  swept: { fanOut: ['sequential', 'parallel'] },
  tolerates: [
    { fault: 'lose', highestRatePercent: 10 },
    { fault: 'delay', longestMs: 400 },
    ...tolerated('duplicate', 'corrupt'),
    { fault: 'crash', longestMs: 2000, at: ['S'] },
    { fault: 'reboot', at: ['S'] },
    { fault: 'tear', longestMs: 2000, at: ['S'] },
    { fault: 'cut', longestMs: 2000 },
    { fault: 'pause', longestMs: 400 },
  ],
  phases: [
    { name: 'reading', begins: { kind: 'copyReadBegun' } },
    { name: 'reading versions', begins: { kind: 'copyWriteBegun' } },
    { name: 'partly stored', begins: { kind: 'copyStored' } },
    { name: 'committed', begins: { kind: 'copyWriteCommitted' } },
    { name: 'recovering', begins: { kind: 'copyFound' } },
  ],
  metrics: [
    metric('staleReads', 'Stale reads'),
    metric('readInversions', 'Reads older than an earlier read'),
    metric('writesRefused', 'Failed writes'),
    metric('unavailableMs', 'Elapsed time with failing operations', 'ms'),
    metric('readMs', 'Read latency', 'ms'),
    metric('writeMs', 'Write latency', 'ms'),
    metric('framesPerRead', 'Frames per read'),
    metric('framesPerWrite', 'Frames per write'),
  ],
  figures: [
    referenceValue('framesPerWrite', 12, '', {
      source: 'Quorums, unicast: 2r + 2w frames a write, r = w = 3',
      ...exact,
      headline: true,
      note: 'No published figure: one request and one reply per replica.',
    }),
    referenceValue('framesPerRead', 6, '', {
      source: 'Quorums, unicast: 2r frames a read, r = 3',
      ...exact,
    }),
    referenceValue('framesPerWrite', 12, '', {
      source: 'Quorums, read-one write-all: 2r + 2w, r = 1, w = 5',
      ...exact,
      when: { r: 1, w: 5 },
    }),
    referenceValue('framesPerRead', 2, '', {
      source: 'Quorums, read-one write-all: 2r, r = 1',
      ...exact,
      when: { r: 1, w: 5 },
    }),
    referenceValue('framesPerWrite', 10, '', {
      source: 'Available copies, all up: 2n frames a write, n = 5',
      ...exact,
      when: { scheme: 'available-copies' },
    }),
    referenceValue('staleReads', 0, '', {
      source: 'R + W > N: a restarted replica’s old version is outvoted',
      ...exact,
      when: { happens: 'comes-back' },
    }),
  ],
  view: { stage },
  ...lesson,
})
