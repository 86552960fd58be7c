import { COMMON_REQUESTS, codesOf, type Protocol } from '../../../simulation/kernel/api.ts'

export const protocol = {
  /** Copies of a file: the value is a version, the text what is in it. */
  readCopy: [170, 'read copy'],
  whichVersion: [171, 'get version'],
  storeCopy: [172, 'store version'],
  fetchCopy: [173, 'fetch copy'],
  passOnCopy: [174, 'propagate'],
  changeFile: [175, 'update file'],
  /** Asks the writer for the last committed version. */
  whatIsCommitted: [176, 'get committed version'],
  /** Between a server of a copy and its courier. */
  errand: [177, 'start task'],
  errandDone: [178, 'task done'],
  /** The reply: not before it has caught up. */
  notCurrent: [179, 'not current'],
} as const satisfies Protocol

export const Request = codesOf({ ...COMMON_REQUESTS, ...protocol })
