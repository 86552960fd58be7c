import { COMMON_REQUESTS, codesOf, type Protocol } from '../../../simulation/kernel/api.ts'

export const protocol = {
  createObject: [2100, 'create object'],
  restrictCapability: [2101, 'restrict'],
  giveCapability: [2102, 'give'],
  revokeCapabilities: [2103, 'revoke'],
} as const satisfies Protocol
export const Code = codesOf({ ...COMMON_REQUESTS, ...protocol })
