import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson, PAGES } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

/** A random page is seldom one that was read before. */
const FILE_PAGES = 240
/** By then every server has mounted its disk, however slow its disk. */
const START_MS = 700
const NEIGHBOURS = Object.fromEntries(Array.from({ length: 20 }, (_, i) => [String(i + 1), i]))
const PASSES = { cold: 1, warm: 2 }

const reading = {
  pages: PAGES,
  filePages: FILE_PAGES,
  access: parameter('access'),
  passes: parameter('cache', PASSES),
}

export const remoteDiskBeatsLocal = scenarioDocument({
  id: 'remote-disk-beats-local',
  revision: 4,
  title: 'Diskless workstations',
  subtitle: 'The faster disk is down the hall',
  section: 'Communication',
  minutes: 4,
  pair: 'readAhead',
  asks: 'When is a remote disk faster than a local one?',
  from: 'S2 Introduction ¶3: large central disks, remote and fast against local and slow. S2 Structure ¶4: the gap between processor and disk. Citation: Cheriton et al. 1986.',
  switches: parameters,
  effects,
  network: { preset: parameter('network'), metres: 400 },
  kernel: { dialect: 'v', options: { aliens: 32 } },
  hosts: [
    {
      name: 'W',
      role: 'workstation',
      metre: 50,
      processor: 'sun10',
      disk: {
        preset: 'constant',
        accessMs: parameter('localDiskMs'),
        files: 1,
        filePages: FILE_PAGES,
      },
    },
    { name: 'D', role: 'diskless', metre: 100, processor: 'sun10' },
    {
      name: 'F',
      role: 'file-server',
      metre: 150,
      processor: 'sun10',
      buffers: 16,
      disk: {
        preset: 'constant',
        accessMs: parameter('remoteDiskMs'),
        files: parameter('clients'),
        filePages: FILE_PAGES,
      },
    },
    {
      name: 'N',
      count: parameter('clients', NEIGHBOURS),
      role: 'diskless',
      metre: 170,
      spacing: 10,
      processor: 'sun10',
    },
  ],
  processes: [
    process.restarting('W.box', 'file-server', {
      args: bound('readAhead', 'cacheKB'),
    }),
    process.restarting('F.files', 'file-server', {
      args: bound('readAhead', 'cacheKB'),
    }),
    process('W.local', 'file-reader', {
      startMs: START_MS,
      args: { ...reading, server: { process: 'box' }, readers: { processes: 'local' } },
    }),
    process('D.remote', 'file-reader', {
      startMs: START_MS,
      args: { ...reading, server: { process: 'files' }, readers: { processes: 'remote' } },
    }),
    process('N.neighbour', 'file-reader', {
      startMs: parameter('neighboursAtMs'),
      args: {
        ...reading,
        server: { process: 'files' },
        readers: { processes: 'neighbour' },
        firstFile: 1,
        passes: 100,
        pagesPerSecond: parameter('neighbourPagesPerSecond'),
        forMs: 3000,
      },
    }),
  ],
  until: { quiescent: true },
  checks: [
    'last-write-read',
    'not-faster-than-disk',
    'same-bytes',
    'file-requests-finish',
    'segment-bounds',
  ],
  tolerates: [
    { fault: 'lose', highestRatePercent: 10 },
    { fault: 'delay', longestMs: 400 },
    ...tolerated('duplicate', 'corrupt', 'crash', 'reboot', 'halt', 'tear', 'cut'),
    { fault: 'pause', longestMs: 400 },
  ],
  phases: [
    { name: 'requested', begins: { kind: 'readBegun' } },
    { name: 'disk reads', begins: { kind: 'diskOpen' } },
    { name: 'disk idle', begins: { kind: 'diskClose' } },
  ],
  metrics: [
    metric('pageMs', 'Time per remote page, whole file', 'ms'),
    metric('localPageMs', 'Time per local page', 'ms'),
    metric('remoteToLocalRatio', 'Remote ÷ local time, whole file'),
    {
      name: 'crossoverClients',
      kind: 'sweep',
      label: 'Clients at which the local disk wins',
      finds: { switch: 'clients', metric: 'remoteToLocalRatio', above: 1 },
    },
    metric('diskBusyPercent', 'Server disk utilization', '%'),
    metric('readAheadHits', 'Read-ahead hits'),
    metric('cacheHitPercent', 'Server cache hit ratio', '%'),
    metric('exchangeMs', 'Mean time of a request, all clients', 'ms'),
    metric('concurrentPageMs', 'Time per remote page while W reads', 'ms'),
  ],
  figures: ([20, 15, 10] as const).map((remoteDiskMs) =>
    referenceValue('pageMs', { 10: 12.02, 15: 17.13, 20: 22.22 }[remoteDiskMs], 'ms', {
      source: 'Cheriton and Zwaenepoel 1983, Table 6-2',
      category: 'analytic',
      tag: 'F',
      ...(remoteDiskMs === 20 ? { headline: true } : { when: { remoteDiskMs } }),
      tolerancePercent: 5,
      note: 'As in the paper’s test, the server starts to read ahead when it has replied. Most of the time is the disk’s, which is an input.',
    }),
  ),
  view: { stage },
  ...lesson,
})
