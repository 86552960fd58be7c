import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  faultWhen,
  is,
  metric,
  NOT_BY_HAND,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type PlacedFault,
  scenarioDocument,
  type Term,
} from '../../../../scenario/document/document.ts'
import { COMMIT_PHASES, COMMIT_TOLERATES } from '../shared.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

/** P1 crashes just after it sends its vote: after the calls to each participant and one forced write. */
function crashAfterVote(fanOut: string, msPerParticipant: number): PlacedFault[] {
  const voted = (later: number): Term => ({
    sum: [
      55.5 + later,
      { product: [msPerParticipant, parameter('participants')] },
      { product: [1, parameter('forceMs')] },
    ],
  })
  const when = [is('happens', 'participant-crashes'), is('fanOut', fanOut), NOT_BY_HAND]
  return [
    { timeMs: voted(0), action: 'crash', target: 'P1', when },
    { timeMs: voted(1000), action: 'reboot', target: 'P1', when },
  ]
}

/** The table gives requests and log forces for each subordinate. We derive the totals, with two messages for a request. */
const exact = { tag: 'D', tolerancePercent: 0 } as const
const TABLE = 'Haskin et al. 1988, Table I, presumed abort'

/** A program's argument, which has its faulty value only in that variant. */
function byFlaw(flaw: string, correct: string, faulty: string) {
  const usual = {
    none: correct,
    'early-commit': correct,
    'early-vote': correct,
    impatient: correct,
  }
  return parameter('flaw', { ...usual, [flaw]: faulty })
}

const COORDINATOR_HOST = {
  role: 'server',
  processor: 'sun10',
  buffers: 16,
  disk: { preset: 'constant', accessMs: parameter('forceMs') },
} as const
const COORDINATOR = {
  restarts: true,
  args: {
    participants: { processes: 'participant' },
    transport: parameter('transport'),
    group: { process: 'sites' },
    fanOut: parameter('fanOut'),
    tell: byFlaw('early-commit', 'after-force', 'before-force'),
  },
}
const HAS_D = [is('coordinators', 2)]
const CHECKS = [
  'one-decision',
  'commit-after-prepared',
  'commit-record-decides',
  'no-unilateral-abort',
  'in-doubt-holds-locks',
  'transactions-terminate',
  'transaction-requests-finish',
]

