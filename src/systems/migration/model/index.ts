import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { MOVER_PROGRAMS } from './mover-parts.ts'

export const programs: readonly ProgramDefinition[] = [...MOVER_PROGRAMS]
