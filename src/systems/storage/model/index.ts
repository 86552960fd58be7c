import type { ProgramDefinition } from '../../../kernel/api.ts'
import { stableClientProgram, stableKeeperProgram, stableStoreProgram } from './stable-store.ts'

export const programs: readonly ProgramDefinition[] = [
  stableStoreProgram,
  stableClientProgram,
  stableKeeperProgram,
]
