import { COMMON_REQUESTS, codesOf, type Protocol } from '../../../simulation/kernel/api.ts'

export const protocol = {
  /** The value is a number of records. */
  putRecords: [203, 'put records'],
  getRecords: [204, 'get records'],
  endOfStream: [205, 'end of stream'],
  readerGone: [206, 'reader closed'],
  /** From the watcher. */
  whoIsMissed: [305, 'pipe activity'],
  writerSilent: [306, 'writer failed'],
  /** The writer stopped before the end. */
  streamCut: [287, 'abort stream'],
} as const satisfies Protocol

export const Request = codesOf({ ...COMMON_REQUESTS, ...protocol })
