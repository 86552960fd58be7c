import { COMMON_REQUESTS, codesOf, type Protocol } from '../../../simulation/kernel/api.ts'

export const protocol = {
  /** The value is the page's new contents. */
  stablePut: [110, 'stable put'],
  stableGet: [111, 'stable get'],
  cleanup: [112, 'cleanup'],
} as const satisfies Protocol

export const Request = codesOf({ ...COMMON_REQUESTS, ...protocol })
