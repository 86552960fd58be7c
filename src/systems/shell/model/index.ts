import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { deviceProgram } from './device.ts'
import { FILE_PROGRAMS } from './files/programs.ts'
import { managerProgram } from './jobs/manager.ts'
import { shellProgram } from './shell.ts'
import { terminalProgram } from './terminal.ts'
import { TYPING_PROGRAMS } from './typing.ts'
export const programs: readonly ProgramDefinition[] = [
  shellProgram,
  terminalProgram,
  managerProgram,
  deviceProgram,
  ...FILE_PROGRAMS,
  ...TYPING_PROGRAMS,
]
