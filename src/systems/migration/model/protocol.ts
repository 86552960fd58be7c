import { COMMON_REQUESTS, codesOf, type Protocol } from '../../../simulation/kernel/api.ts'

export const protocol = {
  /** The value is a size in KB, a pid or a ticket. */
  makeRoom: [252, 'allocate memory'],
  readyForPages: [253, 'ready for pages'],
  takeOver: [254, 'take over'],
  isItThere: [255, 'handover status'],
  whichProgram: [256, 'look up guest'],
  moveAway: [257, 'migrate'],
  /** The reply carries the ticket. */
  takeTicket: [285, 'request ticket'],
} as const satisfies Protocol

export const Request = codesOf({ ...COMMON_REQUESTS, ...protocol })
