/** Record kinds of systems/transactions. */
import { BRANCH_STATES } from '../../trace/fields.ts'
import { ENTITY, type KindTable, NUMBER, named, oneOf, STRING } from '../../trace/kind-table.ts'

/** A participant's answer to PREPARE. */
export const Vote = { no: 0, yes: 1, readOnly: 2 } as const
/** How a machine came to know a transaction's outcome. */
export const DecidedBy = {
  /** The coordinator, by the votes. */
  votes: 0,
  /** The coordinator told it, by itself or when asked. */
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

/** Commit protocol messages that get no reply. */
export const datagrams = { GLOBAL_COMMIT: 115, GLOBAL_ABORT: 116, DECISION_ACK: 117 } as const

export const records = {
  // work of several writes
  workBegun: [350, 'point', 'transaction'], // entity process; a numbers that it will write; b how many of them are accounts
  workBefore: [351, 'point', 'signal'], // entity process; a which number; b old value
  workPlanned: [352, 'point', 'signal'], // entity process; a which number; b new value
  workEnded: [353, 'point', 'transaction', named(WorkEnd)], // entity process; a WorkEnd
  numberFound: [354, 'point', 'message'], // entity auditor; a which number; b its value
  numberMissing: [355, 'point', 'message'], // entity auditor; a which number cannot be read
  audited: [356, 'point', 'transaction'], // entity auditor; a how many numbers it could read
  mounted: [357, 'point', 'message'], // entity process; a blocks that it read first; b 1 after a crash
  intentionsKept: [358, 'point', 'message'], // entity process; a transaction; b numbers: from here on it is committed
  intentionsReplayed: [359, 'point', 'message'], // entity process; a numbers that it has redone
  // atomic commitment
  commitBegun: [300, 'point', 'message'], // entity branch, the coordinator's; a participants
  voted: [301, 'point', 'message', named(Vote)], // entity branch; a Vote
  decided: [302, 'point', 'transaction', oneOf(['abort', 'commit']), named(DecidedBy)], // entity branch; a 0 abort, 1 commit; b DecidedBy
  recordOf: [303, 'point', 'packet', NUMBER, named(CommitRecord)], // entity branch; a number of a record of its log; b CommitRecord
  inquired: [304, 'point', 'message', ENTITY], // entity branch; a process that is asked for the outcome
  recovered: [305, 'point', 'message', oneOf(BRANCH_STATES)], // entity branch; a recovered state, of BRANCH_STATES
  forgotten: [306, 'point', 'message'], // entity branch, the coordinator's: no acknowledgement is outstanding
  inquiriesStopped: [1300, 'point', 'transaction'], // entity branch: still in doubt at the retry limit
  lockAwaited: [310, 'point', 'message', ENTITY], // entity lock; a process that waits for it; b requests that wait now
  lockGranted: [311, 'point', 'message', ENTITY], // entity lock; a process that is granted it after waiting
  lockWaitsFor: [483, 'point', 'message'], // entity lock; a number of the transaction that waits; b of the one that has it
  itemSeen: [312, 'point', 'message', ENTITY], // entity lock; a process that reads its item
  // transactions
  transactionOpen: [273, 'open', 'transaction'], // entity transaction; a its number; b 0 begun, 1 redone
  transactionClose: [274, 'close', 'transaction', named(TransactionEnd)], // entity transaction; a TransactionEnd
  operated: [275, 'point', 'message'], // entity transaction; a page; b what is added
  intended: [276, 'point', 'message'], // entity transaction; a entry of its list, now stable; b hash of the page as it will be
  commitAsked: [277, 'point', 'transaction'], // entity transaction; a operations
  flagBegun: [278, 'point', 'transaction'], // entity transaction; a entries that its list is to have
  flagSet: [279, 'point', 'transaction'], // entity transaction: its flag is stable
  reported: [280, 'point', 'transaction', named(TransactionEnd)], // entity transaction; a TransactionEnd that its client is told
  carriedOut: [281, 'point', 'message'], // entity transaction; a entry; b hash of the page as it is
  recoveryOpen: [282, 'open', 'transaction'], // entity operation
  recoveryClose: [283, 'close', 'transaction', named(RecoveryFound)], // entity operation; a RecoveryFound; b transaction, 0 none
  balanceIs: [284, 'point', 'signal'], // entity transaction or operation; a page; b balance that it holds
  // commit variants and write-ahead logging
  outcomePresumed: [1301, 'point', 'message', oneOf(['abort', 'commit'])], // entity branch that the coordinator has no record of; a its answer
  pageUpdated: [1302, 'point', 'message'], // entity process; a page changed in memory; b number of its log record
  pageFlushBegun: [1303, 'point', 'message'], // entity process; a page; b value being written to the data disk
  // client histories
  clientRead: [1310, 'point', 'message', NUMBER, STRING], // entity process; a value; b string: transaction and item
  clientWrote: [1311, 'point', 'message', NUMBER, STRING], // entity process; a value; b string: transaction and item
  clientEnded: [1312, 'point', 'transaction', named(ClientOutcome), STRING], // entity process; a ClientOutcome; b string: transaction
  clientConfirmed: [1313, 'point', 'message', NUMBER, STRING], // entity process; a value read outside any transaction; b string: item
  // nested transactions
  tripBegun: [1320, 'point', 'transaction'], // entity client; a number of the trip
  tripEnded: [1321, 'point', 'transaction', named(ClientOutcome)], // entity client; a ClientOutcome
  treeNodeBegun: [1322, 'point', 'transaction', NUMBER, STRING], // entity process; a depth, 0 for the top level; b string: transaction and task
  bookingMade: [1323, 'point', 'message', ENTITY, STRING], // entity process; a entity: client; b string: transaction and task
  tentativeWrite: [1324, 'point', 'message', NUMBER, STRING], // entity server; a value; b string: transaction that now holds the lock
  lockInherited: [1325, 'point', 'message', NUMBER, STRING], // entity server; b string: child whose parent now holds the lock
  childUndone: [1326, 'point', 'message', NUMBER, STRING], // entity server; a restored value; b string: aborted child
  itemSettled: [1327, 'point', 'message', NUMBER, STRING], // entity server; a committed value, with no update pending; b string: item
  // recovery management
  resourceHeld: [1340, 'point', 'message', NUMBER, STRING], // entity server; a transaction; b string: resource
  resourceReleased: [1341, 'point', 'message', NUMBER, STRING], // entity server; a transaction; b string: resource
  serverJoined: [1342, 'point', 'message', ENTITY, named(Participation)], // entity branch; a entity: server; b Participation
  serverVoted: [1343, 'point', 'message'], // entity server; a transaction
  superiorIs: [1344, 'point', 'message', ENTITY], // entity branch; a entity: the superior transaction manager
  managerCalled: [1345, 'point', 'packet', ENTITY], // entity thread whose next Send is a commit protocol message; a entity: subordinate manager; b transaction
  ownerLost: [1346, 'point', 'transaction'], // entity branch: its owner has died, or its superior no longer answers for it
  ownerCommits: [1347, 'point', 'transaction'], // entity owner; a transaction
} as const satisfies KindTable
