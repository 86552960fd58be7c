import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import { bound, is, metric, parameter } from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const FILE_KB = 64
const WORK_FILES = 32
/** By then the server has mounted its disk. */
const START_MS = 1000
/** Half kilobytes from a half to 32. */
const SIZES = Array.from({ length: 64 }, (_, i) => (i + 1) / 2)
const bySize = (of: (kilobytes: number) => number) =>
  Object.fromEntries(SIZES.map((kilobytes) => [String(kilobytes), of(kilobytes)]))
const BLOCK_BYTES = parameter(
  'blockKB',
  bySize((kilobytes) => kilobytes * 1024),
)

const DEMANDS = {
  unit: 'ms',
  source: 'Lazowska et al. 1986, as reported by Flynn: what one request of 4 KB demands',
  when: { machine: 'lazowska', cacheKB: 0, power: 'stays' },
} as const

const PROCESSOR = parameter('machine', { m68020: 'amoeba', sun10: 'sun10', lazowska: 'sun10' })

/** F reboots five seconds after S’s write. */
const SAVED_MS = 9000
const POWER_MS = SAVED_MS + 5100
const BY_CACHE_SIZE = {
  x: { switch: 'cacheKB', values: [0, 128, 256, 512, 1024] },
  set: { clients: 10, power: 'stays' },
  seeds: 1,
}

export const fileServerCache = scenarioDocument({
  id: 'file-server-cache',
  revision: 4,
  title: 'File server caching',
  subtitle: 'Cheap memory, slow disk',
  section: 'Structure',
  minutes: 5,
  pair: 'writes',
  asks: 'What does memory buy in a file server, and what does it put at risk?',
  from: 'S2 Structure ¶4: cheap memory, large caches, a widening gap between processor and disk. S2 Introduction ¶3. Citation: Cheriton et al. 1986.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 300 },
  kernel: { dialect: 'v', options: { aliens: 32, retransmitMs: 200 } },
  hosts: [
    {
      name: 'F',
      role: 'file-server',
      metre: 20,
      processor: PROCESSOR,
      buffers: 16,
      options: { speedup: parameter('cpuSpeedup') },
      disk: {
        preset: parameter('machine', { m68020: 'arm', sun10: 'arm', lazowska: 'lazowska' }),
        blockBytes: BLOCK_BYTES,
        files: WORK_FILES + 1,
        filePages: parameter(
          'blockKB',
          bySize((kilobytes) => Math.floor(FILE_KB / kilobytes)),
        ),
      },
    },
    {
      name: 'C',
      count: parameter('clients'),
      role: 'diskless',
      label: 'client',
      metre: 60,
      spacing: 20,
      processor: PROCESSOR,
      buffers: 8,
    },
    { name: 'S', role: 'diskless', label: 'client', metre: 280, processor: PROCESSOR, buffers: 8 },
  ],
  processes: [
    process.restarting('F.files', 'file-server', {
      args: {
        cacheKB: parameter('cacheKB'),
        blockBytes: BLOCK_BYTES,
        // The published demands exclude prefetching.
        readAhead: parameter('machine', { m68020: 'on', sun10: 'on', lazowska: 'off' }),
        ...bound('writes', 'delaySeconds', 'recovery'),
        serviceMicros: parameter('machine', { m68020: 900, sun10: 3700, lazowska: 27_400 }),
      },
    }),
    {
      name: 'update',
      host: 'F',
      count: parameter('writes', { through: 0, delayed: 1 }),
      program: 'update',
      args: { server: { process: 'files' } },
      restarts: true,
    },
    process('C.user', 'file-worker', {
      startMs: START_MS,
      args: {
        server: { process: 'files' },
        workers: { processes: 'user' },
        blockKB: parameter('blockKB'),
        files: WORK_FILES,
        fileKB: FILE_KB,
        requests: 100,
        localityPercent: parameter('localityPercent'),
        thinkMs: parameter('machine', { m68020: 0, sun10: 0, lazowska: 937.6 }),
      },
    }),
    process('S.saver', 'file-saver', {
      startMs: SAVED_MS,
      args: { server: { process: 'files' }, file: WORK_FILES, blockKB: parameter('blockKB') },
    }),
  ],
  interventions: [{ timeMs: POWER_MS, action: 'reboot', target: 'F', when: [is('power', 'cut')] }],
  until: { quiescent: true },
  // Lets the cache fill.
  warmUpMs: 3000,
  checks: [
    'last-write-read',
    'answered-survives',
    'one-lookup-a-read',
    'dirty-within-delay',
    'same-bytes',
    'file-requests-finish',
  ],
  promisedWhen: {
    'last-write-read': [is('writes', 'through')],
    'answered-survives': [is('writes', 'through')],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 5 },
    { fault: 'delay', longestMs: 400 },
    ...tolerated('duplicate', 'corrupt', 'crash', 'reboot', 'halt', 'tear', 'cut'),
    { fault: 'pause', longestMs: 400 },
  ],
  // Ten thousand runs with four clients take ten minutes.
  swept: { clients: [2], writes: ['through', 'through', 'delayed'] },
  phases: [
    { name: 'disk reads', begins: { kind: 'diskOpen', where: { access: 'read' } } },
    { name: 'disk writes', begins: { kind: 'diskOpen', where: { access: 'write' } } },
    { name: 'disk idle', begins: { kind: 'diskClose' } },
    { name: 'requested', begins: { kind: 'readBegun' } },
    { name: 'requested', begins: { kind: 'writeBegun' } },
  ],
  metrics: [
    metric('readMs', 'Mean read time', 'ms'),
    {
      name: 'doubledReadRatio',
      kind: 'pair',
      label: 'Read time relative to a 512 KB cache',
      pair: { metric: 'readMs', against: { cacheKB: 512 } },
    },
    metric('writeMs', 'Mean write time', 'ms'),
    metric('cacheHitPercent', 'Hit ratio after the warm-up', '%'),
    metric('diskBusyPercent', 'Disk utilization', '%'),
    metric('serverCpuPercent', 'Server processor utilization', '%'),
    metric('requestCpuMs', 'Server processor time per request', 'ms'),
    metric('requestDiskMs', 'Disk time per request', 'ms'),
    metric('requestWireMs', 'Network time per request', 'ms'),
    metric('recoveryMs', 'Recovery time', 'ms'),
    metric('bytesLost', 'Acknowledged data lost', 'bytes'),
    metric('readBack', 'Data that S reads back'),
  ],
  figures: [
    {
      ...DEMANDS,
      metric: 'requestWireMs',
      // This is little more than 4 KB at 10 Mb/s.
      category: 'analytic',
      value: 3.6,
      tag: 'F',
      tolerancePercent: 8,
      headline: true,
      note: 'Predicted: the frames of a page of 4 KB on a cable of 10 Mb/s.',
    },
    {
      ...DEMANDS,
      metric: 'requestCpuMs',
      value: 40,
      tag: 'F †',
      calibrated: true,
      tolerancePercent: 4,
    },
    {
      ...DEMANDS,
      metric: 'requestDiskMs',
      category: 'test',
      value: 18.8,
      tag: 'F †',
      calibrated: true,
      tolerancePercent: 4,
    },
  ],
  sweeps: [
    { ...BY_CACHE_SIZE, id: 'size', title: 'Read time, with queueing', metrics: ['readMs'] },
    { ...BY_CACHE_SIZE, id: 'hits', title: 'Hits for ten clients', metrics: ['cacheHitPercent'] },
  ],
  view: { stage },
  ...lesson,
})
