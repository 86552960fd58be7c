import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import {
  copyClientProgram,
  copyCourierProgram,
  copyServerProgram,
  copyWriterProgram,
} from './copies.ts'

export const programs: readonly ProgramDefinition[] = [
  copyServerProgram,
  copyCourierProgram,
  copyWriterProgram,
  copyClientProgram,
]
