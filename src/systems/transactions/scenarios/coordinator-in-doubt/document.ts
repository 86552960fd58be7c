import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import { is, isNot, metric, parameter } from '../../../../scenario/document/authoring/shorthand.ts'
import { type PlacedFault, scenarioDocument } from '../../../../scenario/document/document.ts'
import { COMMIT_PHASES, COMMIT_TOLERATES } from '../shared.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

/** Crash points, ms. The run has no randomness, so they are fixed. */
const POINTS = {
  sequential: {
    'first-vote': 154,
    'after-votes': 235,
    'after-force': 244,
    'after-one-decision': 249.5,
  },
  parallel: {
    'first-vote': 158,
    'after-votes': 180,
    'after-force': 190,
    'after-one-decision': 200,
  },
}
/** Between C and all others. */
const PARTITION_METRE = 90

function faultsAt(fanOut: string, point: string, at: number): readonly PlacedFault[] {
  const chosen = [is('fanOut', fanOut), is('crashPoint', point)]
  const again = { sum: [at, parameter('rebootMs')] }
  const crash = [...chosen, is('fault', 'crash')]
  const partition = [...chosen, is('fault', 'partition')]
  return [
    { timeMs: at, action: 'crash', target: 'C', when: crash },
    { timeMs: again, action: 'reboot', target: 'C', when: crash },
    { timeMs: at, action: 'cut', target: 'cable', amount: PARTITION_METRE, when: partition },
    { timeMs: again, action: 'heal', target: 'cable', when: partition },
  ]
}

const disk = { preset: 'constant', accessMs: 15 }
const participants = { processes: 'participant' }
const watchers = { processes: 'watcher' }

export const coordinatorInDoubt = scenarioDocument({
  id: 'coordinator-in-doubt',
  revision: 4,
  title: 'Blocking in two-phase commit',
  subtitle: 'The vote that blocks',
  section: 'Fault tolerance',
  minutes: 5,
  pair: 'participant',
  asks: 'Why can a dead coordinator freeze a healthy participant?',
  from: 'S2 Fault tolerance ¶4, ¶6: interrupted work, commit or abort. S2 Introduction ¶7.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 500 },
  kernel: { dialect: 'v', options: { aliens: 32 } },
  hosts: [
    { name: 'C', role: 'server', metre: 30, processor: 'camelot', buffers: 16, disk },
    { name: 'P', role: 'server', metre: 150, spacing: 70, count: 3, processor: 'camelot', disk },
    { name: 'A', role: 'workstation', metre: 400, processor: 'camelot' },
    { name: 'B', role: 'workstation', metre: 470, processor: 'camelot' },
  ],
  processes: [
    process('C.coordinator', 'commit-coordinator', {
      restarts: true,
      args: { participants, fanOut: parameter('fanOut') },
    }),
    process('C.client', 'transaction-client', {
      startMs: 50,
      args: { coordinator: { process: 'coordinator' }, participants },
    }),
    process('P.participant', 'commit-participant', {
      restarts: true,
      args: { participants, watchers },
    }),
    process('P.watcher', 'commit-watcher', {
      restarts: true,
      args: {
        coordinator: { process: 'coordinator' },
        participants,
        watchers,
        policy: parameter('participant'),
        impatienceMs: parameter('impatienceMs'),
      },
    }),
    ...(['A', 'B'] as const).map((host, i) => ({
      name: host === 'A' ? 'reader' : 'visitor',
      host,
      program: 'item-reader',
      startMs: 300 + 200 * i,
      args: { participant: { process: 'P2.participant' } },
    })),
  ],
  interventions: Object.entries(POINTS).flatMap(([fanOut, points]) =>
    Object.entries(points).flatMap(([point, at]) => faultsAt(fanOut, point, at)),
  ),
  // Bounds the run if the coordinator never returns.
  until: { quiescent: true, atMostMs: 120_000 },
  checks: [
    'one-decision',
    'commit-record-decides',
    'no-unilateral-abort',
    'in-doubt-holds-locks',
    'knower-frees',
    'transactions-terminate',
    'transaction-requests-finish',
  ],
  promisedWhen: {
    'one-decision': [isNot('participant', 'impatient')],
    'commit-record-decides': [isNot('participant', 'impatient')],
    'no-unilateral-abort': [isNot('participant', 'impatient')],
  },
  cuts: {
    target: 'C',
    action: 'crash',
    restartMs: 1000,
    outcome: 'decisionState',
    set: { crashPoint: 'never' },
  },
  swept: { fanOut: ['sequential', 'parallel'] },
  tolerates: COMMIT_TOLERATES,
  phases: COMMIT_PHASES,
  metrics: [
    metric('inDoubtMs', 'Longest time in doubt', 'ms'),
    metric('lockWaitMs', 'Longest wait for a lock', 'ms'),
    metric('decisionState', 'The coordinator’s decision'),
    metric('decisionsDiffering', 'Machines that decided differently'),
    metric('recoveryMessages', 'Recovery messages'),
  ],
  view: { stage, states: ['coordinator-states', 'states'] },
  ...lesson,
})
