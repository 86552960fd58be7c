import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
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
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

const PACKETS = 'Cheriton and Zwaenepoel 1983, section 3.4'
const TABLE = 'Cheriton and Zwaenepoel 1983, Table 6-1'

export const pageRead = scenarioDocument({
  id: 'page-read',
  revision: 3,
  title: 'Page-level remote file access',
  subtitle: 'Segments and piggybacking',
  section: 'Communication',
  minutes: 4,
  pair: 'segments',
  asks: 'Why does it matter which packet carries the page?',
  from: 'S1: memory management and performance of the kernel. S2 Introduction ¶3: the remote disk. Citation: Cheriton et al. 1986.',
  switches: parameters,
  effects,
  byHand,
  network: { preset: 'eth3', metres: 200 },
  kernel: { dialect: 'v', options: bound('segments', 'grantCheck', 'headers') },
  hosts: [
    {
      name: 'W',
      role: 'diskless',
      metre: 50,
      processor: parameter('clock', { 8: 'sun8', 10: 'sun10' }),
    },
    {
      name: 'F',
      role: 'file-server',
      metre: 150,
      processor: parameter('clock', { 8: 'sun8', 10: 'sun10' }),
    },
  ],
  processes: [
    process.restarting('F.server', 'page-server', {
      args: { ...bound('pageBytes', 'segments', 'trespass', 'byHand'), trespassAt: 2 },
    }),
    process('W.client', 'page-client', {
      args: {
        server: { process: 'server' },
        direction: parameter('direction'),
        pages: 4,
        pageBytes: parameter('pageBytes'),
        thinkMicros: 2000,
        byHand: parameter('byHand'),
      },
    }),
  ],
  until: { quiescent: true },
  checks: ['segment-bounds', 'same-bytes', 'frames-per-page', 'requests-finish'],
  promisedWhen: {
    'segment-bounds': [is('grantCheck', 'on')],
    'frames-per-page': [is('grantCheck', 'on')],
  },
  tolerates: [{ fault: 'lose', highestRatePercent: 10 }],
  metrics: [
    metric('pageReadMs', 'Mean time of a successful read', 'ms'),
    metric('pageWriteMs', 'Mean time of a successful write', 'ms'),
    metric('framesPerPage', 'Frames per completed page'),
    metric('wireSharePercent', 'Share of time spent transmitting', '%'),
    metric('clientCpuMs', 'Client processor time per page', 'ms'),
    metric('serverCpuMs', 'Server processor time per page', 'ms'),
    metric('penaltyMs', 'Network penalty per page', 'ms'),
    metric('movesRefused', 'Transfers denied'),
    metric('retransmissions', 'Retransmitted requests, for all 4 pages'),
  ],
  figures: [
    referenceValue('pageReadMs', 5.56, 'ms', {
      source: TABLE,
      tag: 'F',
      headline: true,
      tolerancePercent: 8,
      note: 'Predicted from the costs of a local page and of a MoveTo.',
    }),
    referenceValue('pageWriteMs', 5.6, 'ms', {
      source: TABLE,
      tag: 'F',
      when: { direction: 'write' },
      tolerancePercent: 8,
    }),
    referenceValue('pageWriteMs', 8.1, 'ms', {
      source: 'Cheriton and Zwaenepoel 1983, section 6.1',
      tag: 'F',
      when: { segments: 'off', direction: 'write' },
      tolerancePercent: 8,
    }),
    referenceValue('pageReadMs', 8.1, 'ms', {
      source:
        'Cheriton and Zwaenepoel 1983, section 6.1, which times a write and calls a read similar',
      tag: 'D',
      when: { segments: 'off' },
      tolerancePercent: 8,
    }),
    referenceValue('framesPerPage', 2, '', {
      source: PACKETS,
      tag: 'F',
      tolerancePercent: 0,
    }),
    referenceValue('framesPerPage', 4, '', {
      source: PACKETS,
      tag: 'F',
      when: { segments: 'off' },
      tolerancePercent: 0,
    }),
    referenceValue('clientCpuMs', 2.5, 'ms', {
      source: TABLE,
      tag: 'F †',
      calibrated: true,
      tolerancePercent: 12,
      note: 'Includes the context switch after the pause between pages.',
    }),
    referenceValue('serverCpuMs', 3.28, 'ms', {
      source: TABLE,
      tag: 'F †',
      calibrated: true,
      tolerancePercent: 8,
    }),
  ],
  view: { wireTab: true, stage },
  ...lesson,
})
