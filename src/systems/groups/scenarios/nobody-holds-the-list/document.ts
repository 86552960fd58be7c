import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  is,
  metric,
  NOT_BY_HAND,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

const machine = {
  role: 'workstation',
  processor: 'sun10',
  // A user can start many members, and the loss of their simultaneous replies has a lesson of its own.
  options: { overrun: parameter('processes', { lesson: 'lost', started: 'kept' }) },
}
const joining = { founder: { process: 'founder' }, ...bound('byHand') }
const after = (off: number) => parameter('byHand', { off, on: 0 })

const OF_LESSON = is('processes', 'lesson')

const LESSON_PROCESSES = [
  process('A.founder', 'founder', {
    user: 'ann',
    args: bound('group', 'place', 'list', 'byHand'),
  }),
  {
    name: 'worker',
    host: 'B',
    count: 2,
    program: 'joiner',
    user: 'ann',
    args: joining,
    startMs: after(700),
  },
  process('C.helper', 'joiner', {
    user: 'ann',
    args: { ...joining, rate: parameter('joinRate') },
    startMs: after(800),
  }),
  process('C.guest', 'joiner', { user: 'bob', args: joining, startMs: after(900) }),
  process('D.founder2', 'founder', {
    user: 'bob',
    args: { group: 'open', ...bound('byHand') },
    startMs: after(1000),
  }),
]

/** By then, the probes of A's first process have gone unanswered, and it has created the group. */
const CREATED_MS = 220

const launcher = (host: string, user: string, first: string, startMs: number) =>
  process(`${host}.launcher`, 'launcher', {
    user,
    startMs,
    args: { first, ...bound('group') },
    when: [is('processes', 'started')],
  })

export const nobodyHoldsTheList = scenarioDocument({
  id: 'nobody-holds-the-list',
  revision: 6,
  title: 'Group membership',
  subtitle: 'Joining and leaving without a central list',
  section: 'Process groups',
  minutes: 4,
  asks: 'Where is the membership of a group kept?',
  from: 'S1: logical groups such as file servers, a job or a computation; process groups and process management.',
  switches: parameters,
  effects,
  byHand: { ...byHand, readyMs: CREATED_MS + 30 },
  network: { preset: 'eth10', metres: 500 },
  kernel: {
    dialect: 'v',
    options: {
      groupNumbers: parameter('numbers'),
      groupUsers: parameter('users'),
      groupDead: parameter('ended'),
    },
  },
  hosts: [
    { name: 'A', metre: 50, ...machine },
    { name: 'B', metre: 150, ...machine },
    { name: 'C', metre: 250, ...machine },
    { name: 'D', metre: 400, ...machine },
  ],
  processes: [
    ...LESSON_PROCESSES.map((each) => ({ ...each, when: [OF_LESSON] })),
    process('D.sender', 'group-sender', {
      user: 'ann',
      args: { founder: { process: 'founder' } },
      startMs: 850,
      when: [OF_LESSON, is('sender', 'yes')],
    }),
    launcher('A', 'ann', 'creator', 0),
    launcher('B', 'ann', 'member', CREATED_MS),
    launcher('C', 'ann', 'none', 0),
    launcher('D', 'bob', 'outsider', 0),
  ],
  interventions: [
    {
      timeMs: 1300,
      action: 'destroy',
      target: 'C.helper',
      when: [is('ended', 'kept'), NOT_BY_HAND, OF_LESSON],
    },
    { time: 1_400_000_000, action: 'crash', target: 'B', when: [NOT_BY_HAND] },
  ],
  until: { quiescent: true },
  checks: ['union-is-truth', 'same-user', 'joins-finish'],
  promisedWhen: {
    'same-user': [is('users', 'checked')],
    'union-is-truth': [is('ended', 'removed')],
  },
  tolerates: [
    { fault: 'crash' },
    { fault: 'lose', highestRatePercent: 5 },
    ...tolerated('delay', 'duplicate', 'cut'),
  ],
  phases: [
    { name: 'member joined', begins: { kind: 'joined' } },
    { name: 'join refused', begins: { kind: 'joinRefused' } },
    { name: 'asked', begins: { kind: 'sendOpen' } },
    { name: 'answered', begins: { kind: 'replied' } },
    { name: 'left', begins: { kind: 'left' } },
  ],
  metrics: [
    metric('membershipFrames', 'Probes and answers (since the first crash, if any)'),
    metric('groupsPerId', 'Groups sharing one identifier'),
    metric('deniedJoins', 'Joins refused to a guest of another user'),
    metric('staleListEntries', 'Stale entries in the founder’s list'),
    metric('framesSent', 'Frames sent'),
  ],
  figures: [
    referenceValue('membershipFrames', 0, '', {
      source: 'As recalled: each kernel knows only its own members, so a crash needs no messages',
      tag: 'D',
      tolerancePercent: 0,
      note: 'Exact. We have no published cost for membership.',
    }),
    referenceValue.derived('staleListEntries', 2, '', {
      source: 'Two members crash with their host, and the founder is not notified',
    }),
  ],
  view: { wireTab: true, stage },
  ...lesson,
})
