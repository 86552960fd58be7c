import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { scriptProgram } from './script.ts'

export const programs: readonly ProgramDefinition[] = [scriptProgram]
