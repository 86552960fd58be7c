import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  is,
  metric,
  NOT_BY_HAND,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { type ScenarioDocument, scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

const DISK = { preset: 'arm', blockBytes: 4096 }
const MACHINE = { processor: 'amoeba', buffers: 64, disk: DISK }
const SHARED = { group: { process: 'clients' }, ...bound('design', 'callbackSeconds') }
const CLIENT = { ...SHARED, server: { process: 'files' }, ...bound('byHand') }
const PARTITION = { target: 'cable', when: [is('happens', 'partition'), NOT_BY_HAND] }

const SCALING = {
  x: { switch: 'loadUnits', values: [1, 4, 7, 10] },
  lines: [{ switch: 'design', values: ['nfs', 'afs-2'], names: ['NFS', 'AFS-2'] }],
  seeds: 1,
}

/** The paper's table for each hardware. */
const TABLES = { sun2: 'III', rt: 'VI', sun3: 'XI' }

/** Benchmark times to which the processor costs below are fitted. */
const TIMES = [
  ['afs-1', 'sun2', 1, 1789],
  ['afs-1', 'sun2', 10, 7326],
  ['afs-2', 'rt', 1, 949],
  ['afs-2', 'rt', 20, 1823],
  ['afs-2', 'sun3', 1, 588],
  ['nfs', 'sun3', 1, 511],
] as const

export const machines: Pick<
  ScenarioDocument,
  | 'switches'
  | 'network'
  | 'kernel'
  | 'hosts'
  | 'groups'
  | 'processes'
  | 'interventions'
  | 'until'
  | 'checks'
> = {
  switches: parameters,
  network: { preset: 'eth10', metres: 400 },
  kernel: {
    dialect: 'v',
    options: {
      aliens: 64,
      retransmitMs: 2000,
      retriesMax: 2,
      alienRetentionMs: 60_000,
      segments: 'off',
    },
  },
  hosts: [
    { ...MACHINE, name: 'R', role: 'reader', metre: 20 },
    {
      ...MACHINE,
      name: 'S',
      role: 'file-server',
      metre: 100,
      options: { speedup: parameter('machine', { sun3: 1, rt: 0.28, sun2: 0.28 }) },
    },
    { ...MACHINE, name: 'E', role: 'editor', metre: 140 },
    {
      ...MACHINE,
      name: 'W',
      count: parameter('loadUnits'),
      role: 'workstation',
      metre: 180,
      spacing: 10,
      options: { speedup: parameter('machine', { sun3: 1, rt: 0.63, sun2: 0.457 }) },
    },
    {
      ...MACHINE,
      name: 'Q',
      count: parameter('otherReaders'),
      role: 'reader',
      metre: 30,
      spacing: 5,
    },
  ],
  groups: [{ name: 'clients', number: 7 }],
  processes: [
    process('S.files', 'volume-server', {
      restarts: true,
      args: {
        ...SHARED,
        files: parameter('files'),
        fanOut: parameter('fanOut'),
        homes: parameter('loadUnits'),
        speedup: parameter('serverSpeedup'),
        callMs: parameter('design', { 'afs-1': 44, 'afs-2': 85, nfs: 40 }),
        perClientMs: parameter('design', { 'afs-1': 8.5, 'afs-2': 0, nfs: 0 }),
      },
    }),
    process('R.reader', 'file-sharer', {
      args: { ...CLIENT, does: 'read', at: [10, 12, 17, 30, 50] },
    }),
    process('E.editor', 'file-sharer', { args: { ...CLIENT, does: 'write', at: [14, 22] } }),
    process('W.benchmark', 'andrew-benchmark', {
      startMs: 55_000,
      args: {
        ...CLIENT,
        clients: { processes: 'benchmark' },
        ...bound('files', 'cache', 'commonStart'),
        startSeconds: 80,
        callMs: parameter('design', { 'afs-1': 190, 'afs-2': 112, nfs: 22 }),
      },
    }),
    process('Q.other', 'file-sharer', { args: { ...CLIENT, does: 'read', at: [11, 18, 51] } }),
  ],
  interventions: [
    { ...PARTITION, timeMs: 20_000, action: 'cut', amount: 60 },
    { ...PARTITION, timeMs: 35_000, action: 'heal' },
  ],
  until: { quiescent: true },
  checks: ['close-to-open', 'whole-contents', 'same-tree', 'file-calls-finish', 'breaks-retried'],
}

export const andrewOrNfs = scenarioDocument({
  id: 'andrew-or-nfs',
  revision: 2,
  title: 'AFS and NFS',
  subtitle: 'Hundreds of users',
  section: 'Structure',
  minutes: 6,
  byHand,
  pair: 'design',
  asks: 'Which file system design still works when the users multiply, and why?',
  from: 'Howard et al. 1988: Scale and performance in a distributed file system.',
  ...machines,
  tolerates: [
    { fault: 'lose', highestRatePercent: 2 },
    ...tolerated('duplicate', 'crash', 'reboot', 'cut'),
  ],
  swept: { files: [2], otherReaders: [0, 2], fanOut: ['sequential', 'parallel'] },
  metrics: [
    metric('staleReads', 'Stale reads'),
    metric('benchmarkSeconds', 'Mean benchmark time', 's'),
    metric('serverCalls', 'Server calls'),
    metric('validationPercent', 'Calls that only validate', '%'),
    metric('serverCpuPercent', 'Server processor utilization', '%'),
    metric('storeMs', 'Mean time to write the shared file', 'ms'),
    {
      name: 'slowdownRatio',
      kind: 'pair',
      label: 'Time relative to one load unit',
      pair: { metric: 'benchmarkSeconds', against: { loadUnits: 1 } },
    },
    {
      name: 'afsRatio',
      kind: 'pair',
      label: 'Time relative to AFS-2',
      pair: { metric: 'benchmarkSeconds', against: { design: 'afs-2' } },
    },
    {
      name: 'crossoverLoad',
      kind: 'sweep',
      label: 'Load at which AFS-2 beats NFS (7 files)',
      finds: {
        switch: 'loadUnits',
        metric: 'afsRatio',
        above: 1,
        overrides: { design: 'nfs', files: 7 },
      },
    },
  ],
  figures: TIMES.map(([design, machine, loadUnits, value]) =>
    referenceValue('benchmarkSeconds', value, 's', {
      source: `Howard et al. 1988, Table ${TABLES[machine]}`,
      tag: 'F †',
      calibrated: true,
      when: { design, machine, loadUnits, files: 70 },
      tolerancePercent: 10,
    }),
  ),
  sweeps: [
    {
      id: 'load',
      title: 'Benchmark time versus load',
      x: { switch: 'loadUnits', values: [1, 2, 5, 10, 20] },
      lines: [{ switch: 'design', values: ['afs-1', 'afs-2', 'nfs'] }],
      metrics: ['benchmarkSeconds'],
      seeds: 1,
      note: 'Processor costs are fitted to the measurements of Howard et al. (1988).',
    },
    { ...SCALING, id: 'scaling', title: 'Benchmark time', metrics: ['benchmarkSeconds'] },
    { ...SCALING, id: 'saturation', title: 'Load on the server', metrics: ['serverCpuPercent'] },
  ],
  view: { stage },
  effects,
  ...lesson,
})
