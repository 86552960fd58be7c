import { codesOf, type Protocol } from '../../../simulation/kernel/api.ts'

export const protocol = {
  locatePort: [2450, 'locate port'],
  portMessage: [2451, 'port message'],
  installPort: [2452, 'install port'],
  portAbsent: [2453, 'port not here'],
  createPort: [2454, 'create port'],
  migratePort: [2455, 'migrate port'],
  removePort: [2456, 'remove from group'],
} as const satisfies Protocol

export const Code = codesOf(protocol)
export const MESSAGES_MAX = 250
