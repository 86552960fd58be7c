import {
  faultWhen,
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Condition, ProcessSpec } from '../../../../scenario/document/document.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'

const SIZES = { recordBytes: parameter('recordBytes'), perMessage: parameter('recordsPerMessage') }
const on = (...hosts: readonly string[]) =>
  parameter('processors', Object.fromEntries(hosts.map((host, i) => [String(i + 1), host])))
/** By the number of processors. */
const HOSTS = {
  read: on('A', 'A', 'A', 'A'),
  format: on('A', 'B', 'B', 'B'),
  check: on('A', 'A', 'C', 'C'),
  print: on('A', 'A', 'C', 'D'),
}
type Stage = keyof typeof HOSTS

/** A buffer is on its reader's host. */
const buffer = (reader: Stage): ProcessSpec => ({
  name: `to-${reader}`,
  host: HOSTS[reader],
  program: 'pipe',
  args: { ...SIZES, capacity: parameter('bufferRecords') },
  restarts: true,
})
const watcher = (reader: Stage, writer: Stage): ProcessSpec => ({
  name: `watch-${reader}`,
  host: HOSTS[reader],
  program: 'stream-watcher',
  args: {
    pipe: { process: `to-${reader}` },
    writer: { process: writer },
    reader: { process: reader },
  },
  restarts: true,
})
const workOf = (name: Stage, place: number) => ({
  ...SIZES,
  place,
  workMs: parameter(`${name}Ms`),
  variation: parameter('variationPercent'),
})
const input = (name: Stage) => ({ input: { process: `to-${name}` } })
const output = (name: Stage) => ({ output: { process: `to-${name}` } })
const FAULT_MS = 1500
/** These faults need one host per stage. */
const toOneStage = (happens: string): readonly Condition[] => [
  is('happens', happens),
  is('processors', 4),
]

export const pipeline = scenarioDocument({
  id: 'pipeline',
  revision: 8,
  title: 'Pipelines',
  subtitle: 'Stages that work at the same time',
  section: 'Parallelism',
  minutes: 4,
  asks: 'When do n stages on n processors run n times as fast?',
  from: 'S2 Parallelism ¶2: stages on different processors, buffered input and output. S2 Communication ¶3: one program’s output as another’s input. S1 references: UNIX.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 300 },
  kernel: {
    dialect: 'v',
    // Cached replies outlive the longest probe interval.
    options: {
      retransmitMs: 100,
      liveness: 'probe',
      // Scaled down for teaching: Amoeba gives a silent server 220 s.
      enquireMs: 1000,
      silenceMs: 10_000,
      alienRetentionMs: 20_000,
    },
  },
  hosts: ['A', 'B', 'C', 'D'].map((name, i) => ({
    name,
    role: 'pool',
    metre: 30 + 80 * i,
    processor: 'survey',
    buffers: 16,
  })),
  processes: [
    {
      name: 'read',
      host: HOSTS.read,
      program: 'stream-source',
      args: { ...workOf('read', 1), ...output('format'), records: parameter('records') },
    },
    buffer('format'),
    watcher('format', 'read'),
    {
      name: 'format',
      host: HOSTS.format,
      program: 'stream-stage',
      args: { ...workOf('format', 2), ...input('format'), ...output('check') },
      restarts: true,
    },
    buffer('check'),
    watcher('check', 'format'),
    {
      name: 'check',
      host: HOSTS.check,
      program: 'stream-stage',
      args: { ...workOf('check', 3), ...input('check'), ...output('print') },
      restarts: true,
    },
    buffer('print'),
    watcher('print', 'check'),
    {
      name: 'print',
      host: HOSTS.print,
      program: 'stream-sink',
      args: { ...workOf('print', 4), ...input('print') },
      restarts: true,
    },
  ],
  interventions: [
    { timeMs: FAULT_MS, action: 'reboot', target: 'C', when: toOneStage('check-restarts') },
    { timeMs: FAULT_MS, action: 'crash', target: 'D', when: toOneStage('print-goes') },
    ...['SEND.1', ...[1, 2, 3, 4, 5].map((n) => `ENQUIRE.${n}`)].map((packet) =>
      faultWhen('lose', `*.format/send*/${packet}`, FAULT_MS, [is('happens', 'format-unheard')]),
    ),
    {
      timeMs: FAULT_MS,
      action: 'cut',
      target: 'ether',
      amount: 150,
      when: toOneStage('cable-cut'),
    },
  ],
  until: { quiescent: true, atMostMs: 1_000_000 },
  checks: ['stream-whole', 'buffer-bounds', 'slowest-sets-pace', 'stages-finish'],
  tolerates: [
    { fault: 'lose', highestRatePercent: 10, most: 4 },
    { fault: 'duplicate' },
    { fault: 'delay' },
  ],
  phases: [
    { name: 'a record passed on', begins: { kind: 'recordPassed' } },
    { name: 'a record taken', begins: { kind: 'recordTaken' } },
    { name: 'a stage at its end', begins: { kind: 'streamEnded' } },
  ],
  metrics: [
    metric('makespanMs', 'Total time', 'ms'),
    {
      name: 'speedupRatio',
      kind: 'pair',
      pair: { metric: 'throughputPerSecond', against: { processors: 1 } },
      label: 'Speedup',
      unit: 'times',
    },
    metric('throughputPerSecond', 'Throughput', 'records/s'),
    metric('stageBusyPercent', 'Bottleneck utilisation', '%'),
    metric('bufferPeak', 'Longest queue before a stage', 'records'),
    metric('recordsLost', 'Records read but never printed'),
    metric('outputState', 'Output checksum'),
  ],
  figures: [
    referenceValue('makespanMs', 3030, 'ms', {
      source: 'A hundred times the slowest stage, and once each of the others, without messages',
      tag: 'D',
      tolerancePercent: 20,
      headline: true,
      note: 'The simulation adds the bottleneck’s communication time.',
    }),
    referenceValue.derived('recordsLost', 0, 'records', {
      source: 'What comes out is what one process would have printed',
    }),
  ],
  sweeps: [
    {
      id: 'buffers',
      title: 'Throughput versus buffer size',
      x: { switch: 'bufferRecords', values: [0, 1, 2, 4, 8, 16, 32] },
      lines: [
        {
          switch: 'variationPercent',
          values: [0, 50, 100],
          names: ['times do not vary', 'up to half more or less', 'anything from none to twice'],
        },
      ],
      metrics: ['throughputPerSecond'],
      seeds: 3,
      set: { formatMs: 10 },
      note: 'Every stage averages 10 ms. A larger buffer helps only when service times vary.',
    },
  ],
  ...lesson,
})