export const twoPhaseCommit = scenarioDocument({
  id: 'two-phase-commit',
  revision: 3,
  title: 'Two-phase commit',
  subtitle: 'All of us or none',
  section: 'Fault tolerance',
  minutes: 6,
  asks: 'How do several machines make one decision?',
  from: 'S2 Fault tolerance ¶5–6, ¶9: atomic transactions as a distributed service. S1: votes collected from a group.',
  switches: parameters,
  effects,
  byHand,
  constraints: [
    {
      left: { sum: [parameter('noVotes'), parameter('readOnly')] },
      is: '<=',
      right: parameter('participants'),
      says: 'A participant either votes no or only reads: together there cannot be more of them than participants.',
    },
  ],
  network: { preset: 'eth10', metres: 500 },
  // Each whole transaction takes three descriptors for a second, and a sandbox runs many in that time.
  kernel: { dialect: 'v', options: { aliens: parameter('coordinators', { 1: 32, 2: 128 }) } },
  hosts: [
    { name: 'C', metre: 30, ...COORDINATOR_HOST },
    { name: 'D', metre: 70, ...COORDINATOR_HOST, when: HAS_D },
    {
      name: 'P',
      role: 'server',
      metre: 110,
      spacing: 50,
      count: parameter('participants'),
      processor: 'sun10',
      disk: { preset: 'constant', accessMs: parameter('forceMs') },
    },
  ],
  groups: [{ name: 'sites', number: 6 }],
  processes: [
    process('C.coordinator', 'commit-coordinator', COORDINATOR),
    process('C.client', 'transaction-client', {
      startMs: 50,
      args: {
        coordinator: { process: 'coordinator' },
        participants: { processes: 'participant' },
        readOnly: parameter('readOnly'),
        byHand: parameter('byHand'),
      },
    }),
    {
      name: 'other',
      host: 'C',
      count: parameter('happens', {
        nothing: 0,
        'participant-crashes': 0,
        'vote-lost': 0,
        deadlock: 1,
      }),
      program: 'transaction-client',
      startMs: 50,
      args: {
        coordinator: { process: 'coordinator' },
        participants: { processes: 'participant' },
        readOnly: parameter('readOnly'),
        order: 'last-to-first',
        value: 8,
        byHand: parameter('byHand'),
      },
    },
    process('D.coordinator', 'commit-coordinator', { ...COORDINATOR, when: HAS_D }),
    process('D.client', 'transaction-client', {
      when: HAS_D,
      args: {
        coordinator: { process: 'coordinator' },
        participants: { processes: 'participant' },
        idle: 'on',
        byHand: parameter('byHand'),
      },
    }),
    process('P.participant', 'commit-participant', {
      restarts: true,
      args: {
        participants: { processes: 'participant' },
        watchers: { processes: 'watcher' },
        transport: parameter('transport'),
        group: { process: 'sites' },
        noVotes: parameter('noVotes'),
        idleRounds: 5,
        vote: byFlaw('early-vote', 'after-force', 'before-force'),
      },
    }),
    process('P.watcher', 'commit-watcher', {
      restarts: true,
      args: {
        coordinator: { process: 'C.coordinator' },
        participants: { processes: 'participant' },
        watchers: { processes: 'watcher' },
        // A user needs time between the operations of a transaction.
        patienceMs: parameter('byHand', { off: 100, on: 500 }),
        staggerMs: parameter('staggerMs'),
        policy: byFlaw('impatient', 'patient', 'impatient'),
      },
    }),
  ],
  interventions: [
    ...crashAfterVote('sequential', 2.31),
    ...crashAfterVote('parallel', 3.06),
    faultWhen('lose', 'C.coordinator/send1/REPLY.1', 0, [
      is('happens', 'vote-lost'),
      is('fanOut', 'sequential'),
      NOT_BY_HAND,
    ]),
    {
      timeMs: 0,
      action: 'lose',
      // Each parallel call is made by a thread.
      target: 'C.coordinator*/send1/REPLY.1',
      when: [is('happens', 'vote-lost'), is('fanOut', 'parallel'), NOT_BY_HAND],
    },
  ],
  // A transaction of D may wait for ever for a lock that one of C holds.
  until: { quiescent: true, atMostMs: 10_000, when: HAS_D },
  checks: CHECKS,
  promisedWhen: Object.fromEntries(CHECKS.map((id) => [id, [is('flaw', 'none')]])),
  cuts: {
    target: 'P1',
    action: 'crash',
    restartMs: 1000,
    outcome: 'participantState',
    states: {
      'no-value': 'never joined the transaction',
      nothing: 'lost its work before voting',
    },
    set: { happens: 'nothing' },
  },
  swept: { fanOut: ['sequential', 'parallel'] },
  tolerates: COMMIT_TOLERATES,
  phases: [...COMMIT_PHASES, { name: 'acknowledged', begins: { kind: 'forgotten' } }],
  metrics: [
    metric('messagesSent', 'Protocol messages'),
    metric('forcedWrites', 'Forced writes'),
    metric('commitMs', 'Time from PREPARE to the commit point', 'ms'),
    metric('participantState', 'State of the participants'),
    metric('decisionsDiffering', 'Machines that decided differently'),
  ],
  figures: [
    referenceValue('messagesSent', 12, '', {
      source: `${TABLE}: 4N messages, N = 3`,
      ...exact,
      headline: true,
      note: 'Per participant: prepare, vote, decision, acknowledgement.',
    }),
    referenceValue('forcedWrites', 7, '', {
      source: `${TABLE}: 1 at the coordinator and 2 at each participant, N = 3`,
      ...exact,
    }),
    referenceValue('messagesSent', 2, '', {
      source: `${TABLE}: PREPARE and its vote for a read-only participant`,
      ...exact,
      when: { participants: 1, readOnly: 1 },
    }),
    referenceValue('messagesSent', 8, '', {
      source: 'PREPARE and COMMIT are multicast: 2 + 2N frames, N = 3',
      tag: 'D',
      tolerancePercent: 0,
      when: { transport: 'group' },
    }),
  ],
  view: { stage, states: ['coordinator-states', 'states'] },
  ...lesson,
})
