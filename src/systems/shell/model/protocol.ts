import { COMMON_REQUESTS, codesOf, type Protocol } from '../../../simulation/kernel/api.ts'
import { protocol as execution } from '../../execution/model/protocol.ts'
import { protocol as migration } from '../../migration/model/protocol.ts'
import { protocol as pipeline } from '../../pipeline/model/protocol.ts'
import { protocol as transactions } from '../../transactions/model/protocol.ts'

export const protocol = {
  /** The reply did not fit; the value is the space it needs. */
  moreSpace: [1000, 'buffer too small'],
  keyInput: [1001, 'key'],
  getLine: [1002, 'get line'],
  putText: [1003, 'put text'],
  setFocus: [1004, 'set focus'],
  locateServer: [1010, 'locate'],
  readEntry: [1011, 'read entry'],
  listEntries: [1012, 'list entries'],
  stageChange: [1013, 'stage'],
  validateReads: [1014, 'validate'],
  /** Between replicas: committed versions, whatever is locked. */
  listVersions: [1015, 'list versions'],
  fetchEntry: [1016, 'fetch entry'],
  installEntry: [1017, 'install'],
  assignReplica: [1018, 'assign replica'],
  /** The open transaction may be incomplete, so it can only abort. */
  failTransaction: [1019, 'fail transaction'],
  listTasks: [1020, 'list programs'],
  expectTask: [1021, 'expect program'],
  /** The text names a program. */
  fence: [1022, 'fence'],
  announceEffect: [1023, 'announce effect'],
  /** Asks whether a server has logged the abort, which makes it final. */
  confirmAbort: [1024, 'confirm abort'],
  /** From a coordinator whose log is damaged. */
  branchState: [1025, 'transaction state'],
  /** A server with a damaged log has caught up. */
  rejoin: [1026, 'rejoin'],
  /** To the local manager: a job's program runs on another host, or has ended there. */
  notePlacement: [1027, 'note placement'],
  listPlacements: [1028, 'list placements'],
  /** The reply has a host's load, and as text its name and the seconds since it booted. */
  uptime: [1029, 'uptime'],
  openPrintJob: [1030, 'open print job'],
  printFile: [1031, 'print'],
  /** To a named group. The value is the time of sending, ms, by which a member recognises a late duplicate. */
  groupText: [1032, 'group text'],
  whoIsMember: [1033, 'who is a member'],
  /** To a manager. The value is the group, and the text its name. */
  joinGroup: [1034, 'join group'],
  leaveGroup: [1035, 'leave group'],
  /** To the managers. The value is a program that has migrated, and only the one that started it replies. */
  noteKilled: [1036, 'note killed'],
} as const satisfies Protocol

export const Request = codesOf({
  ...COMMON_REQUESTS,
  ...execution,
  ...migration,
  ...pipeline,
  ...transactions,
  ...protocol,
})
