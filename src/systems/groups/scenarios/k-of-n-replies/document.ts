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

const noLoss = { lossPercent: 0 }

export const kOfNReplies = scenarioDocument({
  id: 'k-of-n-replies',
  revision: 4,
  title: 'Multicast reliability: k of n replies',
  subtitle: 'Waiting for zero, one, k or all',
  section: 'Process groups',
  minutes: 5,
  asks: 'How can an application make a best-effort multicast as reliable as it needs?',
  from: 'S1: group interprocess communication, and experience with applications of it.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 500, lossPercent: parameter('lossPercent') },
  kernel: { dialect: 'v', options: { alienRetentionMs: 5000 } },
  hosts: [
    { name: 'A', role: 'workstation', metre: 20, processor: 'sun10', buffers: 32 },
    {
      name: 'R',
      role: 'server',
      metre: 60,
      spacing: 20,
      count: parameter('members'),
      processor: 'sun10',
    },
  ],
  groups: [{ name: 'replicas', number: 1 }],
  processes: [
    process('R.replica', 'replica', {
      args: {
        group: { process: 'replicas' },
        serviceMicros: 500,
        spreadMs: 5,
        resend: parameter('resend'),
        clockSpreadMs: parameter('about', { counter: 0, time: 50 }),
      },
    }),
    process('A.echo', 'echo', {
      args: { group: { process: 'replicas' } },
      count: parameter('class', { 0: 1, 1: 0, k: 0, all: 0 }),
    }),
    process('A.client', 'updater', {
      args: {
        group: { process: 'replicas' },
        members: { processes: 'replica' },
        sureOf: parameter('class'),
        ...bound('about', 'k', 'deadlineMs', 'counts'),
        rounds: 3,
        updates: 4,
        periodMs: parameter('updatePeriodMs'),
      },
      startMs: 2,
    }),
  ],
  until: { quiescent: true },
  checks: [
    'k-distinct',
    'counts-each-once',
    'quiet-after-first-reply',
    'waits-its-time',
    'member-at-most-once',
    'late-reply-discarded',
    'queries-finish',
  ],
  promisedWhen: {
    'k-distinct': [is('counts', 'members')],
    'counts-each-once': [is('resend', 'idempotent')],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 30 },
    ...tolerated('crash', 'duplicate', 'delay', 'cut'),
  ],
  phases: [
    { name: 'update sent', begins: { kind: 'sendOpen' } },
    { name: 'update applied', begins: { kind: 'executed' } },
    { name: 'replica replies', begins: { kind: 'replied' } },
    { name: 'first reply received', begins: { kind: 'sendClose' } },
    { name: 'next reply received', begins: { kind: 'gotReply' } },
  ],
  metrics: [
    metric('repliesCollected', 'Replies collected per update'),
    metric('framesPerQuery', 'Frames per update'),
    metric('kReachedMs', 'Time to k replies for the first update', 'ms'),
    metric('timeouts', 'GetReply timeouts'),
    metric('duplicateUpdates', 'Repeated applications of updates'),
    metric('memberState', 'Lowest replica counter'),
    metric('clockErrorMs', 'Clock error after synchronisation', 'ms'),
    metric('outcomeState', 'Result of the last update'),
  ],
  figures: [
    referenceValue.derived('framesPerQuery', 9, '', {
      source: 'Counted: one SEND and eight REPLYs, however few the client waits for',
      when: { ...noLoss, class: 'k' },
    }),
    referenceValue.derived('framesPerQuery', 1, '', {
      source: 'One multicast, with no reply and no retransmission',
      when: { class: '0' },
    }),
    referenceValue.derived('repliesCollected', 8, '', {
      source: 'Without loss all eight replicas reply',
      when: { ...noLoss, class: 'all' },
    }),
    referenceValue.derived('framesPerQuery', 9, '', {
      source: 'Counted: asking eight clocks for the time takes no more frames than an update',
      when: { ...noLoss, about: 'time' },
    }),
  ],
  view: {
    wireTab: true,
    stage: replicaStage([
      { state: 'Needs' },
      { state: 'Counted', as: 'cells', room: 3, vacant: false },
    ]),
  },
  ...lesson,
})
