import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  atLeast,
  below,
  bound,
  faultWhen,
  is,
  isNot,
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
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

const kilobytes = parameter('addressSpaceKB')
/** When the owner returns, and the copy time per KB without pauses. */
const BACK_MS = 300
const MS_PER_KB = 3.362
/** A time relative to the end of the first round. */
const afterFirstRound = (...later: readonly Term[]): Term => ({
  sum: [
    BACK_MS + 25,
    { product: [MS_PER_KB, parameter('addressSpaceKB')] },
    { product: [1 / 8, parameter('pauseMs'), parameter('addressSpaceKB')] },
    ...later,
  ],
})
const THEORY = 'Theimer, Lantz and Cheriton 1985'
/** Drops a reply twice just before the freeze, so that the third attempt reaches the destination. */
const answerLost: readonly PlacedFault[] = ['REPLY.1', 'REPLY.2'].flatMap((packet) => {
  const target = `C.client/send*/${packet}`
  const lost = is('happens', 'answer-lost')
  const few = afterFirstRound(-25, { product: [0.75, parameter('addressSpaceKB')] })
  return [
    { timeMs: few, action: 'lose', target, when: [lost, below('addressSpaceKB', 448)] },
    faultWhen('lose', target, afterFirstRound(290), [lost, atLeast('addressSpaceKB', 448)]),
  ]
})

/** Drops every transmission of the handover request or its reply. */
const handOverLost = (packet: string, ...values: readonly string[]): readonly PlacedFault[] =>
  values.flatMap((value) =>
    [1, 2, 3, 4, 5, 6].map((copy) =>
      faultWhen('lose', `Old.mover/send3/${packet}.${copy}`, BACK_MS, [is('happens', value)]),
    ),
  )
/** A time relative to the end of stop-and-copy. */
const afterOnlyCopy = (later: number): Term => ({
  sum: [BACK_MS + later, { product: [MS_PER_KB, parameter('addressSpaceKB')] }],
})
/** New crashes after taking over, before Old asks, and then reboots. */
const diesInDoubt: readonly PlacedFault[] = (['crash', 'reboot'] as const).flatMap((action, i) => {
  const when = [is('happens', 'dies-in-doubt')]
  const fault = { action, target: 'New' } as const
  return [
    {
      ...fault,
      timeMs: afterFirstRound(570 + 1500 * i),
      when: [...when, is('method', 'pre-copy')],
    },
    {
      ...fault,
      timeMs: afterOnlyCopy(220 + 1500 * i),
      when: [...when, is('method', 'freeze-and-copy')],
    },
  ]
})
const faults: readonly PlacedFault[] = [
  faultWhen('crash', 'New', afterFirstRound(75), [is('happens', 'new-dies')]),
  faultWhen('lose', 'New.taker/here*/HERE.1', BACK_MS, [is('happens', 'here-lost')]),
  ...answerLost,
  faultWhen('crash', 'Old', afterFirstRound(900), [is('happens', 'old-dies')]),
  ...handOverLost('REPLY', 'word-lost', 'dies-in-doubt'),
  ...handOverLost('SEND', 'call-lost'),
  ...diesInDoubt,
]
const METHOD = bound(
  'method',
  'roundsMax',
  'pauseMs',
  'rest',
  'oldCopy',
  'inDoubt',
  'answers',
  'returns',
)
const RETURNS = [is('byHand', 'on'), is('returns', 'on')]
const forwarder = (host: string, to: string) =>
  process.restarting(`${host}.forwarder`, 'forwarder', {
    args: {
      taker: { process: `${to}.taker` },
      room: { process: `${to}.room` },
      kilobytes,
      ...METHOD,
    },
    when: RETURNS,
  })
const asks = is('inDoubt', 'asks')

