import { codesOf, type Protocol } from '../../../simulation/kernel/api.ts'

export const protocol = {
  mapObject: [3450, 'map'],
  readLockObject: [3451, 'read lock'],
  writeLockObject: [3452, 'write lock'],
  unlockObject: [3453, 'unlock object'],
  pageIn: [3454, 'page in'],
  pageOut: [3455, 'page out'],
  versionClash: [3456, 'clash'],
} as const satisfies Protocol
export const Code = codesOf(protocol)
