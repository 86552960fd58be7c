import { COMMON_REQUESTS, codesOf, type Protocol } from '../../../simulation/kernel/api.ts'

export const protocol = {
  /** Transactions: the value is the transaction's number. */
  begin: [120, 'begin transaction'],
  update: [121, 'update'],
  commit: [122, 'commit transaction'],
  prepare: [123, 'prepare'],
  commitNow: [124, 'commit'],
  abortNow: [125, 'abort'],
  inquire: [126, 'decision request'],
  doYouKnow: [127, 'peer decision request'],
  acknowledge: [128, 'acknowledge'],
  readItem: [129, 'read item'],
  /** Between a participant and its watcher. */
  watch: [130, 'watch transaction'],
  stillOpen: [131, 'timeout'],
  giveUpWaiting: [132, 'unilateral abort'],
  settled: [133, 'watch ended'],
  /** Replies: votes and outcomes. */
  yes: [134, 'yes'],
  no: [135, 'no'],
  readOnly: [136, 'read only'],
  committed: [137, 'committed'],
  aborted: [138, 'aborted'],
  undecided: [139, 'undecided'],
  /** The value is the file to read, or the number to write. */
  getNumber: [160, 'get number'],
  putNumber: [161, 'put number'],
  sync: [162, 'flush cache'],
  /** From the client. */
  abort: [163, 'abort transaction'],
  /** Three-phase commit; also the replies that report these states. */
  precommit: [1300, 'precommit'],
  preabort: [1301, 'preabort'],
  askState: [1302, 'state?'],
  /** Nested transactions: the text starts with the subtransaction's path. */
  book: [1310, 'book'],
  childCommit: [1311, 'subcommit'],
  childAbort: [1312, 'subabort'],
  /** Recovery management. */
  acquire: [1320, 'acquire resource'],
  joinTransaction: [1321, 'join transaction'],
  addSubordinate: [1322, 'add subordinate'],
  coordinate: [1323, 'coordinate'],
  endTransaction: [1324, 'end transaction'],
  restoreUpdate: [1325, 'restore update'],
  /** The vote of a node that needs the outcome, but has nothing to log. */
  volatile: [1326, 'volatile'],
} as const satisfies Protocol

export const Request = codesOf({ ...COMMON_REQUESTS, ...protocol })
