import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import { bound, metric, parameter } from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const NODES = ['A', 'B', 'C']

export const apolloStore = scenarioDocument({
  id: 'apollo-store',
  revision: 2,
  title: 'Single-level store: Apollo Domain',
  subtitle: 'Files as memory',
  section: 'Structure',
  minutes: 4,
  pair: 'locking',
  asks: 'What if a remote file were simply memory that faults?',
  from: 'S2 Introduction ¶6: Apollo Domain. S1: memory management.',
  switches: parameters,
  effects,
  network: { preset: 'ring12', metres: 300 },
  kernel: { dialect: 'v' },
  hosts: NODES.map((name, i) => ({
    name,
    role: 'workstation',
    metre: 50 + 100 * i,
    processor: 'survey',
    buffers: 8,
    disk: { preset: 'arm', blockBytes: 1024 },
  })),
  processes: [
    { name: 'home', host: parameter('home', { c: 'C', a: 'A' }), program: 'object-home' },
    ...NODES.map((host, i) =>
      process(`${host}.client${i + 1}`, 'object-mapper', {
        startMs: 1,
        args: {
          ...bound('locking', 'residentPages', 'readersPerObject', 'access', 'pages', 'updates'),
          home: { process: 'home' },
          place: i + 1,
          adds: [1, 10][i] ?? 0,
        },
      }),
    ),
  ],
  until: { quiescent: true },
  checks: ['one-writer', 'locked-page-current', 'mappings-finish'],
  tolerates: [{ fault: 'lose', highestRatePercent: 10 }, { fault: 'duplicate' }],
  metrics: [
    metric('pageFaults', 'Page faults'),
    metric('remoteFaultMs', 'Page fault time', 'ms'),
    metric('clashesReported', 'Clashes reported'),
    metric('staleReads', 'Stale reads'),
    metric('storedCounter', 'Counter on disk'),
  ],
  view: { stage },
  ...lesson,
})
