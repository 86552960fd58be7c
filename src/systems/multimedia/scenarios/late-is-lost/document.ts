import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  atLeast,
  bound,
  is,
  metric,
  parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'

const STREAM = bound('frames', 'delivery', 'compressionRatio', 'keyframeEvery')
const HOST = { role: 'workstation', processor: 'survey', buffers: 16 }
/** A file that no network can carry in time, sent for as long as the film lasts. */
const LOAD = { fileKB: 1_000_000, periods: parameter('frames'), periodMs: 40 }

export const lateIsLost = scenarioDocument({
  id: 'late-is-lost',
  revision: 2,
  title: 'Real-time voice and video',
  subtitle: 'Speech will not wait',
  section: 'Wide area and future',
  minutes: 6,
  pair: 'delivery',
  asks: 'Is reliable delivery always better?',
  from: 'S2 Future ¶4, ¶7: cameras, multiprocessor workstations, compression, and system support for real-time video and voice.',
  switches: parameters,
  effects,
  network: {
    preset: parameter('network'),
    metres: 300,
    lossPercent: parameter('lossPercent'),
    options: { synchronousMs: 0.5 },
  },
  kernel: {
    dialect: 'v',
    options: { hardwareMicros: 0, schedulingMicros: 20, protocolMicros: 20 },
  },
  hosts: [
    { ...HOST, name: 'A', label: 'camera', metre: 10 },
    {
      ...HOST,
      name: 'B',
      label: 'viewer',
      metre: 60,
      processors: parameter('processors'),
      options: { timeSliceMs: 200 },
    },
    { ...HOST, name: 'S', label: 'bulk sender', count: parameter('bulk'), metre: 100, spacing: 20 },
    {
      ...HOST,
      name: 'R',
      label: 'bulk receiver',
      count: parameter('bulk'),
      metre: 200,
      spacing: 20,
    },
  ],
  processes: [
    process('B.player', 'media-player', {
      args: { ...STREAM, ...bound('playoutMs', 'realTimeClass') },
    }),
    process('A.camera', 'media-camera', {
      args: { ...STREAM, ...bound('frameKB'), player: { process: 'player' } },
    }),
    process('B.compiler', 'batch-load', {
      startMs: 10,
      args: bound('frames'),
      when: [is('compilation', 'on')],
    }),
    process('R.receiver', 'bulk-receiver', { when: [atLeast('bulk', 1)] }),
    process('S.sender', 'bulk-sender', {
      startMs: 100,
      args: { overlap: 'on', protocolMicros: 100, ...LOAD },
      when: [atLeast('bulk', 1)],
    }),
  ],
  until: { quiescent: true },
  checks: ['on-time-or-never', 'real-time-first', 'token-gap', 'playout-advances'],
  tolerates: [{ fault: 'lose', highestRatePercent: 10 }, ...tolerated('duplicate', 'delay')],
  metrics: [
    metric('lateBlocksPercent', 'Late or missing frames', '%'),
    metric('gapMaxMs', 'Longest gap', 'ms'),
    metric('jitterP95Ms', 'Jitter, 95th percentile', 'ms'),
    metric('framesSpoiled', 'Frames spoiled'),
    metric('retransmissions', 'Retransmissions'),
  ],
  view: { wireTab: true, figure: 'playout' },
  ...lesson,
})
