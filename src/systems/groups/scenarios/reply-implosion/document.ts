import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const lost = (value: number, members: number, rest: object = {}) =>
  referenceValue('repliesLostPercent', value, '%', {
    source: 'Our separate, simpler simulation that drains one frame every 0.5 ms',
    tag: 'S',
    when: { members, ...rest },
  })
const drains = (value: number, members: number) =>
  referenceValue('wireDrainMs', value, 'ms', {
    source: 'Our separate simulation of 64-byte replies that are all ready at once',
    tag: 'S',
    when: { members },
  })

export const replyImplosion = scenarioDocument({
  id: 'reply-implosion',
  revision: 5,
  title: 'Reply implosion',
  subtitle: 'Receive buffer overflow',
  section: 'Process groups',
  minutes: 4,
  pair: 'jitter',
  asks: 'The network delivers every reply, so why are half of them lost?',
  from: 'S1: implementation and performance of process groups.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 500 },
  kernel: {
    dialect: 'v',
    options: { replyJitter: parameter('jitter'), replyJitterMs: parameter('replyJitterMs') },
  },
  hosts: [
    {
      name: 'A',
      role: 'workstation',
      metre: 10,
      processor: 'sun10',
      buffers: parameter('nicBuffers'),
      options: { drainMicros: parameter('drainMicros') },
    },
    {
      name: 'M',
      role: 'server',
      metre: 20,
      spacing: 5,
      count: parameter('members'),
      processor: 'sun10',
    },
  ],
  groups: [{ name: 'servers', number: 1 }],
  processes: [
    process('M.member', 'member', { args: { group: { process: 'servers' } } }),
    process('A.client', 'asker', {
      args: { group: { process: 'servers' }, replies: parameter('members'), timeoutMs: 100 },
      startMs: 2,
    }),
  ],
  until: { quiescent: true },
  checks: [
    'buffer-bound',
    'lost-is-unheard',
    'member-at-most-once',
    'quiet-after-first-reply',
    'queries-finish',
  ],
  tolerates: [
    { fault: 'lose', highestRatePercent: 30 },
    ...tolerated('crash', 'duplicate', 'delay', 'cut'),
  ],
  phases: [
    { name: 'query sent', begins: { kind: 'sendOpen' } },
    { name: 'members reply', begins: { kind: 'replied' } },
    { name: 'buffer filled', begins: { kind: 'accepted', where: { receiver: 'A' } } },
    { name: 'no buffer free', begins: { kind: 'overrun' } },
    { name: 'Send complete', begins: { kind: 'sendClose' } },
  ],
  metrics: [
    metric('repliesLost', 'Replies lost at the interface'),
    metric('repliesLostPercent', 'Share of replies lost to overruns', '%'),
    metric('wireDrainMs', 'Time to transmit all replies', 'ms'),
    metric('bufferPeak', 'Peak buffer use'),
    metric('firstReplyMs', 'Time to the first reply', 'ms'),
    metric('kthReplyMs', 'Time to the k-th reply', 'ms'),
    metric('allRepliesMs', 'Time to the last reply received', 'ms'),
  ],
  figures: [
    lost(44, 4),
    lost(55, 8),
    lost(60, 16),
    lost(63, 32),
    lost(17, 16, { jitter: 'on' }),
    lost(23, 16, { nicBuffers: 8 }),
    { ...lost(0, 16, { nicBuffers: 32 }), tag: 'D', source: 'As many buffers as replies' },
    drains(0.5, 4),
    drains(3.1, 16),
    drains(16.7, 64),
  ],
  sweeps: [
    {
      id: 'waiting-time',
      title: 'Reply latency versus group size',
      x: { switch: 'members', values: [4, 8, 16, 24, 32, 48, 64] },
      lines: [
        {
          switch: 'nicBuffers',
          values: [2, 8, 32],
          names: ['2 buffers', '8 buffers', '32 buffers'],
        },
        { switch: 'jitter', values: ['off', 'on'], names: ['no jitter', 'jitter'] },
      ],
      metrics: ['firstReplyMs', 'kthReplyMs', 'allRepliesMs'],
      seeds: 10,
      note: 'We have no published timing for a group Send, so compare shapes only. Lost replies are not counted; k is 4.',
    },
  ],
  view: { wireTab: true, stage },
  ...lesson,
})