export const processMigration = scenarioDocument({
  id: 'process-migration',
  revision: 9,
  title: 'Process migration',
  subtitle: 'Move without a blink',
  section: 'Parallelism',
  minutes: 6,
  pair: 'method',
  asks: 'How can a running program change machines with a pause of milliseconds?',
  from: 'S1: memory and process management, transparent boundaries. S2 Parallelism ¶7: processors allotted as needed.',
  switches: parameters,
  effects,
  byHand,
  network: { preset: 'eth10', metres: 300 },
  kernel: {
    dialect: 'v',
    options: { liveness: parameter('replyPending', { on: 'reply-pending', off: 'bare-timeout' }) },
  },
  hosts: [
    { name: 'C', role: 'workstation', metre: 30, processor: 'sun10', buffers: 32 },
    { name: 'Old', role: 'workstation', metre: 130, processor: 'sun10', buffers: 32 },
    { name: 'New', role: 'workstation', metre: 240, processor: 'sun10', buffers: 32 },
  ],
  processes: [
    process('Old.mover', 'mover', {
      args: {
        taker: { process: 'New.taker' },
        room: { process: 'New.room' },
        kilobytes,
        ...bound('workingSetKB', 'dirtyKBps'),
        workMs: parameter('returns', { off: 2000, on: 8000 }),
        ...METHOD,
        leansOn: { processes: 'server' },
      },
    }),
    {
      name: 'server',
      host: 'Old',
      count: parameter('leans', { no: 0, yes: 1 }),
      program: 'old-server',
      restarts: true,
    },
    process('Old.owner', 'returning-owner', {
      args: { home: { process: 'Old.mover' }, afterMs: BACK_MS, ...bound('byHand') },
    }),
    process.restarting('New.taker', 'taker', {
      args: { rooms: { processes: 'room' }, kilobytes },
    }),
    process.restarting('New.room', 'room'),
    process('C.client', 'steady-client', {
      args: {
        home: { process: 'Old.mover' },
        kilobytes,
        workMs: 2000,
        everyMs: 40,
        ...bound('byHand'),
      },
    }),
    process.restarting('Old.taker', 'taker', {
      args: { rooms: { processes: 'room' }, kilobytes },
      when: RETURNS,
    }),
    process.restarting('Old.room', 'room', { when: RETURNS }),
    forwarder('Old', 'New'),
    forwarder('New', 'Old'),
  ],
  interventions: faults.map((each) => ({ ...each, when: [...(each.when ?? []), NOT_BY_HAND] })),
  until: { quiescent: true, atMostMs: 60_000 },
  checks: [
    'one-copy-runs',
    'program-kept',
    'same-memory',
    'counted-in-order',
    'executed-at-most-once',
    'migration-finishes',
  ],
  promisedWhen: {
    'one-copy-runs': [is('oldCopy', 'deleted'), isNot('inDoubt', 'goes-on')],
    // Two copies send with the same identifiers.
    'own-packets': [is('oldCopy', 'deleted'), isNot('inDoubt', 'goes-on')],
    'program-kept': [asks],
    'same-memory': [is('rest', 'copied')],
    'counted-in-order': [
      is('rest', 'copied'),
      is('oldCopy', 'deleted'),
      is('replyPending', 'on'),
      asks,
      is('answers', 'move'),
    ],
    'executed-at-most-once': [
      is('oldCopy', 'deleted'),
      asks,
      is('answers', 'move'),
      // A server that stays on Old loses its duplicate filter if Old restarts.
      is('leans', 'no'),
    ],
  },
  tolerates: [
    // A Send survives five losses.
    { fault: 'lose', highestRatePercent: 5, most: 5 },
    { fault: 'duplicate' },
    { fault: 'crash', at: ['New'] },
  ],
  swept: {
    addressSpaceKB: [64, 64, 256],
    workingSetKB: [32, 64],
    leans: ['no', 'yes'],
    happens: ['nothing', 'nothing', 'word-lost', 'call-lost'],
  },
  phases: [
    { name: 'asked', begins: { kind: 'sendOpen', entity: 'Old.owner/send1' } },
    { name: 'copying', begins: { kind: 'migrationBegun' } },
    { name: 'frozen', begins: { kind: 'guestFrozen' } },
    { name: 'in doubt', begins: { kind: 'moveInDoubt' } },
    { name: 'thawed', begins: { kind: 'guestThawed' } },
    { name: 'ended', begins: { kind: 'migrationEnded' } },
  ],
  metrics: [
    metric('freezeMs', 'Freeze time', 'ms'),
    metric('finalCopyMs', 'Final copy time', 'ms'),
    metric('copySeconds', 'Time to copy the address space', 's'),
    metric('precopyRounds', 'Pre-copy rounds'),
    metric('copiedKB', 'Total copied', 'KB'),
    metric('sendDelayMs', 'Longest client response time', 'ms'),
    metric('rebindFrames', 'Rebinding frames'),
    metric('runningCopyState', 'Final location'),
  ],
  figures: [
    referenceValue('copySeconds', 3, 's', {
      source: `${THEORY}: copying an address space, a megabyte`,
      tag: 'M',
      headline: true,
      when: { addressSpaceKB: 1024, method: 'freeze-and-copy' },
      tolerancePercent: 10,
      note: 'The processors limit this copy, and their copy costs were fitted to the interface of the 3 Mb/s network.',
    }),
    referenceValue('finalCopyMs', 210, 'ms', {
      source: `${THEORY}: 5 to 210 ms for the last 0.5 to 70 KB, after two useful rounds`,
      tag: 'M',
      when: { dirtyKBps: 600, addressSpaceKB: 1024 },
      note: 'Recalled; the upper end of a range. A program that writes little is at the lower end of it.',
    }),
  ],
  view: { stage },
  ...lesson,
})
