import {
  decision,
  reworded,
  rule,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault, is, NOT_BY_HAND } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'

const EARLY_FLAG = is('flag', 'before')
const UPDATES = ['* +*', '* −*', '* := *']
const recovered = (outcome: string) => ({ kind: 'recoveryClose', where: { outcome } })
const LAST_RECOVERY = { kind: 'recoveryClose', nth: -1 }

/** The correct server has both entries and COMMIT, but has not yet set the flag. */
const BEFORE_FLAG = { overrides: { cutAfter: 0.5 } }
/** By default, F crashes when it has updated A, but not B. */
const HALF_APPLIED = {}
const withFault = (...args: Parameters<typeof fault>) => ({
  overrides: { cutAfter: 0 },
  interventions: [fault(...args)],
})

const WRITES = { from: { kind: 'commitAsked' }, figures: ['writes'] }
const MESSAGES = { from: { ms: 1406.3 } }

const client: Rule[] = [
  rule(
    'transact',
    'Send **BEGIN**, each update, and then **COMMIT**. Give each request a new number, and wait for its answer. If an update is refused, send **ABORT** and stop.',
    {
      evidence: ['BEGIN', ...UPDATES, 'COMMIT', 'ABORT'].map((message) => ({ message })),
      changes: [reworded([is('end', 'abort'), NOT_BY_HAND], '**COMMIT**', '**ABORT**')],
    },
  ),
  rule(
    'resend',
    'Resend an unanswered request. If **COMMIT** is refused or never answered, you do not know the outcome.',
    {
      part: 'failure',
      evidence: [decision('resends *')],
      example: withFault(1250, 'crash', 'F'),
    },
  ),
]

const server: Rule[] = [
  rule(
    'begin',
    'On **BEGIN**, open a transaction with an empty list, or refuse if one is open. Answer with an identifier never used before, which its requests and entries carry.',
    {
      evidence: [{ kind: 'transactionOpen', where: { isRedo: false } }],
      changes: [
        reworded(
          is('abortsAbandoned', 'on'),
          'or refuse if one is open',
          'after aborting the client’s open one',
        ),
      ],
    },
  ),
  rule(
    'intend',
    'Do not touch an account yet. On an update of the open transaction, write the new balance to the list, and then answer.',
    {
      evidence: [{ kind: 'operated' }],
      changes: [
        struck(is('intentions', 'relative'), 'the new balance', 'the amount to add'),
        struck(EARLY_FLAG, 'to the list', 'only to memory'),
      ],
      need: {
        overrides: { cutAfter: 9.5 },
        without: { intentions: 'relative' },
        scene:
          'F has committed a transfer of $5 from A = 10 to B = 15, and restarts when it has updated A, but has not finished with B.',
        harm: {
          title: 'A is debited twice, and $5 is missing',
          text: 'F takes $5 from A, and crashes before it has updated B. Recovery applies the whole list again, so A goes from 10 to 0, while B gains only $5.',
          at: LAST_RECOVERY,
          ...WRITES,
          highlight: ['update A*', 'redo A*'],
        },
        otherwise: {
          title: 'The transfer completes, with A = 5 and B = 20',
          text: 'F crashes at the same instant, and recovery applies the whole list again. Writing 5 to A a second time changes nothing.',
          at: LAST_RECOVERY,
          ...WRITES,
          highlight: ['update A*', 'redo A*'],
        },
      },
    },
  ),
  rule(
    'commit',
    'Commit in one write. On **COMMIT** of the open transaction, set the commit flag and record the identifier, now that the list is complete.',
    {
      evidence: [{ kind: 'flagBegun' }, { kind: 'flagSet' }],
      changes: [
        struck(EARLY_FLAG, 'now that the list is complete', 'and only then write the list'),
      ],
      need: {
        ...BEFORE_FLAG,
        without: { flag: 'before' },
        scene:
          'A transfer of $5 from A = 10 to B = 15 needs three writes, for two entries and the flag, and F restarts after the first two of its writes.',
        harm: {
          title: 'Only the debit takes effect, and $5 is missing',
          text: 'F sets the flag, writes A’s entry, and crashes before B’s. Recovery applies the half of the list that is there, and then clears the flag.',
          at: LAST_RECOVERY,
          from: { ms: 1200 },
          figures: ['history'],
          show: { cards: false },
          highlight: ['set flag'],
        },
        otherwise: {
          title: 'No money moves, and none is missing',
          text: 'F writes both entries first, so the same crash comes before the flag is set. Recovery ignores the list.',
          at: LAST_RECOVERY,
          from: { ms: 1200 },
          figures: ['history'],
          show: { cards: false },
          highlight: ['ignore list'],
        },
      },
    },
  ),
  rule(
    'reply',
    'Answer **COMMITTED** once the flag has been set. If a later **COMMIT** has the recorded identifier, only repeat that answer.',
    {
      evidence: [{ message: 'COMMITTED' }],
      changes: [
        struck(is('reply', 'before'), 'once the flag has been set', 'before you set the flag'),
      ],
      need: {
        ...BEFORE_FLAG,
        without: { reply: 'before' },
        scene:
          'F has listed a transfer of $5 from A = 10 to B = 15 and received COMMIT, but restarts before the flag reaches a disk.',
        harm: {
          title: 'The client is told of a commit, but no money moves',
          text: 'F answers COMMITTED, and crashes before the flag reaches a disk. Recovery ignores the list, so A is still 10 and B is still 15.',
          at: LAST_RECOVERY,
          ...MESSAGES,
          highlight: ['COMMITTED', 'ignore list'],
        },
        otherwise: {
          title: 'No money moves, and nobody is told that it has',
          text: 'F crashes at the same instant, but has not answered yet. Recovery ignores the list, and breaks no promise.',
          at: LAST_RECOVERY,
          ...MESSAGES,
          highlight: ['ignore list'],
        },
      },
    },
  ),
  rule(
    'apply',
    'Apply the transaction’s entries in order, once the flag is set. Then clear the flag, keep the identifier, and close the transaction.',
    {
      // A redo has the same records. But it needs a restart, and is followed by reads of the accounts.
      evidence: [
        { kind: 'carriedOut', entity: 'F.server/*' },
        {
          kind: 'transactionClose',
          where: { outcome: 'committed' },
          unless: { kind: 'stableGetOpen' },
        },
      ],
    },
  ),
  rule(
    'filter',
    'Filter duplicates. If you have answered a request with this client and number since you last started, only repeat that answer.',
    {
      part: 'failure',
      evidence: [decision('resends its stored reply')],
      example: withFault(0, 'lose', 'A.client/send2/REPLY.1'),
    },
  ),
  rule(
    'abort',
    'Close the open transaction on its **ABORT**, and answer **ABORTED**. Say the same to a late **COMMIT**, if you know that its transaction aborted.',
    {
      part: 'failure',
      evidence: [{ message: 'ABORTED' }],
      example: { overrides: { cutAfter: 0, end: 'abort' } },
    },
  ),
  rule(
    'refuse',
    'Refuse any other update, **COMMIT** or **ABORT** whose transaction is not open.',
    {
      part: 'failure',
      evidence: [{ kind: 'requestRefused' }],
      example: withFault(1203, 'reboot', 'F'),
    },
  ),
]

