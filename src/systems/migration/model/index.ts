import type { ProgramDefinition } from '../../../kernel/api.ts'
import { MOVER_PROGRAMS } from './mover-parts.ts'

export const programs: readonly ProgramDefinition[] = [...MOVER_PROGRAMS]
