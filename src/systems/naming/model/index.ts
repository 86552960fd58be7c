import type { ProgramDefinition } from '../../../kernel/api.ts'
import { nameClientProgram, nameServerProgram } from './name-client.ts'
import { nameManagerProgram, nameMoverProgram } from './name-manager.ts'

export const programs: readonly ProgramDefinition[] = [
  nameManagerProgram,
  nameMoverProgram,
  nameServerProgram,
  nameClientProgram,
]
