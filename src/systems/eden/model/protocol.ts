import { codesOf, type Protocol } from '../../../simulation/kernel/api.ts'

export const protocol = {
  deliverMail: [2500, 'deliver mail'],
  countMail: [2501, 'count mail'],
  moveObject: [2502, 'move object'],
  claimObject: [2503, 'claim object'],
  checkpointObject: [2504, 'checkpoint object'],
  objectElsewhere: [2505, 'object elsewhere'],
} as const satisfies Protocol

export const Code = codesOf(protocol)
/** A mailbox holds one byte per message, and fits one disk block. */
export const MAIL_MAX = 250
