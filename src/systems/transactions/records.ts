/** Record kinds of systems/transactions. */

import {
  close,
  entity,
  flag,
  hash,
  number,
  oneOf,
  open,
  point,
  stored,
  text,
} from '../../simulation/trace/declaration.ts'
import { BRANCH_STATES } from '../../simulation/trace/fields.ts'

/** A participant's answer to PREPARE. */
export const Vote = { no: 0, yes: 1, readOnly: 2 } as const
/** How a machine came to know a transaction's outcome. */
export const DecidedBy = {
  /** The coordinator, by the votes. */
  votes: 0,
  /** The coordinator announced it, or answered an inquiry. */
  coordinator: 1,
  /** Another participant knew. */
  participant: 2,
  /** It had not voted YES. */
  itself: 3,
  /** Presumed abort. */
  presumption: 4,
  /** A unilateral abort after voting YES. */
  impatience: 5,
  log: 6,
} as const
/** Log record types. 5 to 19 are free for subclasses of Site. */
export const CommitRecord = {
  prepared: 1,
  commit: 2,
  abort: 3,
  end: 4,
  update: 20,
  collecting: 21,
  precommit: 22,
  preabort: 23,
} as const
export type CommitRecord = (typeof CommitRecord)[keyof typeof CommitRecord]
/** The outcome of a transfer as its client sees it. */
export const WorkEnd = { done: 0, aborted: 1, interrupted: 2 } as const
export const TransactionEnd = { aborted: 0, committed: 1 } as const
/** What recovery did with the intentions list. */
export const RecoveryFound = { nothing: 0, replayed: 1, discarded: 2 } as const

export const ClientOutcome = { aborted: 0, committed: 1, unknown: 2 } as const
/** How a QuickSilver server takes part in a commit. The middle three are one-phase protocols. */
export const Participation = {
  stateless: 0,
  immediate: 1,
  standard: 2,
  delayed: 3,
  twoPhase: 4,
} as const

export type Participation = (typeof Participation)[keyof typeof Participation]

const ITEMS = [...'abcdefgh']
/** The items of a user's transactions, for a number of participants. */
export const itemsAmong = (participants: number): string[] =>
  ITEMS.slice(0, Math.max(3, participants))
/** The items are dealt to the participants in turn: a to the first, b to the second. */
export const participantOfItem = (item: string, participants: number): number =>
  ITEMS.indexOf(item) % participants

/** Whether a user's request begins and ends a transaction of its own. */
export const isWholeTransaction = (request: string): boolean => /^(run|update)\b/.test(request)

/** Commit protocol messages that get no reply. */
export const datagrams = { GLOBAL_COMMIT: 115, GLOBAL_ABORT: 116, DECISION_ACK: 117 } as const

