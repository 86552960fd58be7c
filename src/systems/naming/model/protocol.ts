import { COMMON_REQUESTS, codesOf, type Protocol } from '../../../simulation/kernel/api.ts'

export const protocol = {
  /** Names and their managers: the value is a name, or a set of them, a bit each. */
  whoHas: [60, 'look up name'],
  open: [61, 'open'],
  giveUp: [62, 'release names'],
  take: [63, 'take names'],
  list: [2600, 'list names'],
} as const satisfies Protocol

export const Request = codesOf({ ...COMMON_REQUESTS, ...protocol })
