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

const MACHINE = { processor: 'amoeba', buffers: 64, disk: { preset: 'arm', blockBytes: 4096 } }
const SERVER = {
  group: { process: 'clients' },
  callbackSeconds: 3600,
  callMs: 10,
  cacheMB: parameter('serverMemoryMB'),
}
const WORKLOAD = {
  pages: { process: 'pages' },
  wholeFile: { process: 'files' },
  immutable: { process: 'bullet' },
  group: { process: 'clients' },
  ...bound('service', 'sizes', 'fileKB', 'readPercent'),
}

export const wholeFileOrPages = scenarioDocument({
  id: 'whole-file-or-pages',
  revision: 2,
  title: 'Whole-file and page transfer',
  subtitle: 'Designed for which files?',
  section: 'Structure',
  minutes: 5,
  asks: 'Should a client fetch the whole file, or only the pages that it reads?',
  from: 'Howard et al. 1988 (AFS); van Renesse, Tanenbaum and Wilschut 1989 (Bullet).',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 300 },
  kernel: {
    dialect: 'v',
    options: { retransmitMs: 1000, retriesMax: 3, alienRetentionMs: 60_000, segments: 'off' },
  },
  hosts: [
    { ...MACHINE, name: 'C', role: 'client', metre: 20 },
    { ...MACHINE, name: 'P', role: 'file-server', label: 'page server', metre: 80 },
    { ...MACHINE, name: 'A', role: 'file-server', label: 'AFS server', metre: 140 },
    { ...MACHINE, name: 'B', role: 'file-server', label: 'Bullet server', metre: 200 },
    { name: 'O', role: 'owner', metre: 260, processor: 'amoeba', buffers: 64 },
  ],
  groups: [{ name: 'clients', number: 7 }],
  processes: [
    process.restarting('P.pages', 'volume-server', {
      args: { ...SERVER, design: 'nfs' },
    }),
    process.restarting('A.files', 'volume-server', {
      args: { ...SERVER, design: 'afs-2' },
    }),
    process.restarting('B.bullet', 'immutable-store', {
      args: { servers: { processes: 'bullet' } },
    }),
    process('O.owner', 'sample-owner', { args: WORKLOAD }),
    process('C.client', 'sample-client', { args: { ...WORKLOAD, opens: parameter('opens') } }),
  ],
  interventions: [
    { timeMs: 230_000, action: 'crash', target: 'C', when: [is('happens', 'client-crashes')] },
  ],
  until: { quiescent: true },
  checks: ['services-agree', 'atomic-close', 'cached-open-is-local', 'file-calls-finish'],
  tolerates: [
    { fault: 'lose', highestRatePercent: 2 },
    ...tolerated('duplicate', 'crash', 'reboot', 'cut'),
  ],
  metrics: [
    metric('openMs', 'Mean open time', 'ms'),
    metric('readMs', 'Mean time to open and read', 'ms'),
    metric('dataBytesMoved', 'Data transferred for reads', 'bytes'),
    metric('diskOps', 'Server disk accesses for reads'),
    metric('pagesToWholeRatio', 'Time with pages ÷ whole files'),
    metric('pagesToBulletRatio', 'Time with pages ÷ Bullet'),
    metric('recoveredState', 'File that its owner reads back'),
    {
      name: 'crossoverPercent',
      kind: 'sweep',
      label: 'Share of 256 KB at which the whole file wins',
      unit: '%',
      finds: {
        switch: 'readPercent',
        metric: 'pagesToWholeRatio',
        above: 1,
        overrides: { service: 'all', opens: 1, sizes: 'fixed', fileKB: 256 },
      },
    },
  ],
  figures: [
    referenceValue('readMs', 378, 'ms', {
      source: 'Bullet reads at Amoeba’s RPC rate, 677 KB/s; here 256 KB',
      tag: '[ABS] †',
      calibrated: true,
      when: { service: 'immutable', fileKB: 256, opens: 1 },
      tolerancePercent: 10,
    }),
  ],
  sweeps: [
    {
      id: 'share',
      title: 'Read time versus share of a 256 KB file',
      x: { switch: 'readPercent', values: [1, 25, 50, 100] },
      lines: [{ switch: 'service', values: ['pages', 'whole-file', 'immutable'] }],
      set: { fileKB: 256, opens: 1 },
      metrics: ['readMs'],
      seeds: 1,
    },
    {
      id: 'crossover',
      title: 'Reading part of a file of 16 pages (64 KB)',
      x: { switch: 'readPercent', values: [1, 25, 50, 75, 100] },
      lines: [
        { switch: 'service', values: ['pages', 'whole-file'], names: ['pages', 'whole file'] },
      ],
      set: { fileKB: 64, opens: 1 },
      metrics: ['readMs'],
      seeds: 1,
    },
  ],
  ...lesson,
})