export const records = {
  // Work of several writes
  workBegun: point(350, 'transaction', 'process', {
    items: number('number that it will write'),
    accounts: number('how many of them are accounts'),
  }),
  workBefore: point(351, 'signal', 'process', { item: number(), value: number('the old one') }),
  workPlanned: point(352, 'signal', 'process', { item: number(), value: number('the new one') }),
  workEnded: point(353, 'transaction', 'process', { outcome: oneOf(WorkEnd) }),
  numberFound: point(354, 'message', 'auditor', { item: number(), value: number() }),
  numberMissing: point(355, 'message', 'auditor', { item: number('that cannot be read') }),
  audited: point(356, 'transaction', 'auditor', { items: number('number that it could read') }),
  mounted: point(357, 'message', 'process', {
    blocks: number('read before it served'),
    isRecovery: flag('after a crash'),
  }),
  intentionsKept: point(358, 'message', 'process: the transaction is committed from here on', {
    transaction: number(),
    items: number('number in its list'),
  }),
  intentionsReplayed: point(359, 'message', 'process', { items: number('number redone') }),
  // Atomic commitment
  commitBegun: point(300, 'message', 'branch of the coordinator', { participants: number() }),
  voted: point(301, 'message', 'branch', { vote: oneOf(Vote) }),
  decided: point(302, 'transaction', 'branch', {
    decision: oneOf(['abort', 'commit']),
    source: oneOf(DecidedBy, 'how it learned the outcome'),
  }),
  recordOf: point(303, 'packet', 'branch', {
    sequence: number('the number of a record in its log'),
    recordType: oneOf(CommitRecord),
  }),
  inquired: point(304, 'message', 'branch', {
    recipient: entity('the process asked for the outcome'),
  }),
  recovered: point(305, 'message', 'branch', { state: oneOf(BRANCH_STATES) }),
  forgotten: point(306, 'message', 'branch of the coordinator: no acknowledgement is outstanding'),
  inquiriesStopped: point(1300, 'transaction', 'branch: still in doubt at the retry limit'),
  lockAwaited: point(310, 'message', 'lock', {
    waiter: entity(),
    queued: number('requests now waiting'),
  }),
  lockGranted: point(311, 'message', 'lock', {
    holder: entity('that is granted the lock after waiting'),
  }),
  lockWaitsFor: point(483, 'message', 'lock', {
    waiter: number('the number of the waiting transaction'),
    holder: number('the number of the transaction that holds the lock'),
  }),
  lockShared: point(1330, 'message', 'lock', {
    readers: text('all transactions that now hold it'),
  }),
  lockUpgraded: point(1331, 'message', 'lock', {
    holder: number('the transaction whose shared lock is now exclusive'),
  }),
  lockDenied: point(1332, 'message', 'lock', { waiter: entity('whose transaction has aborted') }),
  userAsked: point(1333, 'transaction', 'process', {
    transaction: number('0 if none is open'),
    request: text(),
  }),
  userBegan: point(1334, 'transaction', 'process', {
    transaction: number(),
    label: text("the user's name for it, if any"),
  }),
  itemSeen: point(312, 'message', 'lock', { reader: entity("that reads the lock's item") }),
  // Transactions
  transactionOpen: open(273, 'transaction', 'transaction', {
    transaction: number(),
    isRedo: flag('redone, not begun'),
  }),
  transactionClose: close(274, 'transaction', 'transaction', { outcome: oneOf(TransactionEnd) }),
  operated: point(275, 'message', 'transaction', { page: number(), amount: number('added') }),
  intended: point(276, 'message', 'transaction', {
    entry: number('of its list, now stable'),
    digest: hash('of the page as it will be'),
  }),
  commitAsked: point(277, 'transaction', 'transaction', { operations: number() }),
  flagBegun: point(278, 'transaction', 'transaction', {
    entries: number('that its list is to have'),
  }),
  flagSet: point(279, 'transaction', 'transaction: its flag is stable'),
  reported: point(280, 'transaction', 'transaction', {
    outcome: oneOf(TransactionEnd, 'as reported to its client'),
  }),
  carriedOut: point(281, 'message', 'transaction', {
    entry: number(),
    digest: hash('of the page as it is'),
  }),
  recoveryOpen: open(282, 'transaction', 'operation'),
  recoveryClose: close(283, 'transaction', 'operation', {
    outcome: oneOf(RecoveryFound),
    transaction: number('0 for none'),
  }),
  balanceIs: point(284, 'signal', 'transaction or operation', {
    page: number(),
    balance: number(),
  }),
  // Commit variants and write-ahead logging
  outcomePresumed: point(1301, 'message', 'branch that the coordinator has no record of', {
    decision: oneOf(['abort', 'commit'], "the coordinator's answer"),
  }),
  pageUpdated: point(1302, 'message', 'process', {
    page: number('changed in memory'),
    sequence: number('the number of its log record'),
  }),
  pageFlushBegun: point(1303, 'message', 'process', {
    page: number(),
    value: number('being written to the data disk'),
  }),
  // Client histories
  clientRead: point(1310, 'message', 'process', {
    value: number(),
    access: text('transaction and item'),
  }),
  clientWrote: point(1311, 'message', 'process', {
    value: number(),
    access: text('transaction and item'),
  }),
  clientEnded: point(1312, 'transaction', 'process', {
    outcome: oneOf(ClientOutcome),
    transaction: text(),
  }),
  clientConfirmed: point(1313, 'message', 'process', {
    value: number('read outside any transaction'),
    item: text(),
  }),
  // Nested transactions
  tripBegun: point(1320, 'transaction', 'client', { trip: number('its number') }),
  tripEnded: point(1321, 'transaction', 'client', { outcome: oneOf(ClientOutcome) }),
  treeNodeBegun: point(1322, 'transaction', 'process', {
    depth: number('0 for the top level'),
    label: text('transaction and task'),
  }),
  bookingMade: point(1323, 'message', 'process', {
    client: entity(),
    label: text('transaction and task'),
  }),
  tentativeWrite: point(1324, 'message', 'server', {
    value: number(),
    transaction: text('that now holds the lock'),
  }),
  lockInherited: point(1325, 'message', 'server', {
    transaction: stored(text('the child whose parent now holds the lock'), 'b'),
  }),
  childUndone: point(1326, 'message', 'server', {
    value: number('restored'),
    transaction: text('the aborted child'),
  }),
  itemSettled: point(1327, 'message', 'server', {
    value: number('committed, with no update pending'),
    item: text(),
  }),
  // Recovery management
  resourceHeld: point(1340, 'message', 'server', { transaction: number(), resource: text() }),
  resourceReleased: point(1341, 'message', 'server', { transaction: number(), resource: text() }),
  serverJoined: point(1342, 'message', 'branch', {
    server: entity(),
    participation: oneOf(Participation),
  }),
  serverVoted: point(1343, 'message', 'server', { transaction: number() }),
  superiorIs: point(1344, 'message', 'branch', {
    superior: entity('the superior transaction manager'),
  }),
  managerCalled: point(1345, 'packet', 'thread whose next Send is a commit protocol message', {
    subordinate: entity('the subordinate transaction manager'),
    transaction: number(),
  }),
  ownerLost: point(
    1346,
    'transaction',
    'branch: its owner has died, or its superior no longer answers for it',
  ),
  ownerCommits: point(1347, 'transaction', 'owner', { transaction: number() }),
}
