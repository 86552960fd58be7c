import { COMMON_REQUESTS, codesOf, type Protocol } from '../../../simulation/kernel/api.ts'

export const protocol = {
  /** Flushes overdue blocks. The reply is the time to the next flush, µs. */
  writeDue: [140, 'flush'],
  /** The value is file * 65536 + version; the text is the callback address. */
  fetchFile: [141, 'fetch file'],
  checkFile: [142, 'validate copy'],
  storeFile: [143, 'store file'],
  breakCallback: [144, 'invalidate copy'],
  serverRestarted: [145, 'server restarted'],
  /** Local requests to a workstation’s callback handler. */
  noteCallback: [146, 'record callback'],
  askCallback: [147, 'check callback'],
  /** Asks for a file’s modification time. */
  whenWritten: [280, 'when was it written'],
} as const satisfies Protocol

export const Request = codesOf({ ...COMMON_REQUESTS, ...protocol })
