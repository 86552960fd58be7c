import { COMMON_REQUESTS, codesOf, type Protocol } from '../../../simulation/kernel/api.ts'

export const protocol = {
  /** The value is a task number or a tour length. */
  work: [70, 'get task'],
  bound: [71, 'best so far'],
  /** The value is a time, µs since the run began: of the replier's clock, or one to set it to. */
  whatTime: [105, 'get time'],
  setClock: [106, 'set clock'],
} as const satisfies Protocol

export const Request = codesOf({ ...COMMON_REQUESTS, ...protocol })
