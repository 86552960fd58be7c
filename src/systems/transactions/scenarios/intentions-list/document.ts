import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  above,
  bound,
  faultWhen,
  is,
  metric,
  NOT_BY_HAND,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument, type Term } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

const DISK_MS = 25
const RESTART_MS = 50
/** Late enough for a server with eight accounts to be ready. */
const BEGIN_MS = 1200
/** One stable write and one round trip. */
const OPERATION_MS = 4.2 * DISK_MS
const cutMs: Term = {
  sum: [
    BEGIN_MS,
    { product: [parameter('entries'), OPERATION_MS] },
    { product: [parameter('cutAfter'), DISK_MS] },
  ],
}
const restartMs: Term = { sum: [cutMs, RESTART_MS] }
const cutAgainMs: Term = { sum: [restartMs, { product: [parameter('cutAgainAfter'), DISK_MS] }] }
const ONCE = [above('cutAfter', 0), NOT_BY_HAND]
const TWICE = [...ONCE, above('cutAgainAfter', 0)]

export const intentionsList = scenarioDocument({
  id: 'intentions-list',
  revision: 3,
  title: 'Intentions lists',
  subtitle: 'The bit that decides',
  section: 'Fault tolerance',
  minutes: 6,
  pair: 'flag',
  asks: 'How can one write commit many updates?',
  from: 'S2: Fault tolerance, paragraphs 6 and 7: start, identifier, commit, abort, intentions list, flag.',
  switches: parameters,
  effects,
  byHand,
  network: { preset: 'eth10', metres: 300 },
  hosts: [
    { name: 'A', role: 'workstation', metre: 60, processor: 'survey' },
    {
      name: 'F',
      role: 'file-server',
      metre: 200,
      processor: 'survey',
      disk: { preset: 'constant', accessMs: DISK_MS, blockBytes: 2048, count: 2 },
    },
  ],
  processes: [
    process.restarting('F.server', 'transaction-server', {
      args: {
        accounts: parameter('entries'),
        ...bound('openingA', 'openingB', 'openingC', 'abortsAbandoned'),
        room: parameter('entries'),
        flag: parameter('flag', { after: 'after-list', before: 'before-list' }),
        reply: parameter('reply', { after: 'after-flag', before: 'before-flag' }),
        intentions: parameter('intentions'),
      },
    }),
    process('A.client', 'transfer-client', {
      args: {
        server: { process: 'server' },
        operations: parameter('entries'),
        amount: 5,
        end: parameter('end'),
        byHand: parameter('byHand'),
      },
      startMs: parameter('byHand', { off: BEGIN_MS, on: 0 }),
    }),
  ],
  interventions: [
    faultWhen('crash', 'F', cutMs, ONCE),
    faultWhen('reboot', 'F', restartMs, ONCE),
    faultWhen('crash', 'F', cutAgainMs, TWICE),
    faultWhen('reboot', 'F', { sum: [cutAgainMs, RESTART_MS] }, TWICE),
  ],
  until: { quiescent: true },
  checks: [
    'atomic-outcome',
    'list-complete-at-flag',
    'reply-after-flag',
    'replay-idempotent',
    'transaction-requests-finish',
  ],
  promisedWhen: {
    'atomic-outcome': [is('flag', 'after'), is('reply', 'after'), is('intentions', 'absolute')],
    'list-complete-at-flag': [is('flag', 'after')],
    'reply-after-flag': [is('reply', 'after')],
    'replay-idempotent': [is('intentions', 'absolute')],
  },
  cuts: {
    target: 'F',
    action: 'crash',
    restartMs: RESTART_MS,
    outcome: 'recoveredState',
    set: { cutAfter: 0 },
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 15 },
    { fault: 'delay', longestMs: 400 },
    ...tolerated('duplicate', 'corrupt', 'crash', 'reboot', 'halt', 'tear', 'spoil', 'decay'),
    { fault: 'cut', longestMs: 2000 },
    { fault: 'pause', longestMs: 400 },
  ],
  phases: [
    { name: 'starting', begins: { kind: 'recoveryOpen' } },
    { name: 'redoing', begins: { kind: 'transactionOpen', where: { isRedo: true } } },
    { name: 'ready', begins: { kind: 'recoveryClose' } },
    { name: 'writing the list', begins: { kind: 'transactionOpen', where: { isRedo: false } } },
    { name: 'setting the flag', begins: { kind: 'flagBegun' } },
    { name: 'applying', begins: { kind: 'flagSet' } },
    { name: 'ended', begins: { kind: 'transactionClose' } },
  ],
  metrics: [
    {
      ...metric('recoveredState', 'State of the accounts at the end'),
      words: { before: 'no transfer', after: 'whole transfer' },
    },
    metric('balanceErrorUnits', 'Error in the sum of the accounts', 'dollars'),
    metric('replays', 'Lists redone'),
    metric('entriesApplied', 'Entries applied'),
    metric('listsDiscarded', 'Lists discarded at a restart'),
    metric('commitMs', 'Commit latency', 'ms'),
    metric('recoveryMs', 'Recovery time', 'ms'),
  ],
  figures: [
    referenceValue('commitMs', 100, 'ms', {
      source: 'One stable write, the flag’s, of four disk operations of 25 ms each',
      tag: '[DER]',
      tolerancePercent: 10,
      headline: true,
    }),
    referenceValue('balanceErrorUnits', 0, 'dollars', {
      source: 'Lampson and Sturgis’ amounts of $10 and $15: redo is idempotent',
      tag: '[ABS]',
      tolerancePercent: 0,
    }),
  ],
  view: { stage },
  ...lesson,
})
