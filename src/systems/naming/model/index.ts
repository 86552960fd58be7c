import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { nameClientProgram, nameServerProgram } from './name-client.ts'
import { nameManagerProgram } from './name-manager.ts'
import { nameMoverProgram } from './name-mover.ts'

export const programs: readonly ProgramDefinition[] = [
  nameManagerProgram,
  nameMoverProgram,
  nameServerProgram,
  nameClientProgram,
]