const recovery: Rule[] = [
  rule(
    'restart',
    'Recover before you serve anybody. Start with no transaction open, let stable storage repair itself, and read the flag.',
    {
      part: 'failure',
      evidence: [{ kind: 'recoveryOpen' }],
      example: HALF_APPLIED,
    },
  ),
  rule(
    'redo',
    'If the flag is set, apply the entries again: all with the recorded identifier, in order. Then clear the flag, but keep the identifier.',
    {
      part: 'failure',
      evidence: [decision('redoes the whole intentions list'), recovered('replayed')],
      example: HALF_APPLIED,
    },
  ),
  rule(
    'ignore',
    'If it is clear, apply nothing. A transaction that began after the last commit has aborted.',
    {
      part: 'failure',
      evidence: [recovered('discarded'), recovered('nothing')],
      example: BEFORE_FLAG,
    },
  ),
]

export const rules: ProtocolRules = {
  roles: [
    { name: 'The client', machines: ['A'], rules: client },
    { name: 'The server', machines: ['F'], rules: server },
    { name: 'The server’s recovery', machines: ['F'], rules: recovery },
  ],
  details: [
    {
      text: 'The client gives up a request after five resends without an answer. If that was an update, it sends **ABORT**.',
    },
    { text: 'The list has room for one entry for each account, and F refuses any further update.' },
    {
      text: 'F takes its first identifier after a restart from the clock. It keeps an answer for one second, and remembers the outcome of only the last transaction.',
    },
    { text: 'F has no timeout for a transaction that its client has left open.' },
  ],
  tones: {
    BEGIN: 'request',
    COMMIT: 'request',
    ABORT: 'request',
    COMMITTED: 'reply',
    ABORTED: 'loss',
  },
}
