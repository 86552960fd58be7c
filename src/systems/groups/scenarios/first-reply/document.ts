import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { replicaStage } from '../shared.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'

export const UPDATES = 20

export const firstReply = scenarioDocument({
  id: 'first-reply',
  revision: 4,
  title: 'Group Send and the first reply',
  subtitle: 'Best-effort delivery',
  section: 'Process groups',
  minutes: 5,
  asks: 'When a group Send succeeds, which members have received the message?',
  from: 'S1: operations on process groups, and group interprocess communication.',
  switches: parameters,
  effects,
  byHand,
  network: { preset: 'eth10', metres: 500, lossPercent: parameter('lossPercent') },
  kernel: {
    dialect: 'v',
    options: {
      ...bound('retransmitMs', 'lateReplies'),
      duplicateTable: parameter('duplicates'),
      // Filter entries must outlive the longest series of retransmissions.
      alienRetentionMs: 5000,
    },
  },
  hosts: [
    { name: 'A', role: 'workstation', metre: 20, processor: 'sun10', buffers: 32 },
    {
      name: 'S',
      role: 'file-server',
      metre: 60,
      spacing: 20,
      count: parameter('members'),
      processor: 'sun10',
    },
  ],
  groups: [{ name: 'file-servers', number: 1 }],
  processes: [
    process('S.server', 'replica', {
      restarts: true,
      restartsWhen: [is('byHand', 'on'), is('restart', 'on')],
      args: {
        group: { process: 'file-servers' },
        spreadMs: parameter('serviceSpreadMs'),
        resend: 'not',
      },
    }),
    process('A.client', 'updater', {
      args: {
        group: { process: 'file-servers' },
        members: { processes: 'server' },
        sureOf: '1',
        updates: parameter('byHand', { off: UPDATES, on: 0 }),
        periodMs: parameter('nextSendMs'),
      },
      startMs: 2,
    }),
  ],
  until: { quiescent: true },
  checks: [
    'quiet-after-first-reply',
    'late-reply-discarded',
    'member-at-most-once',
    'members-only',
    'one-outstanding',
    'queries-finish',
    'ok-means-applied',
  ],
  promisedWhen: {
    'late-reply-discarded': [is('lateReplies', 'discarded')],
    'ok-means-applied': [is('lateReplies', 'discarded')],
    'member-at-most-once': [is('duplicates', 'volatile')],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 40 },
    ...tolerated('crash', 'duplicate', 'delay', 'cut'),
  ],
  phases: [
    { name: 'update sent', begins: { kind: 'sendOpen' } },
    { name: 'update applied', begins: { kind: 'executed' } },
    { name: 'member replies', begins: { kind: 'replied' } },
    { name: 'first reply received', begins: { kind: 'sendClose' } },
    { name: 'reply queued', begins: { kind: 'replyQueued' } },
  ],
  metrics: [
    metric('firstReplyMs', 'Mean time of the Sends that succeed', 'ms'),
    metric('membersMissedPercent', 'Updates missed by running replicas', '%'),
    metric('retransmissions', 'Retransmissions'),
    metric('repliesDiscarded', 'Replies discarded'),
    metric('memberState', 'Lowest replica counter'),
  ],
  figures: [
    referenceValue('membersMissedPercent', 20, '%', {
      source:
        'A replica misses an update with the loss probability, since the first reply stops retransmission',
      tag: 'D',
      tolerancePercent: 40,
      note: 'Binomial: 12 to 28 of 100 deliveries in 95% of runs.',
    }),
    referenceValue.derived('membersMissedPercent', 0, '%', {
      source: 'Without loss every member receives the multicast',
      when: { lossPercent: 0 },
    }),
    referenceValue.derived('memberState', UPDATES, '', {
      source: 'Without loss every replica counts every update',
      when: { lossPercent: 0 },
    }),
  ],
  view: {
    wireTab: true,
    stage: replicaStage([{ state: 'Counted', as: 'cells', label: 'first ACK' }]),
  },
  ...lesson,
})
