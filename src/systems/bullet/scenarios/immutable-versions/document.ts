import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  above,
  bound,
  faultWhen,
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { type Condition, scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const FIRST_SAVE_MS = 1000
const FIRST_READ_MS = 4000
/** By then the longest file has been saved at three servers, wherever it was begun. */
const SECOND_READ_MS = 14_000
const THIRD_READ_MS = 23_000
const RESTART_MS = 500
const isPartitioned: readonly Condition[] = [above('cutAtMs', 0)]
const cutMs = parameter('cutAtMs')
const station = { processor: 'amoeba', buffers: 32 }
const FILES = { processes: 'files' }
const file = { servers: FILES, ...bound('fileKB', 'files') }

export const immutableVersions = scenarioDocument({
  id: 'immutable-versions',
  revision: 4,
  title: 'Immutable files: the Bullet server',
  subtitle: 'The file that never changes',
  section: 'Fault tolerance',
  minutes: 4,
  pair: 'files',
  asks: 'Why are immutable files easy to replicate and cache?',
  from: 'S2 Fault tolerance ¶12: immutable objects. S2 Structure ¶6: versions with replacement. After Amoeba’s Bullet file server.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 400 },
  kernel: { dialect: 'v', options: { aliens: 32 } },
  hosts: [
    {
      name: 'F',
      count: parameter('replicas'),
      role: 'file-server',
      metre: 20,
      spacing: 40,
      ...station,
      disk: { preset: 'arm', blockBytes: 4096 },
    },
    { name: 'W', role: 'workstation', metre: 180, ...station },
    {
      name: 'R',
      count: 3,
      role: 'workstation',
      metre: 240,
      spacing: 50,
      ...station,
    },
  ],
  processes: [
    process.restarting('F.files', 'immutable-store', {
      args: {
        servers: FILES,
        ttlHours: parameter('ttlHours'),
        changes: parameter('files', { immutable: 'until-committed', 'in-place': 'always' }),
      },
    }),
    process.restarting('F.sweeper', 'store-sweeper', {
      args: { server: { process: 'files' } },
    }),
    process.restarting('F.copier', 'store-copier', {
      args: { server: { process: 'files' }, servers: FILES, safe: parameter('replyAfterDisk') },
    }),
    process('W.writer', 'version-writer', {
      args: {
        ...file,
        safe: parameter('replyAfterDisk'),
        keepsBefore: parameter('oldVersion', { unnamed: 'off', named: 'on' }),
        firstMs: FIRST_SAVE_MS,
        secondMs: FIRST_READ_MS,
        secondAfterMs: parameter('saveAfterMs'),
      },
    }),
    process('R.reader', 'version-reader', {
      args: {
        ...file,
        readers: { processes: 'reader' },
        firstMs: FIRST_READ_MS,
        secondMs: SECOND_READ_MS,
        thirdMs: THIRD_READ_MS,
      },
    }),
    process('W.keeper', 'store-keeper', {
      args: { names: { process: 'F1.files' }, servers: FILES, hours: parameter('laterHours') },
    }),
  ],
  interventions: [
    faultWhen('crash', 'F1', cutMs, isPartitioned),
    faultWhen('reboot', 'F1', { sum: [cutMs, RESTART_MS] }, isPartitioned),
  ],
  until: { quiescent: true },
  checks: [
    'bytes-never-change',
    'one-version-a-read',
    'saved-survives',
    'reachable-kept',
    'same-bytes',
    'version-operations-finish',
  ],
  promisedWhen: {
    'bytes-never-change': [is('files', 'immutable')],
    'one-version-a-read': [is('files', 'immutable')],
    'saved-survives': [is('replyAfterDisk', 'on')],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 5 },
    ...tolerated('corrupt', 'duplicate'),
    { fault: 'delay', longestMs: 50 },
    ...tolerated('crash', 'reboot'),
    { fault: 'tear', at: ['F'] },
  ],
  swept: { laterHours: [0, 0, 0, 26], replicas: [2, 1, 3] },
  phases: [
    { name: 'first save', begins: { kind: 'saveBegun', where: { save: 1 } } },
    { name: 'saved', begins: { kind: 'saveEnded', where: { save: 1 } } },
    { name: 'reading', begins: { kind: 'versionReading' } },
    { name: 'second save', begins: { kind: 'saveBegun', where: { save: 2 } } },
    { name: 'saved again', begins: { kind: 'saveEnded', where: { save: 2 } } },
  ],
  metrics: [
    metric('versionsMixed', 'Versions mixed in one read, at most'),
    metric('consistencyFrames', 'Frames to validate or update copies'),
    metric('versionsLive', 'Stored versions'),
    metric('recoveredState', 'Version found at the last read'),
    metric('readMs', 'Read time, with pauses', 'ms'),
    metric('transferMs', 'Read time, without pauses', 'ms'),
    metric('transferKBps', 'Read throughput (KB = 1,000 bytes)', 'KB/s'),
    metric('largestMoveBytes', 'Largest transfer per request', 'bytes'),
    metric('memoryAloneSeconds', 'Longest time that a version was only in memory', 's'),
    metric('collectedAfterHours', 'Time until garbage collection', 'h'),
    metric.statesReachable('Versions that can be found after a failure'),
  ],
  cuts: {
    target: 'F1',
    action: 'crash',
    restartMs: RESTART_MS,
    fromMs: FIRST_READ_MS,
    untilMs: SECOND_READ_MS,
    outcome: 'recoveredState',
    // The shortest file of two requests: what is longer has more of the same cuts.
    set: { cutAtMs: 0, laterHours: 0, fileKB: 30 },
  },
  figures: [
    referenceValue('largestMoveBytes', 29_768, 'bytes', {
      source: 'Amoeba 5, bullet.h: what one request moves, 20 Ethernet packets',
      tag: '[SRC]',
      calibrated: true,
      tolerancePercent: 0,
      headline: true,
    }),
    referenceValue('memoryAloneSeconds', 60, 's', {
      source: 'Amoeba 5, bullet.h: a sweep every 60 s',
      tag: '[SRC]',
      calibrated: true,
      when: { replyAfterDisk: 'off' },
      tolerancePercent: 5,
    }),
    referenceValue('collectedAfterHours', 24, 'h', {
      source: 'Amoeba 5, om.n: a time to live of 24, aged once an hour',
      tag: '[SRC]',
      calibrated: true,
      when: { laterHours: 26 },
      tolerancePercent: 5,
    }),
    referenceValue.derived('consistencyFrames', 0, '', {
      source: 'An immutable copy needs no validation',
    }),
  ],
  sweeps: [
    {
      id: 'size',
      title: 'When one read sees two versions',
      x: { switch: 'fileKB', values: [4, 12, 29, 30, 64, 128, 256] },
      lines: [{ switch: 'files', values: ['immutable', 'in-place'] }],
      metrics: ['versionsMixed', 'consistencyFrames'],
      seeds: 1,
      note: 'No measurement is known of what a read during a save returned. A file of the mean size, 12 KB, needs only one request, so even one that is overwritten is read whole.',
    },
  ],
  view: { stage },
  ...lesson,
})
