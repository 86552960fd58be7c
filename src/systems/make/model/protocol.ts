import { COMMON_REQUESTS, codesOf, type Protocol } from '../../../simulation/kernel/api.ts'
import { protocol as execution } from '../../execution/model/protocol.ts'
import { protocol as files } from '../../files/model/protocol.ts'

export const protocol = {
  /** The value is a file number. */
  buildWork: [200, 'request job'],
  whoIsOut: [201, 'next assignment'],
  isGone: [202, 'worker failed'],
  awaitMade: [281, 'await build'],
  makeAgain: [282, 'rebuild'],
  /** To a host's job manager. */
  runJob: [290, 'run job'],
  jobEnded: [291, 'job ended'],
  whatBecame: [292, 'job status'],
  /** To the master. */
  jobFailed: [307, 'job failed'],
  notEdited: [308, 'cancel rebuild'],
} as const satisfies Protocol

export const Request = codesOf({ ...COMMON_REQUESTS, ...execution, ...files, ...protocol })
