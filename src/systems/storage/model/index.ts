import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { stableClientProgram, stableKeeperProgram, stableStoreProgram } from './stable-store.ts'

export const programs: readonly ProgramDefinition[] = [
  stableStoreProgram,
  stableClientProgram,
  stableKeeperProgram,
]
